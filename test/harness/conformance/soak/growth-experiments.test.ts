/** The costs that the growth check measures by experiment, each with a flaw that only it shows. */
import { expect, test } from 'vitest';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import { growthSizes } from '../../../../harness/conformance/model/growth-scope.ts';
import { defineSoak } from '../../../../harness/conformance/model/soak-scope.ts';
import { cancelTimer, complete, send, setTimer } from '../../../../impl/lib/effects.ts';
import type { Envelope, Program, Protocol } from '../../../../impl/protocol.ts';

type Flaw = 'silence' | 'unanswered' | 'loss' | undefined;
type Message = Envelope & { readonly count: number };

interface Node {
  readonly self: string;
  /** The requests that the primary has counted. */
  readonly count: number;
  /** A server's beats, or the position of the server that the client asks. */
  readonly turn: number;
  readonly attempts: number;
}

const first = (self: string): Node => ({ self, count: 0, turn: 0, attempts: 0 });

/** The last server is the primary. Each server sends its count to one other in each beat. */
const server = (flaw: Flaw, servers: readonly string[]): Program<Node, Message> => ({
  start: (self) => ({ state: first(self), effects: [setTimer('beat', 2)] }),
  timeout(state) {
    const { self: source, count, turn } = state;
    const offset = flaw === 'silence' ? 0 : servers.indexOf(source);
    const dest = servers[(turn + offset) % servers.length] as string;
    const effects = [send({ type: 'Count', source, dest, count }), setTimer('beat', 2)];
    return { state: { ...state, turn: turn + 1 }, effects };
  },
  receive(state, { type, source: dest, dest: source, count }) {
    if (type === 'Count')
      return { state: { ...state, count: Math.max(state.count, count) }, effects: [] };
    if (source !== servers.at(-1)) return undefined;
    const next = { ...state, count: state.count + 1 };
    return { state: next, effects: [send({ type: 'Reply', source, dest, count: 0 })] };
  },
});

/** The primary sends its count again when the other has answered, or after a timeout. */
const pair = (flaw: Flaw, servers: readonly string[]): Program<Node, Message> => {
  const plain = server(flaw, servers);
  const push = (state: Node) => {
    const { self: source, count } = state;
    const message = { type: 'Count', source, dest: servers[0] as string, count };
    const ticks = flaw === 'loss' && count > 300 ? 100 : 3;
    const isPrimary = source === servers.at(-1);
    return { state, effects: isPrimary ? [send(message), setTimer('resend', ticks)] : [] };
  };
  return {
    start: (self) => push(first(self)),
    timeout: push,
    receive(state, message, now) {
      const { type, source: dest, dest: source } = message;
      if (type === 'Ack') return push(state);
      const step = plain.receive(state, message, now);
      const ack = send({ type: 'Ack', source, dest, count: 0 });
      return step && type === 'Count' ? { ...step, effects: [ack] } : step;
    },
  };
};

function client(flaw: Flaw, servers: readonly string[]): Program<Node, Message, never, object> {
  const attemptsMax = flaw === 'unanswered' ? 4 : Number.POSITIVE_INFINITY;
  const ask = (state: Node) => {
    const dest = servers[state.turn % servers.length] as string;
    const request = send({ type: 'Request', source: state.self, dest, count: 0 });
    return {
      state: { ...state, attempts: state.attempts + 1 },
      effects: [request, setTimer('retry', 3)],
    };
  };
  return {
    start: (self) => ({ state: first(self), effects: [] }),
    call: ask,
    timeout: (state) =>
      state.attempts < attemptsMax
        ? ask({ ...state, turn: state.turn + 1 })
        : {
            state: { ...state, attempts: 0 },
            effects: [complete({ type: 'info', reason: 'no answer' })],
          },
    receive: (state) =>
      state.attempts === 0
        ? undefined
        : {
            state: { ...state, attempts: 0 },
            effects: [cancelTimer('retry'), complete({ type: 'ok', output: null })],
          },
  };
}

function summariesOf(flaw: Flaw, size: 'servers' | 'stored data', bounds = {}): readonly string[] {
  const cluster = ({ count }: { count: number }): Protocol => {
    const servers = Array.from({ length: count }, (_, n) => `s${n}`);
    const program: Protocol['program'] = (node) =>
      (node === 'c' ? client : size === 'servers' ? server : pair)(flaw, servers);
    return { name: 'counter', nodes: [...servers, 'c'], clients: ['c'], program };
  };
  const others = growthSizes.filter((other) => other !== size);
  const soak = defineSoak({
    draw: (fc) => fc.constant({ count: size === 'servers' ? 3 : 2 }),
    cluster,
    load: () => ({}),
    stress: {
      convergence(view) {
        const count = view.state<Node>('s1')?.count ?? 0;
        return (later) => (later.state<Node>('s0')?.count ?? 0) >= count;
      },
    },
    bounds: { recoveryTicks: 10, ...bounds },
    ticks: 100,
    growth: Object.fromEntries(others.map((other) => [other, { waived: 'not the subject' }])),
  });
  const replay = { protocol: cluster({ count: 3 }), options: {}, faults: [] };
  const { failures, growth = [] } = soakModel({ name: 'counter', replay, soak }, { growth: true });
  expect(growth).not.toEqual([]);
  return failures.map(({ summary }) => summary);
}

test.each([
  ['silence', 'servers'],
  ['unanswered', 'servers'],
  ['loss', 'stored data'],
] as const)('the cost %s shows a flaw that grows with the %s', (cost, size) => {
  expect(summariesOf(undefined, size)).toEqual([]);
  expect(summariesOf(cost, size)).toEqual([expect.stringContaining(`${size}, ${cost} went from`)]);
});

test('a protocol that is silent at rest need not watch its servers', () => {
  expect(summariesOf('silence', 'servers', { messagesPerTickAtRest: 0 })).toEqual([]);
});
