import { expect, test } from 'vitest';
import { advise } from '../../lib/tools/advice/advise.ts';
import { fullScenario } from '../../lib/tools/replay/current-set-up.ts';
import { measured } from './measured.ts';
import { slowMutations } from './slow-mutations.ts';

const mutations = await slowMutations();

/** docs/reference/figures.md says why. */
const MISSED = ['ceph-min-size-3', 'control-plane-same-router-id'];

test.each(mutations)('advice on a real run of $name', ({ name, setting, scenario, asked }) => {
  const firstTwo = advise({
    scenario,
    configured: (one) => fullScenario({ scenario: one, asked }),
    outages: measured(name).outages,
  })
    .slice(0, 2)
    .map((advice) => advice.setting);
  if (MISSED.includes(name)) expect(firstTwo).not.toContain(setting);
  else expect(firstTwo).toContain(setting);
});

test('the setting that was changed is among the first two in at least 9 of 10', () => {
  expect(mutations).toHaveLength(33);
  expect(MISSED.length / mutations.length).toBeLessThanOrEqual(0.1);
});
