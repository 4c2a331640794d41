import { expect, test } from 'vitest';
import { AddressBook } from './address-book.ts';

const front = (address: string) => ({ network: 'front', address });
const back = (address: string) => ({ network: 'back', address });

function book(): AddressBook {
  const made = new AddressBook();
  made.note('web', [front('10.0.1.2'), back('10.0.2.2')]);
  made.note('db', [back('10.0.2.3')]);
  made.note('proxy', [front('10.0.1.4'), front('fd00::4')]);
  return made;
}

test('a machine is reached by its address in a network that both machines share', () => {
  expect(book().addressFrom('db', 'web')).toBe('10.0.2.2');
  expect(book().addressFrom('proxy', 'web')).toBe('10.0.1.2');
  expect(book().addressFrom('proxy', 'db')).toBeUndefined();
});

test('every address of a machine maps to its name', () => {
  expect(book().nameOf('10.0.2.2')).toBe('web');
  expect(book().addressOf('web')).toBe('10.0.1.2');
  expect(book().nameOf('10.0.9.9')).toBeUndefined();
});

test('rules cover every address, IPv4 and IPv6', () => {
  expect(book().addresses.get('proxy')).toEqual(['10.0.1.4', 'fd00::4']);
});

test('a stopped machine keeps its addresses, and a new address is reported as a change', () => {
  const known = book();
  expect(known.note('db', [])).toBe(false);
  expect(known.addressOf('db')).toBe('10.0.2.3');
  expect(known.note('db', [back('10.0.2.3')])).toBe(false);
  expect(known.note('db', [back('10.0.2.7')])).toBe(true);
  expect(known.addresses.get('db')).toEqual(['10.0.2.7']);
});
