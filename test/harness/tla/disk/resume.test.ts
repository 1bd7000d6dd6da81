import { describe, expect, test } from 'vitest';
import { grammarFiles } from '../../../../harness/files.ts';
import { seededRandom } from '../../../../harness/lib/random.ts';
import { type CheckOptions, checkStepwise } from '../../../../harness/tla/check.ts';
import { Fingerprints } from '../../../../harness/tla/disk/fingerprints.ts';
import { SearchStore } from '../../../../harness/tla/disk/search-store.ts';
import type { Checkpoint, LogName, Storage } from '../../../../harness/tla/disk/storage.ts';
import { completed } from '../../../../harness/tla/explore/stepwise.ts';
import { loadSpecification } from '../../../../harness/tla/specification.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { inMemory } from '../../../../scripts/dev/fuzz/engine.ts';
import { observe } from '../../../../scripts/dev/fuzz/workers.ts';
import { cases } from '../../../effort.ts';

await loadGrammar(grammarFiles);

class Killed extends Error {}

/** Files in memory. `mayDie` is called before each effect, and a write may be torn. */
class Disk implements Storage {
  checkpoint: Checkpoint | undefined;
  mayDie = (): void => undefined;
  private readonly logs = new Map<LogName, number[]>();

  write(name: LogName, position: number, words: Int32Array): void {
    const log = this.logs.get(name) ?? [];
    this.logs.set(name, log);
    for (const [i, word] of words.entries()) {
      if (i === words.length >> 1) this.mayDie();
      log[position + i] = word;
    }
  }

  read(name: LogName, position: number, into: Int32Array): void {
    into.set(this.logs.get(name)?.slice(position, position + into.length) ?? []);
  }

  commit(checkpoint: Checkpoint): void {
    this.mayDie();
    this.checkpoint = JSON.parse(JSON.stringify(checkpoint));
  }

  pathOf(name: LogName): string {
    return name;
  }
}

/** A walk on a 70 by 70 grid, with a third variable that `step` sets. */
function grid(step: string, more = '', config = '', init = 'z = 0') {
  return inMemory({
    module: 'Grid',
    spec: `---- MODULE Grid ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT M
VARIABLES x, y, z
vars == <<x, y, z>>
Near == x + y < 120
${more}
Init == x = 0 /\\ y = 0 /\\ ${init}
Right == x' = (x + 1) % 70 /\\ y' = y /\\ ${step}
Up == x < 69 /\\ y' = (y + 1) % 70 /\\ x' = x /\\ ${step}
Spec == Init /\\ [][Right \\/ Up]_vars /\\ WF_vars(Right)
====`,
    config: `SPECIFICATION Spec CONSTANT M = {m1, m2, m3} ${config}`,
  });
}

const keep = 'UNCHANGED z';
const values = `z' = [a |-> {<<x' % 5, "s">>}, b |-> [m \\in M |-> x' > y'], c |-> -(y' * 65536) * 655361]`;
const strings = `z' = IF x' = y' THEN CHOOSE s \\in {ToString(x'), ToString(70 - y')} : TRUE ELSE ""`;
const symmetric = "\\E m \\in M : z' = IF x = 0 THEN {m} ELSE z";
const noteOnStorage = /on disk/;

/** A search that saves a checkpoint after some of its steps, and is killed after some. */
function savingAndDying(store: SearchStore, random: () => number): Parameters<typeof observe>[3] {
  return (spec, options) => {
    const steps = checkStepwise(spec, { ...options, store });
    try {
      for (let step = steps.next(); ; step = steps.next()) {
        if (step.done === true) return step.value;
        if (!store.hasWorkLeft) continue;
        if (random() < 0.4) store.save();
        if (random() < 0.08) throw new Killed();
      }
    } finally {
      steps.return(undefined as never);
    }
  };
}

