/** Scenarios of the choice of a service's instance. They call the composition directly, since no single run shows a distribution. */
import { type NodeId, nodeNames, type Scenario, scenario } from 'lockstep/model';
import {
  fanOut,
  type OpenCall,
  type OpenCalls,
  retry,
} from '../../impl/api-gateway/composition.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { clusterOf, replayed } from './cluster.ts';
import { bearer } from './workload.ts';

const draws = 300;

/** A call of the service `users` that waits for this instance. */
const callAt = (instance: NodeId, number: number): OpenCall => ({
  request: { type: 'Request', source: 'alice', dest: 'g1', number, operation: bearer('') },
  route: { method: 'GET', path: '/me', required: ['users'], optional: [] },
  user: 'ann',
  round: 1,
  pending: new Map([['users', instance]]),
  parts: new Map(),
});

type Attempt = (settings: Settings, open: OpenCalls, call: OpenCall) => ReturnType<typeof retry>;

/** The share of the attempts that each instance gets with these outstanding requests, in thirds. */
function thirds(attempt: Attempt, loads: readonly number[]): string {
  const settings = { ...replayed, ...clusterOf(1, loads.length) };
  const instances = nodeNames('users', loads.length);
  const busy = instances.flatMap((instance, at) => Array<NodeId>(loads[at] ?? 0).fill(instance));
  const open = new Map(busy.map((instance, at) => [`${at} bob`, callAt(instance, at)]));
  const chosen = Array.from({ length: draws }, (_, number) =>
    attempt(settings, open, callAt('users1', number))
      ?.state.get(`${number} alice`)
      ?.pending.get('users'),
  );
  const countOf = (instance: NodeId): number => chosen.filter((one) => one === instance).length;
  return instances.map((instance) => Math.round((3 * countOf(instance)) / draws)).join(' ');
}

export const instanceScenarios: readonly Scenario[] = [
  scenario('a call goes to the less busy of two random instances')
    .from('Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, 2001')
    .expect(() => thirds(fanOut, [0, 1, 2]), '2 1 0'),
  scenario('a retry avoids the instance that did not reply, unless it is the only one')
    .from('an instance that did not reply is probably down')
    .expect(() => thirds(retry, [0, 2]), '0 3')
    .expect(() => thirds(retry, [0]), '3'),
];
