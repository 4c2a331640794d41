import { fails, passes, test } from '../support/scenario-test.ts';
import { galeraSchemaChangeRsu, galeraSchemaChangeToi } from './runbooks.ts';

test(
  'a schema change in total order isolation stops all writes',
  fails(galeraSchemaChangeToi, ['longest-outage']),
);

test('a rolling schema upgrade does not', passes(galeraSchemaChangeRsu));
