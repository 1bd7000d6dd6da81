/**
 * The results of verification, as plain JSON data. The parts produce them, `--json` prints them,
 * and all reports are built from them alone. Optional fields are absent, never null. Times are in
 * seconds.
 */

import type { Event } from '../../simulation/event.ts';
import type { Fault } from '../../simulation/fault.ts';
import type { Expectation, Scope } from '../model/model.ts';
import type { Provenance } from '../model/revision.ts';
import type { Variation } from '../model/settings.ts';
import type { Accounted } from './accounts.ts';
import type { BlameSummary } from './blame.ts';
import type { Depth, TimedFigures } from './depth.ts';
import type { MessageChart } from './message-chart.ts';
import type { Outlined } from './outline.ts';
import type { Place, Scene } from './scene.ts';

/**
 * The result of a check.
 *
 * - `ok`: everything was checked and holds.
 * - `violation`: a property is false, or the specification has an evaluation error.
 * - `unknown`: a budget ran out, or nothing could be checked (a parse error, for example).
 * - `vacuous`: nothing failed, but the run is not evidence: too few operations or effective faults,
 *   or a surviving mutant.
 */
export type Verdict = 'ok' | 'violation' | 'unknown' | 'vacuous';

/** The worst comes first. */
export const verdicts: readonly Verdict[] = ['violation', 'unknown', 'vacuous', 'ok'];

/** The worst verdict. An empty list is `vacuous`. */
export function worst(all: readonly Verdict[]): Verdict {
  return verdicts.find((verdict) => all.includes(verdict)) ?? 'vacuous';
}

/** The progress of a part. It may be reported at any rate; the receiver throttles the display. */
export interface Progress {
  /** How many of `unit` are done. */
  readonly done: number;
  /** How many there will be, where that is known. */
  readonly total?: number;
  /** In the plural: `states`, `histories`, `worlds`, `mutants`. */
  readonly unit: string;
  /** Further detail: `depth 12, 431 on the queue`. */
  readonly detail?: string;
}
export type OnProgress = (progress: Progress) => void;

/**
 * The expectation for a mutant of a specification: a violation, with a counterexample of any
 * length.
 */
export interface ExpectedViolation {
  readonly violation: string;
  readonly states?: undefined;
}

/** The expectation of a comment `EXPECT ok with 672 states`. */
export interface ExpectedStates {
  readonly verdict: 'ok';
  readonly distinct: number;
  readonly onlyDistinct: true;
}

/** The result of model-checking one configuration, with our engine or with TLC. */
export interface CheckResult {
  /** The file name: `MCTwoPhaseCommit.cfg`. */
  readonly config: string;
  /** The root module: `MCTwoPhaseCommit`. */
  readonly module: string;
  /**
   * The verdict of the search, regardless of the expectation. An expected violation is still
   * `violation`.
   */
  readonly verdict: Verdict;
  /**
   * TLC's: 0, 10 assumption, 11 deadlock, 12 safety, 13 liveness, 14 assert, 75-77 evaluation, 150
   * parse, 151 config.
   */
  readonly exitCode: number;
  /**
   * Distinct states found, states generated, and TLC's depth (states on the longest shortest path).
   */
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  readonly seconds: number;
  /** The names of the invariants and properties that were checked. */
  readonly properties: readonly string[];
  /** The invariant or property that is false; `Deadlock` for a deadlock. */
  readonly violated?: string;
  /** How many states the counterexample has. */
  readonly traceLength?: number;
  /** The error that prevented a verdict, with its location. */
  readonly error?: string;
  /** Set if that is a limit of the options, so that more time or memory would give a verdict. */
  readonly overBudget?: true;
  /** The counterexample and its explanation, as text. */
  readonly story?: string;
  /** The counterexample for the HTML report. `verify` sets it unless the model expects one. */
  readonly chart?: MessageChart;
  /**
   * The location of the false formula, and the action that led to each state of the counterexample.
   */
  readonly at?: Place;
  readonly flow?: readonly { readonly text: string; readonly at?: Place }[];
  /** The model's expectation. Absent if a file was checked on its own. */
  readonly expected?: Expectation | ExpectedViolation | ExpectedStates;
  /**
   * Each difference from `expected`, such as `distinct 672, expected 673`. Empty if there is none.
   */
  readonly differences?: readonly string[];
  /** In a bundled protocol, the differences that are only in the counts. They do not fail. */
  readonly changedCounts?: readonly string[];
  /** In a bundled protocol: the search was stopped at a few times its recorded size. */
  readonly outgrown?: true;
  /** The model does not ask for this search, which ended without a verdict. It does not fail. */
  readonly unfinished?: true;
}

