/** Keys are untrusted input: any text is one, and none is stored for ever, whatever its date. */

import { createHash } from 'node:crypto';
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { applyAll } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Database } from '../../../impl/idempotency-keys/ledger.ts';
import type { Key, Receipt } from '../../../impl/idempotency-keys/message.ts';
import { fixed, protocolFor } from '../../../models/idempotency-keys/scopes.ts';
import { charge, nextDay } from '../../../models/idempotency-keys/workload.ts';

const protocol = protocolFor(fixed, {
  clients: ['alice'],
  servers: ['s1'],
  amountOf: () => 1,
  creditMax: Number.POSITIVE_INFINITY,
  fingerprint: (body) => createHash('sha256').update(body).digest('hex'),
});

/**
 * One event after another, each with all that comes of it: what was answered, and what the database
 * knows in the end.
 */
function outcomeOf(...events: readonly Event[]) {
  const end = events.reduce(
    (world, event) => settle(applyAll(world, [event]).world).world,
    createWorld(protocol, { strict: true }),
  );
  const answers = end.history.map(({ outcome }) =>
    outcome?.type === 'ok' ? (outcome.output as Receipt).number : outcome?.type,
  );
  return { answers, ...(end.nodes.get('database')?.state as Database) };
}

const text = fc.oneof(
  fc.constantFrom('', '__proto__', 'constructor', '"', '","', '\\', '\u0000', '\ud800', 'é', 'é'),
  fc.string({ unit: 'binary', maxLength: 5 }),
);
const keys = fc.uniqueArray(fc.record({ account: text, name: text }), {
  maxLength: 6,
  selector: ({ account, name }) => JSON.stringify([account, name]),
});

test.prop([keys], { seed: 1, numRuns: 50 })('every text is a key of its own', (chosen) => {
  const calls = chosen.map((key) => charge('alice', key.name, key));
  const receipts = chosen.map((_, index) => index + 1);
  expect(outcomeOf(...calls, ...calls).answers).toEqual([...receipts, ...receipts]);
});

test.each([-1, 0.5, 7, 8, 1e12, 'tomorrow', null, {}])(
  'a key that is valid until %j is deleted after a week',
  (until) => {
    const week = Array<Event>(8).fill(nextDay);
    const { rows } = outcomeOf(charge('alice', 'b1', { until } as Partial<Key>), ...week);
    expect(rows.size).toBe(0);
  },
);
