/**
 * The table of checks: for each part of a verification, its claim, its findings, its view on the
 * page, and the command that repeats it.
 */

import type { Markup } from '../../lib/markup.ts';
import type { Codes, ReasonCode } from '../../reasons.ts';
import { outdatedPatches, survives } from '../mutants/outdated.ts';
import {
  describeFinding,
  isAsExpected,
  unexpectedResults,
  verdictOfChecks,
} from '../result/expectation.ts';
import type { AutomaticResult, MutantResult } from '../result/mutants-result.ts';
import type { CheckResult, Failure, Verdict } from '../result/result.ts';
import type { Place } from '../result/scene.ts';
import type { SoakFailure, SoakResult } from '../result/soak-result.ts';
import type { CheckingPart, PartResult } from '../result/verify-result.ts';
import {
  checkPart,
  drivePart,
  fuzzPart,
  mutantsPart,
  refinePart,
  replayPart,
  soakPart,
} from './page-parts.ts';

export interface Problem {
  /** `ok` for a warning, which does not change the verdict. */
  readonly verdict: Verdict;
  /** Default: the verdict. */
  readonly kind?: string;
  readonly summary: string;
  /** Why the verdict is `unknown` or `vacuous`. */
  readonly reasonCode?: ReasonCode | undefined;
  /** The whole text, if there is more than the summary. */
  readonly report?: string;
  /** A location, or a text to look for in the model. */
  readonly at?: Place | string | undefined;
  readonly flow?: CheckResult['flow'];
  readonly failure?: Failure | SoakFailure;
}

/** What passes or fails by itself: a configuration, a mutant, or a whole search. */
export interface Case {
  /** Default: the name of the part. */
  readonly name?: string;
  readonly seconds: number;
  /** Why the case did not run. */
  readonly skipped?: string | undefined;
  readonly problems: readonly Problem[];
}

/** The flags of a command, by name. Those that are undefined or false are left out. */
export type Flags = Readonly<Record<string, string | number | boolean | undefined>>;

interface Entry<Result> {
  readonly claim: string;
  /** The reasons for its `unknown` and `vacuous`, unless the result has a more specific one. */
  readonly codes: Codes;
  readonly view: (result: Result, isOpen: boolean) => Markup;
  readonly cases: (result: Result) => readonly Case[];
  /** The failure whose events repeat the result in `replay`, if there is one. */
  readonly replayed?: (result: Result) => Failure | undefined;
  /**
   * Otherwise, the flags of the part's own command. `asked` has those that the result does not
   * record.
   */
  readonly flags: (result: Result, asked: Flags) => Flags;
}

const ofRuns: Codes = { unknown: 'undecided-history', vacuous: 'too-little-evidence' };
const ofWorlds: Codes = { unknown: 'search-limit', vacuous: 'too-little-evidence' };

/**
 * In the order in which findings are reported. A soak that fails can make mutants survive, so it
 * goes before them.
 */
export const partTable: { readonly [P in CheckingPart]: Entry<PartResult<P>> } = {
  check: {
    claim: 'The specification has the properties of its configuration, with the recorded counts.',
    codes: { unknown: 'no-result', vacuous: 'holds-vacuously' },
    view: checkPart,
    cases: (all) =>
      all.length === 0 ? [empty('check has nothing to run')] : all.map(caseOfConfig),
    flags: (all) => ({ config: unexpectedResults(all)[0]?.config }),
  },
  replay: {
    claim: 'Every step of a random history of the code is allowed by the specification.',
    codes: ofRuns,
    view: replayPart,
    cases: (result) => [ofSearch(result, 'evidence:')],
    replayed: repeatable,
    flags({ failure, seed, rounds, histories, depth }, asked) {
      if (failure?.kind === 'scenario')
        return { seed, twice: asked.twice, histories: asked.histories };
      const isOneRound = failure === undefined && rounds === undefined;
      const many = isOneRound ? histories - (depth?.varied ?? 0) : asked.histories;
      return { seed, twice: failure !== undefined, histories: many };
    },
  },
  refine: {
    claim: 'Code and specification allow the same steps, at small bounds.',
    codes: ofWorlds,
    view: refinePart,
    cases: (result) => [
      ofSearch(result, 'refine:', [
        ...(result.verdict === 'unknown' ? [unfinished] : []),
        ...result.missing.map(({ action, args }) => `no step of the code covers ${action}${args}`),
      ]),
    ],
    flags: () => ({}),
  },
  drive: {
    claim: 'The code can follow the behaviours of the specification.',
    codes: ofWorlds,
    view: drivePart,
    cases(result) {
      const untaken = result.cover?.untaken.map((one) => `${one.action}${one.args}: ${one.why}`);
      return [ofSearch(result, 'refine:', untaken)];
    },
    flags: ({ walks: { seed, walks }, cover }) => ({ seed, walks, 'no-cover': !cover }),
  },
  fuzz: {
    claim: 'A guided search finds no run that violates a requirement.',
    codes: ofRuns,
    view: fuzzPart,
    cases: (result) => [ofSearch(result, 'evidence:')],
    replayed: repeatable,
    flags: ({ seed, events }, asked) => ({ seed, events, jobs: 1, ...asked }),
  },
  soak: {
    claim: 'Long runs under load and lasting faults meet the bounds of the model.',
    codes: { unknown: 'soak-unfinished', vacuous: 'too-little-evidence' },
    view: soakPart,
    cases(result) {
      const { seconds, problems } = ofSearch(result, 'defineSoak(');
      const failed = gravestFirst(result).map((failure): Problem => {
        const { name, summary, report } = failure;
        return { verdict: 'violation', kind: name, summary, report, at: name, failure };
      });
      return [{ seconds, problems: [...failed, ...problems] }];
    },
    flags(result) {
      const { seed, runs, scale } = result;
      const run = gravestFirst(result)[0]?.run ?? result.run;
      if (result.growth) return { seed, run, growth: true };
      return { seed, run, runs: run === undefined && runs, scale: scale !== 1 && scale };
    },
  },
  mutants: {
    claim: 'Every mutant is killed.',
    codes: { unknown: 'broken-mutant', vacuous: 'weak-checks' },
    view: mutantsPart,
    cases({ skipped, total, mutants, automatic }) {
      if (skipped) return [{ seconds: 0, skipped: 'another part found a violation', problems: [] }];
      const named = total === 0 ? [empty(noMutants)] : mutants.map(ofMutant);
      return automatic === undefined ? named : [...named, ofAutomatic(automatic)];
    },
    replayed: ({ automatic }) => automatic?.failure,
    flags({ automatic, killed, total }, { seed }) {
      if (killed < total || automatic === undefined || automatic.verdict === 'ok') return { seed };
      const one = automatic.mutants.find((m) => m.side === 'code' && m.status === 'survived');
      return { automatic: true, seed: automatic.seed, only: one?.key };
    },
  },
};

