import { expect } from 'vitest';
import { passes, test } from '../support/scenario-test.ts';
import { cephHostWiped } from './sizes.ts';

test(
  'a host with a wiped disk is filled again from the others',
  passes(cephHostWiped),
  ({ history }) => {
    const health = history.events
      .of('observation')
      .filter(({ machine }) => machine === 'ceph-client');
    expect([...health.map(({ state }) => state['up'])]).toEqual(expect.arrayContaining([6, 8]));
  },
);