describe('a search that is killed at random moments resumes to the result of an unbroken one', () => {
  test.each<[string, ReturnType<typeof grid>, number, CheckOptions?]>([
    ['no violation', grid(keep), 0],
    ['values of every kind', grid(values, '', 'INVARIANT Near'), 12],
    ['strings whose order decides a CHOOSE', grid(strings, '', 'INVARIANT Near', 'z = ""'), 12],
    [
      'SYMMETRY',
      grid(symmetric, 'S == Permutations(M)', 'SYMMETRY S INVARIANT Near', 'z = {}'),
      12,
    ],
    ['a VIEW', grid("z' = z + x", 'V == <<x, y>>', 'VIEW V INVARIANT Near'), 12],
    ['a bound on the level', grid(keep, 'C == TLCGet("level") < 110', 'CONSTRAINT C'), 0],
    ['a temporal property that holds', grid(keep, 'P == []<>(x = 69)', 'PROPERTY P'), 0],
    ['a lasso', grid(keep, 'P == y = 60 ~> y = 61', 'PROPERTY P'), 13],
    [
      'every violation',
      grid(values, 'I == x # 9 \\/ y % 20 # 0', 'INVARIANT I'),
      12,
      { keepGoing: true },
    ],
    ['coverage', grid(keep), 0, { coverage: true }],
    ['_POSSIBLE', grid(keep, 'Early == x = 1 /\\ y = 1', '_POSSIBLE Early'), 0],
  ])('%s', (title, files, exitCode, options = {}) => {
    const expected = observe(files, options).result;
    expect(expected.exitCode).toBe(exitCode);
    const resumedAt = new Set<number>();
    for (let seed = 0; seed < cases(10, 2); seed++) {
      const random = seededRandom(seed * 1000 + title.length);
      const disk = new Disk();
      disk.mayDie = () => {
        if (random() < 0.04) throw new Killed();
      };
      for (let isDone = false; !isDone; ) {
        const recovered = disk.checkpoint;
        // With odd seeds the states move to disk, at the start or after some of them.
        const threshold = seed % 2 === 0 ? Number.POSITIVE_INFINITY : random() * 8;
        let looks = 0;
        const memory = { used: () => (looks++ < threshold ? 0 : 2 ** 21), isFull: () => undefined };
        const store = new SearchStore(disk, { bytesMax: 2 ** 21, memory, recovered });
        const run = savingAndDying(store, random);
        try {
          const { result } = observe(files, options, random() < 0.3 ? 200 : undefined, run);
          const remarks = (result.remarks as string[]).filter((each) => !noteOnStorage.test(each));
          expect({ ...result, remarks }).toEqual(expected);
          isDone = true;
        } catch (error) {
          if (!(error instanceof Killed)) throw error;
        }
        resumedAt.add(recovered?.position.expanded ?? 0);
      }
    }
    expect(Math.max(...resumedAt)).toBeGreaterThan(0);
  });
});

test.each([undefined, 300])(
  'states move to disk during a search, with batches of %s',
  (batchSize) => {
    const step = "\\E i \\in 1..2 : z' = <<(z[1] * 3 + i) % 11, {x}>>";
    const files = grid(step, '', 'INVARIANT Near', 'z = <<0>>');
    let looks = 0;
    const memory = { used: () => (looks++ < 20 ? 0 : 2 ** 21), isFull: () => undefined };
    const store = new SearchStore(new Disk(), { bytesMax: 2 ** 21, memory });
    const { result, outcome } = observe(files, { store }, batchSize);
    expect(outcome.remarks?.join()).toMatch(
      /probability that a collision hid a state is \d\.\de-1\d$/,
    );
    expect({ ...result, remarks: [] }).toEqual(observe(files, {}).result);
    // The share depends on how fast the workers are. It only has to show that they took part.
    expect(outcome.parallel?.delegated ?? 1).toBeGreaterThan(0.2);
  },
);

test.each([
  [/random values/, grid("z' = RandomElement(1..2)")],
  [/TLCSet/, grid(`TLCSet(1, x) /\\ ${keep}`)],
  [/VIEW calls TLCGet/, grid(keep, 'V == <<x, y, TLCGet("level")>>', 'VIEW V')],
  [/combined with TLCGet/, grid(keep, 'P == <>(TLCGet("level") = 3)', 'PROPERTY P')],
])('there is no checkpoint if the states do not determine the search: %s', (reason, files) => {
  const disk = new Disk();
  const store = new SearchStore(disk, { bytesMax: 2 ** 30 });
  completed(checkStepwise(loadSpecification(files), { store, statesMax: 50 }));
  store.save();
  expect([disk.checkpoint, store.obstacle]).toEqual([undefined, expect.stringMatching(reason)]);
});

test('fingerprints tell a million similar states apart, and find each again', () => {
  const fingerprints = new Fingerprints(4, 'alone');
  const key = new Int32Array(4);
  const added = [0, 1].map(() => {
    let count = 0;
    for (let n = 0; n < 1 << 20; n++) {
      for (let i = 0; i < 4; i++) key[i] = (((n >> (5 * i)) & 31) << 1) | 1;
      if (fingerprints.add(key)) count++;
    }
    return count;
  });
  expect(added).toEqual([1 << 20, 0]);
});
