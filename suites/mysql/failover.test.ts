import { passes, test } from '../support/scenario-test.ts';
import { mysqlMultiPrimary, mysqlSinglePrimary } from './basic.ts';

test('a group elects a new primary, and loses nothing', passes(mysqlSinglePrimary));

test('a group of primaries loses nothing either', passes(mysqlMultiPrimary));