const unfinished = 'refine stopped before it had explored every world';
export const noMutants =
  'the model has no mutants, so nothing shows that its checks can find a bug';

/** A part that has checked nothing does not pass. */
function empty(summary: string): Case {
  return { seconds: 0, problems: [{ verdict: 'vacuous', summary }] };
}

interface Searched {
  readonly verdict: Verdict;
  readonly seconds: number;
  readonly failure?: Failure;
  readonly shortfalls?: readonly string[];
}

/** `reasons` explain a verdict other than `ok` where no failure does. */
function ofSearch(result: Searched, at: string, reasons: readonly string[] = []): Case {
  const { verdict, seconds, failure, shortfalls = [] } = result;
  const texts = failure || verdict === 'ok' ? shortfalls : [...reasons, ...shortfalls];
  const own = verdict === 'violation' && shortfalls.length > 0 ? 'vacuous' : verdict;
  const problems = texts.map((summary): Problem => ({ verdict: own, summary, at }));
  if (failure === undefined) return { seconds, problems };
  const { kind, summary, story: report } = failure;
  return { seconds, problems: [{ verdict, kind, summary, report, failure }, ...problems] };
}

/**
 * The events of a scenario lack its expected result, and those of the other two kinds need not fail
 * again.
 */
function repeatable({ failure }: Searched): Failure | undefined {
  const kinds = ['scenario', 'nondeterminism', 'inconsistent check'];
  return kinds.includes(failure?.kind ?? '') || failure?.unstorable ? undefined : failure;
}

/** A violated property comes before an exceeded bound, which is often only its symptom. */
function gravestFirst({ failures, bounds }: SoakResult): readonly SoakFailure[] {
  const isBound = ({ name }: SoakFailure): number =>
    Number(bounds.some((bound) => bound.name === name));
  return failures.toSorted((a, b) => isBound(a) - isBound(b));
}

export function caseOfConfig(result: CheckResult): Case {
  const { config, seconds, differences, at = `'${config}'`, flow } = result;
  const summary = `${config}: ${differences?.join('; ') ?? describeFinding(result)}`;
  const report = [summary, result.error ?? [], result.story ?? []].flat().join('\n');
  const problem = { verdict: verdictOfChecks([result]), summary, report, at, flow };
  const remarks = (result.changedCounts ?? []).map((text) =>
    warning(`${config}: ${text}`, `'${config}'`),
  );
  return { name: `check ${config}`, seconds, problems: isAsExpected(result) ? remarks : [problem] };
}

function ofMutant(mutant: MutantResult): Case {
  const { name, source, code } = mutant;
  const at = `'${name}'`;
  const summary = `survived: ${name}`;
  const about = { name: `mutant ${name}`, seconds: code?.seconds ?? 0 };
  const outdated = outdatedPatches([mutant]).map((text) => warning(text, at));
  if (!survives(mutant)) return { ...about, skipped: code?.error, problems: outdated };
  const report = `${summary} (${survivingSides(mutant)})\n${source}`;
  const problem: Problem = { verdict: 'vacuous', kind: 'survives', summary, report, at };
  return { ...about, problems: [problem, ...outdated] };
}

export function survivingSides({ code, spec }: MutantResult): string {
  const unreached =
    'code: the patched code never ran, so move the patch, or add a workload that runs it';
  return [code && { ...code, config: code.unreached ? unreached : 'code' }, spec]
    .flatMap((side) => (side?.killed === false ? [side] : []))
    .map(({ config, error }) => (error === undefined ? config : `${config}: ${error}`))
    .join(', ');
}

function ofAutomatic(result: AutomaticResult): Case {
  const { seconds, problems } = ofSearch(result, 'mutants');
  const verdict = result.failure === undefined ? result.verdict : 'ok';
  const undetected = result.mutants.flatMap(({ key, status, at, reason }) => {
    if (status !== 'survived' && (status !== 'stillborn' || verdict === 'ok')) return [];
    const summary = `${status === 'survived' ? status : 'does not compile'}: ${key}`;
    return [{ verdict, summary, at, ...(reason && { report: `${summary}: ${reason}` }) }];
  });
  const misjudged = result.misjudged.map((text) => warning(text, 'equivalents'));
  return {
    name: 'automatic mutants',
    seconds,
    problems: [...problems, ...undetected, ...misjudged],
  };
}

function warning(summary: string, at: string): Problem {
  return { verdict: 'ok', summary, at };
}
