import { expect } from 'vitest';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import { neutronFailover, neutronSplit } from './basic.ts';

test(
  'the router fails over in time, and the other DHCP agent goes on',
  passes(neutronFailover),
  (report) =>
    // VRRP waits for three advertisements, so a shorter outage would mean that the guest did not use the router.
    expect(firstValue(report, 'rto.all')).toBeGreaterThan(4_000),
);

test('a partition gives two active routers', fails(neutronSplit, ['two-primaries']));
