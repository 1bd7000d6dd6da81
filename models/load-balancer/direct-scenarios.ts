/** Scenarios that call the implementation directly, for distributions and limits that no single run shows. */
import { type NodeId, type Scenario, scenario } from 'lockstep/model';
import {
  type Backend,
  backendProgram,
  deregister,
  leave,
} from '../../impl/load-balancer/backend.ts';
import { balancerProgram, eject } from '../../impl/load-balancer/balancer.ts';
import { loadBalancer } from '../../impl/load-balancer/load-balancer.ts';
import type { Limits } from '../../impl/load-balancer/message.ts';
import { choose, type View } from '../../impl/load-balancer/view.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { replayed } from './scopes.ts';

const { setting } = replayed;
const idle: View = {
  change: 0,
  misses: 0,
  errors: 0,
  ejected: false,
  ejections: 0,
  cold: 0,
  load: 0,
};
const draws = 300;

/** The share of the requests that each backend gets with these loads, in thirds. */
function thirds(loads: readonly number[], limits: Partial<Limits>): string {
  const views = new Map(loads.map((load, at): [NodeId, View] => [`b${at + 1}`, { ...idle, load }]));
  const among = [...views.keys()];
  const chosen = Array.from({ length: draws }, (_, seed) =>
    choose(views, among, { ...setting, ...limits }, `${seed}`),
  );
  const countOf = (backend: NodeId): number => chosen.filter((one) => one === backend).length;
  return among.map((backend) => Math.round((3 * countOf(backend)) / draws)).join(' ');
}

/** The duration of the next ejection of a backend that has been ejected this often. */
function ejectionTicks(ejections: number): number | undefined {
  const { state } = balancerProgram(setting).start('l1', [], new Map());
  const views = new Map([['b1', { ...idle, errors: setting.errorsMax, ejections }]]);
  const { effects } = eject({ ...state, views }, 'b1', setting);
  return effects.find((effect) => effect.kind === 'setTimer')?.ticks;
}

const three = { ...setting, balancers: ['l1', 'l2', 'l3'] };

/** A backend of three balancers, after commands to deregister these. */
function without(...balancers: readonly NodeId[]): Backend {
  let { state } = backendProgram(three).start('b1', [], new Map());
  for (const balancer of balancers) state = deregister(state, balancer, three)?.state ?? state;
  return state;
}

const weights = new Map([['b2', 3]]);

export const directScenarios: readonly Scenario[] = [
  scenario('a request goes to the least loaded of as many backends as there are choices')
    .from('Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, 2001')
    .expect(() => thirds([0, 1, 2], { choices: 1 }), '1 1 1')
    .expect(() => thirds([0, 1, 2], { choices: 2 }), '2 1 0')
    .expect(() => thirds([0, 1, 2], { choices: 3 }), '3 0 0'),
  scenario('the load that is divided by the weight includes the new request')
    .from('weighted least connections')
    .expect(() => thirds([0, 1], { weights }), '0 3')
    .expect(() => thirds([0, 3], { weights }), '3 0'),
  scenario('by default, an ejection lasts at most ten times as long as the first')
    .from('the documentation of the options')
    .expect(() => [0, 8, 9, 10].map(ejectionTicks).join(' '), '300 2700 3000 3000'),
  scenario('a balancer that is deregistered twice counts once')
    .from('an operator who retries')
    .expect(() => without('l1', 'l1', 'l2', 'l3').deregistered.toSorted().join(' '), 'l1 l2'),
  scenario('draining does not wait for a balancer that was deregistered earlier')
    .from('a balancer that will never return')
    .expect(() => `${leave(without('l2'), three)?.state.unacknowledged.join(' ')}`, 'l1 l3'),
  refusedOptions<Partial<Limits>>(
    (limits) => loadBalancer({ ...setting, ...limits }),
    [
      [{ ticks: { attempt: 0 } }, 'attempt must be a whole number'],
      [{ weights: new Map([['b1', 0]]) }, 'weight must be a whole number'],
    ],
  ),
];
