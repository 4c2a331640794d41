import { expect, test } from 'vitest';
import { type Clock, monotonicClock } from '../../core/async/clock.ts';
import { servers, volumes } from '../../scenario/workloads/orders.ts';
import { cloudOf } from './cloud.ts';
import { cloudOrders } from './cloud-orders.ts';
import { type LiteralCloud, literalCloud, machine } from './testing/literal-cloud.ts';

const { settings = {} } = volumes({ on: 'cloud' });
const CINDER = 'api.test/volume/v3/4f2c';
const volume = (id: string, status: string, name = id) => ({ id, name, status });
const ID = 'blackstart-order-0';

/** Unless `answer` has another response, each volume is available, and the list is empty. */
async function ordersWith(answer: NonNullable<LiteralCloud['answer']>) {
  const { members, requests } = await literalCloud({
    catalogue: [`volumev3 public One http://${CINDER}`, 'compute public One http://api.test/v2.1'],
    answer: (request, body) => {
      if (!request.includes(CINDER)) return undefined;
      const id = JSON.parse(body || '{}').volume?.name ?? request.split('/').at(-1);
      return answer(request, body) ?? [200, { volume: volume(id, 'available'), volumes: [] }];
    },
  });
  const cloud = cloudOf(members, { protocol: 'openstack', nodes: [], password: 'right' });
  await cloud.enter(machine);
  let now = 0;
  const sleep: Clock['sleep'] = async (ms) => {
    now += ms;
  };
  const clock = { ...monotonicClock, now: () => now, sleep };
  const model = cloudOrders('cloud', cloud, clock);
  const orderAndRead = async () => {
    await model.prepare([machine], settings);
    await using client = model.open([machine], {
      clock,
      clientIndex: 0,
      timeoutMs: 5_000,
      settings,
    });
    expect(await client.invoke({ f: 'order', value: 0 })).toMatchObject({ type: 'ok' });
    return model.readAll?.(machine, settings);
  };
  return { model, requests, clock, orderAndRead };
}

test('the quota is lifted before the load, and each order logs in', async () => {
  const { requests, orderAndRead } = await ordersWith(() => undefined);
  await orderAndRead();
  expect(requests).toContain(`PUT ${CINDER}/os-quota-sets/4f2c`);
  expect(requests[requests.lastIndexOf(`POST ${CINDER}/volumes`) - 1]).toMatch(/auth\/tokens$/);
});

test.for([
  ['an order', [volume(ID, 'creating')], 'creating', 120_000],
  ['another volume', [volume(ID, 'available'), volume('old', 'creating')], 'done', 0],
] as const)('the final read if %s is stuck', async ([, listed, state, waitedMs]) => {
  const { clock, orderAndRead } = await ordersWith((request) =>
    request.endsWith('limit=20') ? [200, { volumes: listed }] : undefined,
  );
  expect([await orderAndRead(), clock.now()]).toEqual([[[0, state]], waitedMs]);
});

test('a resource that the list lacks is lost only if its API answers 404', async () => {
  const read = async (status: number) =>
    (
      await ordersWith((request) =>
        request.endsWith(ID) ? [status, { volume: volume(ID, 'available') }] : undefined,
      )
    ).orderAndRead();
  expect(await read(404)).toEqual([]);
  expect(await read(200)).toEqual([[0, 'done']]);
  await expect(read(500)).rejects.toThrow('returned 500');
});

test.for([
  ['PUT', [403], 'the quota of the project cannot be lifted'],
  ['GET', [200, { volume: volume('1', 'error') }], 'before any fault was injected: error'],
] as const)('a cloud that answers %s with %j gets no load', async ([method, answer, message]) => {
  const { orderAndRead } = await ordersWith((request) =>
    request.startsWith(method) ? answer : undefined,
  );
  await expect(orderAndRead()).rejects.toThrow(message);
});

test('a workload is refused if the catalogue lacks a service that it needs', async () => {
  const { model } = await ordersWith(() => undefined);
  await expect(model.prepare([machine], servers({ on: 'cloud' }).settings ?? {})).rejects.toThrow(
    'servers on cloud: expected the service image in the catalogue, found none',
  );
});
