/** Each part of the condition is seen to fail on a planted bug, and the next stronger condition on a generated history. */
import { expect, test } from 'vitest';
import type { Condition, FinishedRun } from '../../../harness/conformance/condition.ts';
import { played } from '../../../harness/conformance/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Client, ClientProgram } from '../../../impl/congestion-control/client.ts';
import type { Message } from '../../../impl/congestion-control/message.ts';
import type { Gateway } from '../../../impl/congestion-control/queue.ts';
import type { Server, ServerProgram } from '../../../impl/congestion-control/receiver.ts';
import type { Flow } from '../../../impl/congestion-control/sender.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { intactTransfers } from '../../../models/congestion-control/condition.ts';
import { model } from '../../../models/congestion-control/model.ts';
import { scenarios } from '../../../models/congestion-control/scenarios.ts';
import { brokenByChance } from '../../generated-history.ts';

const { protocol: correct, options } = model.replay;

/** The violated property in the scenario that begins with these words, if this node runs another program. */
function brokenIn(name: string, node: string, program: Protocol['program']): string | undefined {
  const other = (one: string) => (one === node ? program(one) : correct.program(one));
  const { events = [] } = scenarios.find((scenario) => scenario.name.startsWith(name)) ?? {};
  const moves = events.filter((event) => event !== 'settle');
  const run = played(createWorld({ ...correct, program: other }, options), moves);
  const verdict = intactTransfers.judge(run as FinishedRun);
  return verdict.verdict === 'violation' ? verdict.broken : undefined;
}

/** A client whose flow is changed after each ACK. */
const tampered =
  (change: (from: Flow, to: Flow) => Flow): Protocol['program'] =>
  (node) => {
    const program = correct.program(node) as ClientProgram;
    return {
      ...program,
      receive(state: Client, message: Message) {
        const step = program.receive(state, message);
        const flow = step && change(state.flow, step.state.flow);
        return step && { ...step, state: { ...step.state, flow } };
      },
    };
  };

const withWindow = (flow: Flow, cwnd: number): Flow => ({
  ...flow,
  window: { ...flow.window, cwnd },
});

test('an unchanged run is ok', () => {
  expect(brokenIn('two losses', 'alice', correct.program)).toBeUndefined();
});

test('a server that takes a packet twice is noticed', () => {
  const twice: Protocol['program'] = (node) => {
    const program = correct.program(node) as ServerProgram;
    return {
      ...program,
      receive(state: Server, message: Message) {
        const bytes = message.type === 'Packet' ? message.bytes.repeat(2) : '';
        return program.receive(state, { ...message, bytes } as Message);
      },
    };
  };
  expect(brokenIn('short transfers', 'server', twice)).toBe('wrong checksum');
});

test.each([
  [
    'CwndAtLeastOneInv',
    'slow start',
    (_: Flow, to: Flow) => (to.acked === 6 ? withWindow(to, 0.5) : to),
  ],
  [
    'InflightLeCwndProp',
    'slow start',
    (_: Flow, to: Flow) => (to.acked === 6 ? { ...to, sent: 20 } : to),
  ],
  ['GrowthIsEarnedProp', 'two losses', (_: Flow, to: Flow) => withWindow(to, to.window.cwnd + 1)],
  [
    'NoGrowthInRecoveryProp',
    'two losses',
    (from: Flow, to: Flow) =>
      from.phase === 'recovery' && to.acked > from.acked ? withWindow(to, 9) : to,
  ],
  [
    'HalveOncePerWindowProp',
    'two losses',
    (from: Flow, to: Flow) =>
      from.phase === 'recovery' && to.acked > from.acked
        ? { ...to, window: { ...to.window, ssthresh: 2 } }
        : to,
  ],
])('a violation of %s is noticed', (name, scenario, change) => {
  expect(brokenIn(scenario, 'alice', tampered(change))).toBe(name);
});

/** The window shrinks at once, but the packets in flight do not. */
function isOverfull({ nodes, network }: World): boolean {
  const alice = nodes.get('alice')?.state as Client | undefined;
  const gateway = nodes.get('gateway')?.state as Gateway;
  const packets = [...gateway.queue, ...(network.inFlight as readonly Message[])].filter(
    (one) =>
      one.type === 'Packet' &&
      one.sender === 'alice' &&
      one.connection === alice?.connection &&
      one.number > alice.flow.acked,
  );
  return packets.length > (alice?.flow.window.cwnd ?? 0);
}

const neverTooMany: Condition = {
  name: 'packets in flight fit the window',
  judge: ({ steps }) =>
    steps.some(({ after }) => isOverfull(after))
      ? {
          verdict: 'violation',
          broken: 'packets in flight fit the window',
          words: 'more packets are in flight than the window',
        }
      : { verdict: 'ok' },
};

test('the next stronger condition fails in a generated history: the window shrinks, and is too small for the packets in flight', () => {
  expect(brokenByChance(model.replay, neverTooMany)).toBe('packets in flight fit the window');
});
