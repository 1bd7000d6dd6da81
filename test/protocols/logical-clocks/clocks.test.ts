/**
 * The three clocks against their specifications: of random runs, each value that the code computes
 * must be one that VectorClock.tla and HybridClock.tla allow, with their invariants.
 */
import { readFileSync } from 'node:fs';
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import { readTrace } from '../../../harness/validation/trace/trace.ts';
import { validate } from '../../../harness/validation/trace/validate.ts';
import {
  firstHybrid,
  type HybridTime,
  hybridAfter,
  isTooFar,
} from '../../../impl/logical-clocks/hybrid-clock.ts';
import { timeAfter } from '../../../impl/logical-clocks/lamport-clock.ts';
import {
  firstVector,
  type VectorClock,
  vectorAfter,
} from '../../../impl/logical-clocks/vector-clock.ts';
import { loadSpecText } from '../../../scripts/engine/engine.ts';

const folder = `${import.meta.dirname}/../../../specs/logical-clocks`;
const names = ['p1', 'p2', 'p3'];

/** With larger bounds than those that are searched. */
function load(module: string, bounds: Readonly<Record<string, string>>) {
  const file = `${folder}/${module}.cfg`;
  const text = Object.entries(bounds).reduce(
    (config, [name, value]) => config.replace(new RegExp(`${name} = .*`), `${name} = ${value}`),
    readFileSync(file, 'utf8'),
  );
  return loadSpecText(`${folder}/${module}.tla`, { text, file }, folder);
}

const vectors = await load('MCVectorClock', { MaxEvents: '9' });
const hybrids = await load('MCHybridClock', {
  Process: '{p1, p2, p3}',
  Faulty: '{p3}',
  Drift: '2',
  MaxTime: '9',
  MaxCount: '99',
});

type Line = Readonly<Record<string, unknown>>;
const traceOf = (lines: readonly Line[], hidden: readonly string[]) =>
  [{ trace: 'lockstep', version: 1, hidden }, ...lines]
    .map((line) => JSON.stringify(line))
    .join('\n');

const pick = <T>(items: readonly T[], n: number): T => items[n % items.length] as T;

interface Event {
  readonly process: string;
  readonly time: number;
  readonly vector: VectorClock;
}

/** `message`: the event whose message this one receives, if it is of another process. */
const act = fc.record({ process: fc.constantFrom(...names), message: fc.option(fc.nat()) });

test.prop([fc.array(act, { minLength: 1, maxLength: 20 })], { seed: 1, numRuns: 40 })(
  'vectors and times are those of VectorClock.tla',
  (acts) => {
    const events: Event[] = [];
    const lines: Line[] = [];
    for (const { process, message } of acts) {
      const own = events.filter((event) => event.process === process);
      if (own.length === 9) continue;
      const last = own.at(-1) ?? { time: 0, vector: firstVector(3) };
      const others = events.filter((event) => event.process !== process);
      const heard = message === null || others.length === 0 ? undefined : pick(others, message);
      const next = {
        process,
        time: timeAfter(last.time, heard?.time),
        vector: vectorAfter(last.vector, names.indexOf(process), heard?.vector),
      };
      const number = (event: Event) =>
        events.filter((one) => one.process === event.process).indexOf(event) + 1;
      const place = `[${process}][${own.length + 1}]`;
      lines.push({
        action: heard === undefined ? 'LocalEvent' : 'Receive',
        args: heard === undefined ? [process] : [process, heard.process, number(heard)],
        state: {
          [`time${place}`]: next.time,
          [`vector${place}`]: { '#map': names.map((name, i) => [name, next.vector[i]]) },
        },
      });
      events.push(next);
    }
    const { verdict, failure } = validate(vectors, readTrace(traceOf(lines, ['past']), vectors));
    expect(verdict, JSON.stringify(failure)).toBe('ok');
  },
);

const move = fc.record({
  process: fc.constantFrom(...names),
  type: fc.constantFrom('Tick', 'Jump', 'Send', 'Receive'),
  n: fc.nat(),
});

/**
 * The time of the process after a Tick or a Jump, or `undefined` if the move is not enabled. Only
 * the third clock is ever set, and the others stay together.
 */
function movedClock(
  now: ReadonlyMap<string, number>,
  { process, type, n }: { process: string; type: 'Tick' | 'Jump'; n: number },
): number | undefined {
  if (process === 'p3') return type === 'Jump' ? n % 10 : undefined;
  const time = now.get(process) ?? 0;
  const timeOfPeer = now.get(process === 'p1' ? 'p2' : 'p1') ?? 0;
  return type === 'Tick' && time < 9 && time < timeOfPeer + 2 ? time + 1 : undefined;
}

test.prop([fc.array(move, { minLength: 1, maxLength: 30 })], { seed: 1, numRuns: 60 })(
  'hybrid clocks are those of HybridClock.tla, also where a clock is wrong',
  (moves) => {
    const now = new Map(names.map((name) => [name, 0]));
    const hybrid = new Map<string, HybridTime>(names.map((name) => [name, firstHybrid]));
    const sent: HybridTime[] = [];
    const lines: Line[] = [];
    for (const { process, type, n } of moves) {
      const time = now.get(process) ?? 0;
      const last = hybrid.get(process) ?? firstHybrid;
      if (type === 'Tick' || type === 'Jump') {
        const moved = movedClock(now, { process, type, n });
        if (moved === undefined) continue;
        now.set(process, moved);
        const shown = { [`now[${process}]`]: now.get(process) };
        lines.push({ action: type, args: [process], state: shown });
        continue;
      }
      if (type === 'Receive' && sent.length === 0) continue;
      const heard = type === 'Receive' ? pick(sent, n) : last;
      const next = hybridAfter(
        last,
        time,
        isTooFar(heard, { now: time, driftMax: 2 }) ? last : heard,
      );
      hybrid.set(process, next);
      if (type === 'Send') sent.push(next);
      const args = type === 'Receive' ? [process, heard] : [process];
      lines.push({ action: type, args, state: { [`hybrid[${process}]`]: next } });
    }
    fc.pre(lines.length > 0);
    const { verdict, failure } = validate(hybrids, readTrace(traceOf(lines, []), hybrids));
    expect(verdict, JSON.stringify(failure)).toBe('ok');
  },
);
