/**
 * The engine against the official TLC: expressions are compared by value or by failing, modules by
 * verdict, counts, depth and trace. Modules also run with several workers. A case on which they
 * differ is shrunk and printed. Not part of the test suite: it needs a JDK and the jar.
 *
 *   npm run fuzz:tla -- --expressions 20000 --modules 1000 --seed 7 --jar tla2tools.jar
 *
 * Exit code 0 when all agree, 1 when they do not, 2 when there is no JDK or no jar.
 */
import fc from 'fast-check';
import { grammarFiles } from '../../../harness/files.ts';
import { loadGrammar } from '../../../harness/tla/syntax/grammar.ts';
import { natural } from '../../command/option-values.ts';
import { scriptCommand } from '../../command/script-command.ts';
import { type Tape, tapes } from './choices.ts';
import { notComputed } from './compare.ts';
import { type Run, runWithWorkers } from './engine.ts';
import { expressionOf } from './expressions.ts';
import { judge, verdictOn } from './judge.ts';
import { moduleOf } from './modules.ts';
import { difference, isEvaluation, kindOfExit, readTlc } from './runs.ts';
import { symmetricModuleOf } from './symmetric-modules.ts';
import { type Files, findJar, hasJdk, NoAnswer, Tlc } from './tlc.ts';

const options = scriptCommand('fuzz:tla', 'random expressions and modules: the engine against TLC')
  .option('--expressions <n>', 'how many', natural, 4_000)
  .option('--modules <n>', 'how many', natural, 400)
  .option('--symmetric <n>', 'how many modules with SYMMETRY, a VIEW and messages', natural, 20)
  .option('--seed <n>', 'the random seed', natural, 1)
  .option('--jar <file>', 'tla2tools.jar')
  .parse()
  .opts<{
    readonly expressions: number;
    readonly modules: number;
    readonly symmetric: number;
    readonly seed: number;
    readonly jar?: string;
  }>();

/**
 * The number of compared cases by TLC's result, and how often each documented difference occurred.
 */
class Tally {
  readonly counts = new Map<string, number>();
  private readonly findings: string[] = [];

  add(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }

  find(text: string): void {
    this.findings.push(text);
    console.log(text);
  }

  get failed(): boolean {
    return this.findings.length > 0;
  }

  toString(): string {
    return [...this.counts].map(([what, count]) => `${what} ${count}`).join(', ');
  }
}

/** How many disagreements are shrunk; the others are only counted. */
const shrunkMax = 5;

/** The smallest failing tape so far. fast-check may be interrupted during an attempt. */
async function shrink(tape: Tape, fails: (tape: Tape) => Promise<boolean>): Promise<Tape> {
  let least = tape;
  const property = fc.asyncProperty(tapes(400), async (candidate) => {
    const failed = await fails(candidate);
    if (failed) least = candidate;
    return !failed;
  });
  await fc.check(property, {
    examples: [[[...tape]]],
    numRuns: 1,
    interruptAfterTimeLimit: 60_000,
  });
  return least;
}

/** Sizes vary from batch to batch: many small expressions, some large ones, some badly typed. */
const shapes = [
  { length: 40, illTyped: 0 },
  { length: 60, illTyped: 40 },
  { length: 100, illTyped: 0 },
  { length: 60, illTyped: 12 },
  { length: 200, illTyped: 60 },
] as const;

async function fuzzExpressions(tlc: Tlc, count: number, seed: number): Promise<Tally> {
  const tally = new Tally();
  const batchSize = 500;
  for (let start = 0, batch = 0; start < count; start += batchSize, batch++) {
    const { length, illTyped } = shapes[batch % shapes.length] as (typeof shapes)[number];
    const expression = (tape: Tape, forced = false): string =>
      expressionOf(tape, { illTyped, forced });
    const drawn = fc.sample(tapes(length), {
      seed: seed + batch,
      numRuns: Math.min(batchSize, count - start),
    });
    const judged = await judge(
      tlc,
      drawn.map((tape) => expression(tape)),
    );
    for (const [i, one] of judged.entries()) {
      const { expression: text, tlc: theirs, engine: ours } = one;
      const tape = drawn[i] as Tape;
      tally.add('value' in theirs ? 'values' : 'errors');
      const verdict = await verdictOn(tlc, one, () => expression(tape, true));
      if (verdict.kind === 'known') tally.add(`known difference "${verdict.name}"`);
      if (verdict.kind !== 'different') continue;
      tally.add('disagreements');
      if ((tally.counts.get('disagreements') as number) > shrunkMax) continue;
      const differs = async (candidate: Tape): Promise<boolean> => {
        const [other] = await judge(tlc, [expression(candidate)]);
        if (other === undefined) return false;
        const again = await verdictOn(tlc, other, () => expression(candidate, true));
        return again.kind === 'different';
      };
      const least = expression(await shrink(tape, differs));
      tally.find(
        `they differ on ${least}\n  drawn as ${text}\n  TLC    ${JSON.stringify(theirs)}\n  engine ${JSON.stringify(ours)}`,
      );
    }
    progress(`expressions ${Math.min(start + batchSize, count)}/${count}: ${tally}`);
  }
  return tally;
}

