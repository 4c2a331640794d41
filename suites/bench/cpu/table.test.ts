import { expect, test } from 'vitest';
import { cpuTable, cpuTargets } from './table.ts';

const measured = (topology: string, dearest: number) => ({
  topology,
  idle: new Map([
    ['the harness', 5],
    ['rabbitmq', dearest],
    ['clustercheck', 0.94],
  ]),
  underLoad: new Map([
    ['the harness', 30],
    ['rabbitmq', 12],
    ['clustercheck', 1],
  ]),
});

test('the service with the highest idle usage comes first, below the total', () => {
  const rows = cpuTable([measured('control-plane', 20)])
    .split('\n')
    .filter((line) => line.includes('%'))
    .map((line) => line.split('│').map((cell) => cell.trim()));
  expect(rows.map((cells) => cells.slice(1, -1))).toEqual([
    ['control-plane', 'all', '26 %', '43 %'],
    ['', 'rabbitmq', '20 %', '12 %'],
    ['', 'the harness', '5.0 %', '30 %'],
    ['', 'clustercheck', '0.9 %', '1.0 %'],
  ]);
});

test('an idle control plane over its limit is reported, and clusters without a limit are skipped', () => {
  const [holds, broken, ...more] = cpuTargets(
    [20, 40].map((dearest) => measured('control-plane', dearest)),
  );
  expect(holds).toBe('An idle control-plane: 26 % of a core (target: at most 40 %) met');
  expect(broken).toMatch(/^An idle control-plane: 46 % .* NOT MET$/);
  expect(more).toEqual([]);
  expect(cpuTargets([measured('galera', 90)])).toEqual([]);
});
