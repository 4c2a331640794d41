import { passes, test } from '../support/scenario-test.ts';
import { smokeGalera } from './scenarios.ts';

test(
  'Galera recovers in time from a kill, a partition and a power cut, and loses no row',
  passes(smokeGalera),
);