/** A failure of replay, refine or drive, with its report and the events that reproduce it. */
export interface Failure extends Variation, Provenance, Outlined {
  readonly kind: /** The code took a step that is not the spec action (or stutter) that the mapping names. */
    | 'step'
    /** The first abstract state is not an initial state of the specification. */
    | 'initial'
    /** An invariant of the configuration is false in a state of the code. */
    | 'invariant'
    /**
     * A property of the code is false: a node invariant, a timed property, or a check that needs no
     * model.
     */
    | 'property'
    /** The client history is not linearizable, or violates the model's condition. */
    | 'consistency'
    | 'condition'
    /** The expected result did not hold after the faults stopped, or in a scenario. */
    | 'settled'
    | 'scenario'
    /** An uncovered edge: the specification allows a step that the code does not take. */
    | 'uncovered'
    /** The code, the mapping or the specification threw. */
    | 'exception'
    /** The same events led to a different world the second time. */
    | 'nondeterminism'
    /**
     * The same events gave the same worlds, and a check of the model failed only once. The verdict
     * is `unknown`.
     */
    | 'inconsistent check';
  /** One sentence, with the names of the action and of the property. */
  readonly summary: string;
  /**
   * The full report on many lines: what went wrong, the events, the side at fault, and then the
   * details.
   */
  readonly story: string;
  /** The report with long values in full. Absent if `story` truncates nothing. */
  readonly whole?: string;
  /** The minimal event list that reproduces the failure. */
  readonly events: readonly Event[];
  /** The name of the action, invariant, object or condition concerned. */
  readonly name?: string;
  /**
   * Set if the action allows the step, but a bound or guard of the next-state relation excludes it.
   */
  readonly beyondBound?: true;
  /** Set if a call of the code or the model did not return, and was stopped. */
  readonly stopped?: true;
  /** The module of the further mapping that found the failure, if it was not the main mapping. */
  readonly module?: string;
  /** The location of the false conjunct, or else of the action. */
  readonly at?: Place;
  /** The run as data for diagrams, such as `mermaid`. */
  readonly scene?: Scene;
  /** The client history as a self-contained HTML page. */
  readonly page?: string;
  /** The side that is likely at fault, and why. This is a heuristic; see decide-blame.ts. */
  readonly guilty?: BlameSummary;
  /**
   * The seed of the random search; absent for an exhaustive one. Use `events`, not the seed, to
   * reproduce the failure.
   */
  readonly seed?: number;
}

/** The counts for one kind of fault, over all histories of a replay. */
export interface FaultCount {
  /** How often it was injected. */
  readonly injected: number;
  /**
   * The number of histories in which it was effective: it changed something that a client or the
   * specification can see.
   */
  readonly effective: number;
}

/**
 * Which branches of the code were taken: functions, arms of if and ?:, cases, right sides of &&, ||
 * and ??.
 */
export interface BranchCoverage {
  readonly histories: number;
  readonly branches: number;
  readonly taken: number;
  readonly files: readonly {
    readonly file: string;
    readonly branches: number;
    readonly taken: number;
  }[];
  readonly missed: readonly { readonly at: Place; readonly text: string }[];
}

/** Coverage of the actions and guards of the specification, in the states of one configuration. */
export interface GuardCoverage {
  readonly config: string;
  readonly actions: number;
  readonly taken: number;
  readonly guards: number;
  /** The guards that were true at least once and false at least once, and so restrict the steps. */
  readonly decisive: number;
  readonly never: readonly { readonly at: Place; readonly text: string }[];
}

/**
 * The result of replay: random histories of the code, checked against the specification and for
 * consistency.
 */
export interface ReplayResult extends Accounted {
  /**
   * The rounds of histories, if the first gave too little evidence. The figures are those of all
   * rounds.
   */
  readonly rounds?: number;
  readonly verdict: Verdict;
  readonly seconds: number;
  readonly seed: number;
  /** False if the model has no specification, and otherwise absent. */
  readonly specification?: boolean;
  /** For a mapping by name: where each variable of the specification comes from. */
  readonly variables?: Readonly<Record<string, string>>;
  /** For a mapping by name: the kinds of event that each action has explained. */
  readonly eventKinds?: Readonly<Record<string, readonly string[]>>;
  /** The limits of each history, for a model without a specification, where they have defaults. */
  readonly limits?: { readonly eventsMax: number; readonly crashesMax: number };
  readonly histories: number;
  readonly events: number;
  /** By type: `{ deliver: 40211, crash: 1930 }`. */
  readonly eventsByType: Readonly<Record<string, number>>;
  /**
   * For each type of call or input, such as `input give up`: how often it was accepted, refused,
   * and returned `ok`.
   */
  readonly offers: Readonly<
    Record<string, { readonly taken: number; readonly refused: number; readonly ok: number }>
  >;
  readonly faults: Readonly<Partial<Record<Fault, FaultCount>>>;
  /**
   * The histories on a clock, and how often each timed property was decided in them. Absent without
   * a clock.
   */
  readonly timed?: TimedFigures;
  /**
   * The number of client operations checked; 0 if the model has neither an object nor a condition.
   */
  readonly operations: number;
  /** How many of them ended `ok`, `fail` and `info`. */
  readonly outcomes: { readonly ok: number; readonly fail: number; readonly info: number };
  /** How often the code took each spec action, by name. Uncovered actions have 0. */
  readonly actions: Readonly<Record<string, number>>;
  /** Present only if coverage was requested. */
  readonly coverage?: { readonly code: BranchCoverage; readonly spec: GuardCoverage };
  /** The number of distinct edges of the spec's state graph that the code took. */
  readonly edges: number;
  /** The counts of node properties, further mappings, settings and generic checks. */
  readonly depth?: Depth;
  /**
   * The reasons for a `vacuous` verdict:
   * `crash was effective in 12 histories, at least 50 required`.
   */
  readonly shortfalls: readonly string[];
  /** A passing history with many kinds of effective faults, short enough for a diagram. */
  readonly sample?: Scene;
  readonly failure?: Failure;
}

