import {
  cache,
  chaos,
  machine,
  memcached,
  memorySqueeze,
  noPhantoms,
  seconds,
} from '../../lib/index.ts';
import { limitedByDuration, lossyLink, starved, wrongClock } from '../support/grey-failures.ts';

const greyFailures = limitedByDuration(
  [lossyLink, wrongClock, starved, memorySqueeze({ lasts: seconds(5), memoryMiB: 8 })].map(
    (fault) => [fault, machine(1)],
  ),
);

export const memcachedHalfIll = chaos('memcached-half-ill', {
  ...greyFailures,
  title: 'One memcached has a lossy link, a wrong clock, CPU starvation and too little memory',
  topology: memcached(),
  workloads: [cache({ keys: 25 })],
  expect: [...greyFailures.expect, noPhantoms],
});
