import { expect, test } from 'vitest';
import { fencingGapOf, parseFenceDevices } from './fence-devices.ts';

const bmcs = [
  {
    machine: 'n1',
    host: '10.9.0.1',
    address: '10.9.0.1',
    port: 623,
    user: 'op',
    password: 'right',
  },
];

function devicesOf(type: string, values: object = {}, enabled = 'true') {
  const pairs = Object.entries({ pcmk_host_list: 'n1', ip: '10.9.0.1', ...values }).map(
    ([name, value]) => `<nvpair id="f-${name}" name="${name}" value="${value}"/>`,
  );
  const xml = `<configuration>
  <crm_config>
    <cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="${enabled}"/></cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="f" class="stonith" type="${type}">${pairs.join('')}</primitive>
    <primitive id="nginx" class="systemd" type="nginx"/>
  </resources>
</configuration>`;
  return parseFenceDevices(xml, new Map([['n1', 'n1']]));
}

test.each([
  ['fence_redfish', {}, /f uses fence_redfish.*test with fence_ipmilan/],
  ['external/sbd', {}, /f uses external\/sbd/],
  ['fence_ipmilan', { cipher: 17 }, /f needs SHA-256.*cipher suite 3/],
  ['fence_ilo4', { hexadecimal_kg: 'ab', pcmk_host_list: '' }, /no Kg key/],
])('%s with %j cannot work in a run', (type, values, words) => {
  expect(fencingGapOf(devicesOf(type, values), { bmcs })).toMatch(words);
});

test.each([
  ['fence_ipmilan', { password: 'wrong' }],
  ['fence_ipmilan', { ip: '10.9.0.7' }],
  ['fence_ipmilan', { pcmk_host_list: 'typo' }],
  ['fence_kdump', {}],
  ['fence_apc', { 'target-role': 'Stopped' }],
])('%s with %j would not fence in production either', (type, values) => {
  expect(fencingGapOf(devicesOf(type, values), { bmcs })).toBeUndefined();
});

test('IPMI needs `bmcs`, unless fencing is disabled', () => {
  expect(fencingGapOf(devicesOf('fence_ipmilan'), {})).toMatch(/f has no BMC.*add `bmcs`/);
  expect(fencingGapOf(devicesOf('fence_ipmilan', {}, 'false'), {})).toBeUndefined();
});
