import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyDetailed } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { WorldNumbering, worldKey } from '../../../harness/simulation/key.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Program, Protocol } from '../../../impl/protocol.ts';
import { cases } from '../../effort.ts';
import { counter } from './protocols/counter.ts';
import { choices, everything, pickList, randomRun, settingIndex } from './runs.ts';

const remembering = (protocol: Protocol, options: object): World =>
  createWorld(protocol, { ...options, strict: false, remembers: true });

describe('a search with memoized steps', () => {
  it('reaches the same worlds as one without', () => {
    fc.assert(
      fc.property(pickList, settingIndex, (picks, setting) => {
        const { start, steps } = randomRun(picks, setting);
        const numbering = new WorldNumbering();
        let world = remembering(start.protocol, start.options);
        for (const { event, before } of steps) {
          expect(worldKey(world)).toBe(worldKey(before));
          for (const other of choices(before, everything)) {
            const [plain, memoized] = [before, world].map((from) => applyDetailed(from, other));
            expect(memoized?.effects).toEqual(plain?.effects);
            expect(memoized && worldKey(memoized.after)).toBe(plain && worldKey(plain.after));
          }
          world = numbering.shared(applyDetailed(world, event)?.after as World);
        }
      }),
      { numRuns: cases(30, 7) },
    );
  });

  it('calls no handler again for a known node and input', () => {
    let asked = 0;
    const honest = counter(2);
    const counting: Protocol = {
      ...honest,
      program: (node) => {
        asked += 1;
        return honest.program(node) as Program<unknown>;
      },
    };
    const start = remembering(counting, {});
    const events: Event[] = [
      { type: 'call', node: 'c1', operation: 1 },
      { type: 'crash', node: 's' },
    ];
    const run = () =>
      events.reduce((world, event) => applyDetailed(world, event)?.after as World, start);
    const first = run();
    const before = asked;
    expect(worldKey(run())).toBe(worldKey(first));
    expect(asked).toBe(before);
  });
});
