import { expect } from 'vitest';
import { fails, test } from '../support/scenario-test.ts';
import { openstackUnfenced } from './compute-host.ts';

test(
  'the servers of a host that is evacuated without fencing run twice, until its nova-compute is restarted',
  fails(openstackUnfenced, ['two-copies']),
  ({ verdict }) => {
    const notes = verdict.judgements.map(({ finding }) => finding.note);
    const ended = expect.stringMatching(/guest-1 on compute-1 and compute-2 for [\d.]+ s$/);
    expect(notes).toEqual([ended, ended]);
  },
);
