import { expect, test } from 'vitest';
import { protocols } from '../../../protocols/index.ts';
import type { Candidate } from './candidates.ts';
import { loginsFor } from './logins.ts';
import type { Listener } from './project.ts';

test.for([
  ['amqp', 'rabbitmq'],
  ['mysql', 'database'],
])('the login of %s is tried among those of a hundred other services', ([name, own]) => {
  const protocol = protocols.find((one) => one.name === name);
  const server = { service: 'node', protocol, signature: protocol?.signature } as Listener;
  const services = [...Array.from({ length: 100 }, (_, index) => `api${index}_${own}`), own];
  const variables = (kind: string): readonly Candidate[] =>
    services.map((one) => ({ reference: `$${one}_${kind}`, value: `${kind} of ${one}` }));
  const [user, password] = [variables('user'), variables('password')];
  expect(loginsFor([server], { user, password, vhost: [], database: [] })).toContainEqual({
    user: `user of ${own}`,
    password: `password of ${own}`,
  });
});
