/**
 * The limit of the guarantee of a lease cache. Its histories are those of a regular register. The next stronger condition,
 * linearizability, fails on a generated history.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { toHistory } from '../../../harness/conformance/replay/operations.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { applyDetailed } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { openOperation } from '../../../harness/simulation/history.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { model } from '../../../models/lease-cache/model.ts';
import { regularRegister } from '../../../models/lease-cache/regular-register.ts';
import { get, put } from '../../../models/lease-cache/workload.ts';
import { isWhole } from '../../effort.ts';

const turns = ['alice', 'bob', 'carol', 'the lease ends'] as const;
type Turn = (typeof turns)[number];
const choices = fc.array(fc.constantFrom(...turns), { minLength: 15, maxLength: 40 });

/** A client's oldest message arrives, or it makes a call: Carol writes once, the others read. */
function eventOf(world: World, turn: Turn): Event | undefined {
  if (turn === 'the lease ends') return { type: 'timer', node: 'cache', timer: 'lease x' };
  const message = world.network.inFlight.find(({ source, dest }) => [source, dest].includes(turn));
  if (message !== undefined) return { type: 'deliver', message };
  if (openOperation(world, turn) !== undefined)
    return { type: 'timer', node: turn, timer: 'retry' };
  if (turn !== 'carol') return get(turn);
  return world.history.some(({ process }) => process === turn) ? undefined : put(turn, 'new');
}

function play(list: readonly Turn[]): World {
  return list.reduce(
    (world, turn) => {
      const event = eventOf(world, turn);
      const step = event && applyDetailed(world, event);
      return step?.after ?? world;
    },
    createWorld(model.replay.protocol, { network: 'copies' }),
  );
}

const isRegular = (list: readonly Turn[]) =>
  regularRegister.judge({ world: play(list), steps: [] }).verdict === 'ok';
const isLinearizable = (list: readonly Turn[]) =>
  checkLinearizable(toHistory(play(list).history), kv).verdict !== 'violation';

describe('a lease cache', () => {
  test('is seen to break its condition if a read misses a completed write', () => {
    const history = [put('carol', 'new'), get('alice')].map(({ node, operation }, at) => ({
      process: node,
      operation,
      invoke: 2 * at,
      return: 2 * at + 1,
      outcome: { type: 'ok', output: null } as const,
    }));
    const { verdict } = regularRegister.judge({ world: { ...play([]), history }, steps: [] });
    expect(verdict).toBe('violation');
  });

  test.runIf(isWhole)('is not linearizable: a generated history shows it', () => {
    const found = fc.check(fc.property(choices, isLinearizable), { seed: 11, numRuns: 10_000 });
    expect(found.failed).toBe(true);
    const [list] = found.counterexample as [Turn[]];
    expect(isRegular(list)).toBe(true);
    expect(list).toMatchInlineSnapshot(`
      [
        "alice",
        "alice",
        "the lease ends",
        "bob",
        "bob",
        "bob",
        "bob",
        "bob",
        "carol",
        "carol",
        "bob",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
      ]
    `);
  });
});
