/**
 * The limit of the guarantee of weak reads. With strong writes every generated history is one of a regular register; the next
 * stronger condition, one order of all operations, fails on some of them, and the smallest of these is kept.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { findIrregular } from '../../../harness/consistency/registers/regular.ts';
import { applyDetailed } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { openOperation } from '../../../harness/simulation/history.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { dynamoStore } from '../../../impl/dynamo-store/dynamo-store.ts';
import { checkedOf } from '../../../models/dynamo-store/condition.ts';
import { get, put } from '../../../models/dynamo-store/workload.ts';
import { isWhole } from '../../effort.ts';

const clients = ['alice', 'bob', 'carol'];
const store = dynamoStore({ replicas: ['n1', 'n2', 'n3'], clients, compares: false });

const turns = clients.flatMap((client) => ['n1', 'n2', 'n3'].map((node) => `${client} ${node}`));
const choices = fc.array(fc.constantFrom(...turns), { minLength: 15, maxLength: 40 });

/** A client continues with a replica, or begins: Alice writes once, the others read. */
function eventOf(world: World, turn: string): Event | undefined {
  const [client = '', node = ''] = turn.split(' ');
  if (openOperation(world, client) === undefined) {
    if (client !== 'alice') return get(client);
    const hasWritten = world.history.some(({ process }) => process === client);
    return hasWritten ? undefined : put(client, 'new', { strong: true });
  }
  const message = world.network.inFlight.findLast(
    ({ source, dest }) => [source, dest].includes(client) && [source, dest].includes(node),
  );
  return message && { type: 'deliver', message };
}

function play(list: readonly string[]): World {
  return list.reduce(
    (world, turn) => {
      const event = eventOf(world, turn);
      return (event && applyDetailed(world, event))?.after ?? world;
    },
    createWorld(store, { network: 'copies' }),
  );
}

const isRegular = (list: readonly string[]) =>
  findIrregular(checkedOf(play(list).history)) === undefined;
const isLinearizable = (list: readonly string[]) =>
  checkLinearizable(checkedOf(play(list).history), kv).verdict !== 'violation';

describe('a weak read', () => {
  test('is that of a regular register on every generated history', () => {
    for (const list of fc.sample(choices, { seed: 11, numRuns: 300 }))
      expect(isRegular(list)).toBe(true);
  });

  test.runIf(isWhole)('is not linearizable: a generated history shows it', () => {
    const found = fc.check(fc.property(choices, isLinearizable), { seed: 11, numRuns: 10_000 });
    expect(found.failed).toBe(true);
    const [list] = found.counterexample as [string[]];
    expect(isRegular(list)).toBe(true);
    expect(list).toMatchInlineSnapshot(`
      [
        "alice n1",
        "alice n3",
        "alice n3",
        "alice n2",
        "carol n1",
        "alice n2",
        "alice n2",
        "carol n2",
        "alice n1",
        "carol n1",
        "carol n1",
        "carol n2",
        "carol n2",
        "carol n3",
        "alice n1",
        "carol n1",
        "carol n3",
        "alice n1",
        "carol n1",
        "alice n1",
        "alice n1",
        "alice n1",
        "alice n1",
      ]
    `);
  });
});
