/**
 * The limit of the guarantee of HTTP caches. The next stronger condition, that a read never misses a completed write, as in the
 * lease cache, fails on a generated history.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Applied, applyDetailed } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { openOperation } from '../../../harness/simulation/history.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Response } from '../../../impl/http-cache/message.ts';
import { boundedStaleness } from '../../../models/http-cache/condition.ts';
import { model } from '../../../models/http-cache/model.ts';
import { get, put } from '../../../models/http-cache/workload.ts';

const turns = ['alice', 'bob', 'carol', 'origin', 'the newest', 'a second'] as const;
type Turn = (typeof turns)[number];
const choices = fc.array(fc.constantFrom(...turns), { minLength: 15, maxLength: 40 });

/** A node gets its oldest message, or a user begins: Carol writes once, the others read. */
function eventOf(world: World, turn: Turn): Event | undefined {
  if (turn === 'a second') return { type: 'timer', node: 'alice', timer: 'second' };
  const { inFlight } = world.network;
  const message =
    turn === 'the newest'
      ? inFlight.at(-1)
      : inFlight.find(({ source, dest }) => source === turn || dest === turn);
  if (message !== undefined) return { type: 'deliver', message };
  if (turn === 'the newest' || turn === 'origin' || openOperation(world, turn)) return undefined;
  if (turn !== 'carol') return get(turn);
  return world.history.some(({ process }) => process === turn)
    ? undefined
    : put(turn, 'open', 'new');
}

function play(list: readonly Turn[]) {
  const steps: Applied[] = [];
  let world = createWorld(model.replay.protocol, model.replay.options);
  for (const turn of list) {
    const event = eventOf(world, turn);
    const step = event && applyDetailed(world, event);
    if (step === undefined) continue;
    steps.push(step);
    world = step.after;
  }
  return { world, steps };
}

const isBounded = (list: readonly Turn[]) => boundedStaleness.judge(play(list)).verdict === 'ok';

/** Every read that begins after the write has ended gets the new page. */
function isRegular(list: readonly Turn[]): boolean {
  const { history } = play(list).world;
  const written = history.find(({ process }) => process === 'carol')?.return ?? Infinity;
  return history.every(
    ({ invoke, outcome }) =>
      invoke < written || outcome?.type !== 'ok' || (outcome.output as Response).body === 'new',
  );
}

describe('a chain of HTTP caches', () => {
  test('is seen to break its condition if a user gets the page of another, or misses their own write', () => {
    const page = (body: string) =>
      ({ type: 'ok', output: { status: 200, fields: [], body } }) as const;
    const verdictOf = (body: string) => {
      const history = [put('alice', 'private', 'new'), get('alice')].map(({ operation }, at) => ({
        process: 'alice',
        operation,
        invoke: 2 * at,
        return: 2 * at + 1,
        outcome: page(body),
      }));
      return boundedStaleness.judge({ world: { ...play([]).world, history }, steps: [] });
    };
    expect(verdictOf('new for alice')).toEqual({ verdict: 'ok' });
    expect(verdictOf('new for bob')).toMatchObject({ broken: 'a page for its user' });
    expect(verdictOf('first')).toMatchObject({ broken: 'read your own writes' });
  });

  test('is not a regular register: a generated history shows it', () => {
    const found = fc.check(fc.property(choices, isRegular), { seed: 11, numRuns: 2_000 });
    expect(found.failed).toBe(true);
    const [list] = found.counterexample as [Turn[]];
    expect(isBounded(list)).toBe(true);
    expect(list).toMatchInlineSnapshot(`
      [
        "alice",
        "alice",
        "origin",
        "carol",
        "carol",
        "the newest",
        "alice",
        "alice",
        "alice",
        "origin",
        "alice",
        "origin",
        "alice",
        "carol",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
      ]
    `);
  });
});
