import {
  afterRecovery,
  all,
  at,
  chaos,
  dns,
  edge,
  linkDown,
  longestOutage,
  requests,
  role,
  seconds,
} from '../../lib/index.ts';

export const edgeDnsBrief = chaos('edge-dns-brief', {
  title:
    'DNS does not answer for less than HAProxy’s hold time; then the VRRP master’s interface goes down',
  topology: edge({ resolvers: true }),
  workloads: [requests()],
  schedule: [
    at(seconds(1), dns({ answer: 'timeout', lasts: seconds(10) }), all()),
    afterRecovery(linkDown({ lasts: seconds(8) }), role('primary')),
  ],
  expect: [longestOutage.atMost(seconds(7))],
});

export const edgeDnsDown = chaos('edge-dns-down', {
  ...edgeDnsBrief,
  title: 'DNS refuses all queries for longer than HAProxy’s hold time',
  schedule: [at(seconds(1), dns({ answer: 'refused', lasts: seconds(50) }), all())],
});