/** TLC's result for the module; undefined if TLC does not finish. */
async function askTlc(tlc: Tlc, files: Files): Promise<Run | string | undefined> {
  const answer = await tlc.check(files).catch((error: unknown) => {
    if (error instanceof NoAnswer) return undefined;
    throw error;
  });
  return typeof answer === 'object' ? readTlc(answer.exit, answer.output) : answer;
}

/** Makes the module that a tape describes. With `forced`, TLC evaluates its lazy values. */
type ModuleGenerator = (tape: Tape, forced?: boolean) => Files;

async function runBoth(
  tlc: Tlc,
  generate: ModuleGenerator,
  tape: Tape,
): Promise<{ kind: string; known?: string; different?: string }> {
  const files = generate(tape);
  const theirs = await askTlc(tlc, files);
  // Sometimes there are too many states, because an ill-typed value grows with each step.
  if (theirs === undefined) return { kind: 'no answer in time' };
  const kind = typeof theirs === 'string' ? 'refused' : kindOfExit(theirs.exit);
  const ours = runWithWorkers(files);
  const found = difference(theirs, ours);
  if (ours.exit < 0) return { kind, different: ours.text };
  if (found === undefined) return { kind };
  const forced = generate(tape, true);
  const known = found.known ?? ((await agreesOn(tlc, forced, ours)) ? notComputed : undefined);
  if (known !== undefined) return { kind, known };
  const words = typeof theirs === 'string' ? theirs : theirs.text;
  return { kind, different: `${found.what}; TLC says ${words.slice(0, 400)}` };
}

async function agreesOn(tlc: Tlc, files: Files, ours: Run): Promise<boolean> {
  const theirs = await askTlc(tlc, files);
  if (typeof theirs !== 'object') return false;
  const bothFail = isEvaluation(theirs.exit) && isEvaluation(ours.exit);
  return bothFail || difference(theirs, ours) === undefined;
}

async function fuzzModules(
  tlc: Tlc,
  generate: ModuleGenerator,
  count: number,
  seed: number,
): Promise<Tally> {
  const tally = new Tally();
  const drawn = fc.sample(tapes(150), { seed, numRuns: count });
  for (const [i, tape] of drawn.entries()) {
    const { kind, known, different } = await runBoth(tlc, generate, tape);
    tally.add(kind);
    if (known !== undefined) tally.add(`known difference "${known}"`);
    if (different !== undefined) {
      tally.add('disagreements');
      if ((tally.counts.get('disagreements') as number) <= shrunkMax) {
        const least = await shrink(
          tape,
          async (candidate) => (await runBoth(tlc, generate, candidate)).different !== undefined,
        );
        const { spec, config } = generate(least);
        tally.find(
          `they differ (${different}) on\n${spec.slice(spec.indexOf('VARIABLES'))}${config}`,
        );
      }
    }
    if (i % 50 === 49) progress(`modules ${i + 1}/${count}: ${tally}`);
  }
  return tally;
}

function progress(text: string): void {
  console.error(text);
}

async function main(): Promise<number> {
  const jar = findJar(options.jar);
  if (jar === undefined || !hasJdk()) {
    const missing =
      jar === undefined
        ? 'tla2tools.jar (--jar, TLA2TOOLS_JAR or ~/.cache/lockstep)'
        : 'a JDK (javac on the PATH)';
    console.error(`fuzz:tla compares with the official TLC and needs ${missing}`);
    return 2;
  }
  await loadGrammar(grammarFiles);
  const tlc = new Tlc(jar, 20);
  const { seed } = options;
  try {
    const expressions = await fuzzExpressions(tlc, options.expressions, seed);
    console.log(`expressions, seed ${seed}: ${expressions}`);
    const modules = await fuzzModules(tlc, moduleOf, options.modules, seed);
    console.log(`modules, seed ${seed}: ${modules}`);
    const symmetric = await fuzzModules(tlc, symmetricModuleOf, options.symmetric, seed);
    console.log(`symmetric modules, seed ${seed}: ${symmetric}`);
    const failed = expressions.failed || modules.failed || symmetric.failed;
    console.log(failed ? '[violation] the engine and TLC do not agree' : '[ok]');
    return failed ? 1 : 0;
  } finally {
    tlc.stop();
  }
}

process.exit(await main());
