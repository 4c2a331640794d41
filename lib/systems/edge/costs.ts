import { type Costs, costOfLeader, type Loss } from '../../core/product/loss.ts';
import { HAPROXY, KEEPALIVED, NGINX } from './names.ts';
import { type EdgeLoss, predictEdgeLoss } from './predict.ts';

/** The proxy ports for the clients of other systems. */
const PORTS: Readonly<Record<string, number>> = { galera: 3306, keystone: 5000 };

export const edgeCosts: Costs = {
  // Requests sent directly to a machine fail for as long as it is down.
  exempts: ({ to }) => to !== undefined,
  of: (loss, { topology: { settings }, layers }) => {
    const what = edgeLossOf(loss);
    if (what === undefined) return undefined;
    const preempt = (settings['preempt'] ?? settings['edge preempt']) !== false;
    const prediction = predictEdgeLoss(what, {
      folders: [layers()].flat(),
      preempt,
      port: PORTS[loss.clientsOf ?? ''],
    });
    const of = what.replace('holder', 'VRRP master').replace('-', ' ');
    if (what.startsWith('backend')) return { of, prediction };
    const cost = costOfLeader(of, loss, prediction);
    // A restarted keepalived starts as BACKUP and waits as long as the others do (RFC 5798, 6.4.1).
    const waitsAgain = loss.service === undefined && loss.returns === 'anew';
    return waitsAgain ? { ...cost, outlasts: true } : cost;
  },
};

function edgeLossOf({ service, how, role }: Loss): EdgeLoss | undefined {
  if (service === NGINX) return how === 'silent' ? 'backend-hangs' : 'backend-killed';
  if (service === HAPROXY) return how === 'silent' ? 'haproxy-frozen' : 'haproxy-killed';
  // A killed or frozen keepalived leaves its virtual IP in place.
  if (service === KEEPALIVED) return how === 'leaves' ? 'holder-stopped' : undefined;
  if (service !== undefined) return undefined;
  if (role === 'replica') return how === 'silent' ? 'backend-silent' : 'backend-killed';
  const master = {
    dies: 'holder-killed',
    silent: 'holder-silent',
    leaves: 'holder-stopped',
  } as const;
  return master[how];
}