/** An edge of the specification's state graph that no step of the code covers. */
export interface MissingEdge {
  readonly action: string;
  readonly args: string;
  /** The source state, printed. */
  readonly state: string;
  /** The shortest list of events after which the code is in that state. */
  readonly events?: readonly Event[];
  /**
   * What the code does instead: no event maps to the action, or the event leads to a different
   * state.
   */
  readonly instead?: string;
}

/**
 * The result of refine: the exhaustive comparison of code and specification at small bounds, in
 * both directions.
 */
export interface RefineResult extends Accounted, OptionalEdges {
  readonly verdict: Verdict;
  readonly seconds: number;
  /** The configuration of the first scope. */
  readonly config: string;
  /** The size of the scope. Absent if the model has several. */
  readonly scope?: Pick<Scope, 'faults' | 'crashesMax'> & { readonly nodes: readonly string[] };
  /** The result of each scope, if the model has several. The other counts are then their sums. */
  readonly scopes?: readonly RefineResult[];
  /** The number of worlds visited, and of distinct spec states that they map to. */
  readonly worlds: number;
  readonly specStates: number;
  /** The number of steps of the code, and of those that the specification allows. */
  readonly steps: number;
  readonly explained: number;
  /**
   * The number of spec edges out of the visited states: in total, covered (`realised`), and waived
   * or optional (`excused`).
   */
  readonly edges: number;
  readonly realised: number;
  readonly excused: number;
  /** The edges that are neither covered nor waived; at most a few for each action. */
  readonly missing: readonly MissingEdge[];
  /** Warnings that do not change the verdict, such as `@spec` tags that name no definition. */
  readonly remarks?: readonly string[];
  readonly failure?: Failure;
}

/** The uncovered edges that `requiredSteps` does not require. Each scope has its own. */
export interface OptionalEdges {
  /** Their number, by action. */
  readonly optional?: Readonly<Record<string, number>>;
  /** Those that were not checked for a stall: the fairness is missing, or cannot be evaluated. */
  readonly stallUnchecked?: number;
}

/** An edge that drive requested and the code could not take. */
export interface UntakenEdge extends MissingEdge {
  readonly why: 'no event maps to it' | 'not enabled' | 'led elsewhere';
  /** What the code does instead, with the event and where it led. */
  readonly instead: string;
}

/**
 * The result of drive: behaviours chosen in the specification's state graph, and performed by the
 * code.
 */
export interface DriveResult extends Accounted {
  readonly verdict: Verdict;
  readonly seconds: number;
  /**
   * Edge coverage of the whole graph at the bounds of refine. Absent if only walks were requested.
   */
  readonly cover?: CoverResult;
  /** Random walks at the bounds of replay, whose graph is too large to cover. */
  readonly walks: WalksResult;
  readonly failure?: Failure;
}

export interface CoverResult extends OptionalEdges {
  /** States and edges of the specification's graph. */
  readonly states: number;
  readonly edges: number;
  readonly taken: number;
  /**
   * Untaken edges: those that are waived or optional, and those out of states that the code never
   * reached.
   */
  readonly excused: number;
  readonly unreached: number;
  /** The number of worlds explored, and of events tried in them. */
  readonly worlds: number;
  readonly steps: number;
  /** The edges that were neither taken nor waived; at most a few for each action. */
  readonly untaken: readonly UntakenEdge[];
}

export interface WalksResult {
  readonly seed: number;
  readonly walks: number;
  /** The number of edges requested, of those taken, and of distinct ones taken. */
  readonly asked: number;
  readonly taken: number;
  readonly edges: number;
  /** The number of client operations checked. */
  readonly operations: number;
  /** How often each action was requested and taken. */
  readonly actions: Readonly<Record<string, { readonly asked: number; readonly taken: number }>>;
  /** One edge of each action that was requested and never taken. */
  readonly never: readonly UntakenEdge[];
}

/** A check that contradicts itself proves nothing about the code. */
export function verdictOfFailure({ kind }: Failure): Verdict {
  return kind === 'inconsistent check' ? 'unknown' : 'violation';
}

export function verdictOf(
  failure: Failure | undefined,
  unjudged: number,
  shortfalls: readonly string[],
): Verdict {
  if (failure !== undefined) return verdictOfFailure(failure);
  if (unjudged > 0) return 'unknown';
  return shortfalls.length > 0 ? 'vacuous' : 'ok';
}
