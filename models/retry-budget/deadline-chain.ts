/**
 * The real client, two fronts and a server inside one node, so that refine can give them one exact
 * clock. Inputs move the clock, the request and the timers. As in Deadlines.tla, responses and
 * cancellations are lost, and the server is busy with another call.
 */
import { type Event, input, type Program, type Protocol, type Step } from 'lockstep/model';
import { withEntry, without } from '../../impl/lib/collections/sorted-map.ts';
import type { Call, MessageOf } from '../../impl/retry-budget/message.ts';
import { retryBudget } from '../../impl/retry-budget/retry-budget.ts';
import { frontsWith, unhedged } from './scopes.ts';

/** These numbers are the constants of MCDeadlines.cfg. */
export const services = ['alice', 'edge', 'front', 's1'];
const timeouts = [3, 6, 7, 8, 12, 13, 14, 19];
const delayMax = 1;
const fronts = frontsWith(
  { tryTicks: 5, wayTicks: 2, pauseTicks: 2, pauseTicksMax: 2, retryCost: 0, budgetMax: 1 },
  true,
);
/** With these seeds of the jitter, every backoff occurs. */
const clusters: readonly Protocol[] = [0, 1, 2, 3, 4, 5].map((seed) =>
  retryBudget({ ...unhedged, clients: ['alice'], servers: ['s1'], fronts, workTicks: 2, seed }),
);

export interface Chain {
  readonly now: number;
  readonly deadline: number | undefined;
  readonly states: ReadonlyMap<string, unknown>;
  /** Each service has at most one timer for the call. */
  readonly timers: ReadonlyMap<string, { readonly timer: string; readonly due: number }>;
  readonly request: (MessageOf<'Request'> & { readonly delay: number }) | undefined;
}

export type ChainInput =
  | { readonly type: 'call'; readonly left: number }
  | { readonly type: 'fire'; readonly node: string; readonly seed: number }
  | { readonly type: 'deliver' | 'tick' };

const programOf = (node: string, seed = 0) => (clusters[seed] as Protocol).program(node);
const callWith = (left: number): Call => ({ to: 's1', body: 'a1', again: true, left });

function initialState(node: string): unknown {
  const { state } = programOf(node).start(node, [], new Map());
  const other = { type: 'Request', source: 'other', dest: node, number: 1, ...callWith(9) };
  return node === 's1' ? programOf(node).receive(state, other)?.state : state;
}

function afterStep(chain: Chain, node: string, step: Step<unknown> | undefined): Chain {
  let { timers, request } = chain;
  for (const effect of step?.effects ?? []) {
    if (effect.kind === 'send' && effect.message.type === 'Request')
      request = { ...(effect.message as MessageOf<'Request'>), delay: 0 };
    if (effect.kind === 'cancelTimer' && timers.get(node)?.timer === effect.timer)
      timers = without(timers, node);
    if (effect.kind === 'setTimer')
      timers = withEntry(timers, node, { timer: effect.timer, due: chain.now + effect.ticks });
  }
  const states = withEntry(chain.states, node, step?.state ?? chain.states.get(node));
  return { ...chain, states, timers, request };
}

function next(chain: Chain, given: ChainInput): Chain | undefined {
  const { now, states, timers, request } = chain;
  if (given.type === 'call') {
    if (chain.deadline !== undefined) return undefined;
    const step = programOf('alice').call?.(states.get('alice'), callWith(given.left));
    return afterStep({ ...chain, deadline: given.left }, 'alice', step);
  }
  if (given.type === 'fire') {
    const { node, seed } = given;
    const set = timers.get(node);
    if (set?.due !== now) return undefined;
    const step = programOf(node, seed).timeout?.(states.get(node), set.timer);
    return afterStep({ ...chain, timers: without(timers, node) }, node, step);
  }
  if (given.type === 'deliver') {
    if (request === undefined) return undefined;
    const step = programOf(request.dest).receive(states.get(request.dest), request);
    return afterStep({ ...chain, request: undefined }, request.dest, step);
  }
  const isDue = [...timers.values()].some(({ due }) => due <= now) || request?.delay === delayMax;
  if (timers.size === 0 || isDue) return undefined;
  return { ...chain, now: now + 1, request: request && { ...request, delay: request.delay + 1 } };
}

const program: Program<Chain, never, never, never, ChainInput> = {
  start() {
    const states = new Map(services.map((node) => [node, initialState(node)]));
    const state = { now: 0, deadline: undefined, states, timers: new Map(), request: undefined };
    return { state, effects: [] };
  },
  receive: () => undefined,
  input(chain, given) {
    const state = next(chain, given);
    return state && { state, effects: [] };
  },
};

export const chain: Protocol = {
  name: 'deadline chain',
  nodes: ['chain'],
  clients: [],
  program: () => program,
};

const inputs: readonly ChainInput[] = [
  { type: 'tick' },
  { type: 'deliver' },
  ...timeouts.map((left) => ({ type: 'call', left }) as const),
  ...services.flatMap((node) =>
    (node === 'front' ? [...clusters.keys()] : [0]).map(
      (seed) => ({ type: 'fire', node, seed }) as const,
    ),
  ),
];

export const chainEvents: readonly Event[] = inputs.map((given) => input('chain', given));
