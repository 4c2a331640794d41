import { expect, test } from 'vitest';
import { configTexts } from '../../../configuration/text/read.ts';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { readKeepalived } from './parse.ts';
import { translateKeepalived } from './translate.ts';

const own = configTexts([fixtureFolder('edge')]);
const translated = (text: string) => translateKeepalived(text, own);
const output = (text: string) =>
  readKeepalived(new Map([['keepalived.conf', text]])).settings.map(({ section, name, value }) =>
    `${section}: ${name} ${value}`.trim(),
  );

const plain = `vrrp_instance a {
  interface eth1
  virtual_ipaddress {
    10.0.0.1/32 dev eth1
  }
}`;

test.each([
  ['$IF=eth1', '$IF'],
  ['$IF=eth1 # which card', `\${IF}`],
  ['$CARD=eth1\n$IF=$CARD', '$IF'],
  ['$IF=$CARD\n$CARD=eth1', '$IF'],
])('a definition is expanded: %s', (definition, named) => {
  const text = `${definition}\n${plain.replaceAll('eth1', named)}`;
  expect(output(text)).toEqual(output(plain));
  expect(output(translated(text).text)).toEqual(output(translated(plain).text));
});

test('a definition can be a whole block that refers to later definitions', () => {
  const text = `$INSTANCE= \\
vrrp_instance $NAME { \\
  interface eth1 \\
  virtual_ipaddress { \\
    10.0.0.1/32 dev eth1 \\
  } \\
}
$NAME=a
$INSTANCE`;
  expect(output(text)).toEqual(output(plain));
  const { text: made, changed } = translated(text);
  expect(output(made)).toEqual(output(translated(plain).text));
  // The line of the reference, as keepalived also counts it.
  expect(changed).toContainEqual({
    line: 9,
    key: 'interface',
    value: 'interface eth1',
    becomes: 'interface eth0',
  });
});

test('a definition that refers to itself is not expanded', () => {
  expect(output('$A=x $A\nvrrp_instance a {\n  state $A\n}')).toEqual([
    'vrrp_instance a: state x $A',
  ]);
});
