/** The condition rejects a wrong checksum, and the next stronger condition does not hold. */
import { expect, test } from 'vitest';
import type { Condition, World } from '../../../harness/model-api.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Client } from '../../../impl/congestion-control/client.ts';
import type { Message } from '../../../impl/congestion-control/message.ts';
import type { Gateway } from '../../../impl/congestion-control/queue.ts';
import { intactTransfers } from '../../../models/congestion-control/condition.ts';
import { model } from '../../../models/congestion-control/model.ts';
import { brokenByChance } from '../../generated-history.ts';

test('a transfer with another checksum is a violation', () => {
  const operation = { type: 'transfer', bytes: 'ab' };
  const outcome = { type: 'ok', output: { checksum: 1 } } as const;
  const history = [{ process: 'alice', operation, outcome, invoke: 0, return: 1 }];
  const world = { ...createWorld(model.replay.protocol, {}), history };
  expect(intactTransfers.judge({ world, steps: [] }).verdict).toBe('violation');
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
