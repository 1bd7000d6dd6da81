/**
 * Drive: the spec chooses a behaviour, and the code must perform it. Every edge is taken once if
 * the state graph can be enumerated; otherwise random walks are used. An edge that the code cannot
 * take is reported with the reason. Replay and refine work in the other direction: they choose
 * events and check them against the spec.
 */

import type { Event } from '../../simulation/event.ts';
import type { Spec } from '../../tla/spec.ts';
import { type Cover, coverEdges } from '../drive/cover.ts';
import { specGraph } from '../drive/spec-graph.ts';
import { walk } from '../drive/walks.ts';
import { untaken } from '../drive/why-not.ts';
import { type ReportOptions, reportRun, reportUncovered } from '../explain/failure.ts';
import { shrinkAndReport } from '../explain/shrink-and-report.ts';
import { bindWhole, type Session } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import type { Edge } from '../refine/edges.ts';
import { requiredEdges } from '../refine/required-edges.ts';
import type {
  CoverResult,
  DriveResult,
  Failure,
  OnProgress,
  Verdict,
  WalksResult,
} from '../result/result.ts';
import { verdictOfFailure } from '../result/result.ts';
import { Ledger } from '../run/ledger.ts';
import { defaultSeed } from '../run/rounds.ts';
import { checksOf, runOnce } from '../run/run.ts';
import { refineMapping, withRefineChecks } from './refine.ts';

export interface DriveSpecs {
  /** Loaded with the configuration of `model.replay`. */
  readonly replaySpec: Spec;
  /** Loaded with the configuration of `model.refine`. Without it, edge coverage is skipped. */
  readonly refineSpec?: Spec;
}

export interface DriveOptions extends ReportOptions {
  /** Default: `defaultSeed`. */
  readonly seed?: number;
  /** The number of walks (default 6), and of edges requested in each (default 40). */
  readonly walks?: number;
  readonly stepsMax?: number;
  /**
   * The limit on spec states and on worlds for edge coverage. Default: `model.refine.worldsMax`.
   */
  readonly worldsMax?: number;
  readonly onProgress?: OnProgress;
  /** Milliseconds, from any origin. */
  readonly clock?: () => number;
}

const walksDefault = 6;
const stepsDefault = 40;

/**
 * Runs edge coverage and random walks. Throws MappingError if the mapping does not match a spec.
 */
export function drive(model: Model, specs: DriveSpecs, options: DriveOptions = {}): DriveResult {
  const { clock = () => performance.now() } = options;
  const begun = clock();
  const { replaySpec, refineSpec } = specs;
  const covered = refineSpec === undefined ? undefined : cover(model, refineSpec, options);
  const ledger = new Ledger(model, 'sample');
  ledger.declareFormulas(replaySpec.undecided);
  const walked = walks(model, replaySpec, ledger, options);
  const failure = covered?.failure ?? walked.failure;
  return {
    verdict: verdictOf(failure, covered, walked.result),
    seconds: (clock() - begun) / 1000,
    ...(covered === undefined ? {} : { cover: covered.result }),
    walks: walked.result,
    accounts: ledger.total(),
    ...(failure === undefined ? {} : { failure }),
  };
}

interface Covered {
  readonly result: CoverResult;
  readonly complete: boolean;
  readonly failure: Failure | undefined;
}

function verdictOf(
  failure: Failure | undefined,
  covered: Covered | undefined,
  walked: WalksResult,
): Verdict {
  if (failure !== undefined) return verdictOfFailure(failure);
  if (covered?.complete === false) return 'unknown';
  return walked.taken === 0 || covered?.result.taken === 0 ? 'vacuous' : 'ok';
}

function cover(model: Model, spec: Spec, options: DriveOptions): Covered {
  const session = bindWhole(spec, refineMapping(model), model.refine);
  const worldsMax = options.worldsMax ?? model.refine.worldsMax;
  const graph = specGraph(spec, session.states, worldsMax);
  const waivers = model.refine.waived ?? {};
  const found = coverEdges(session, graph, {
    worldsMax,
    waived: (action) => waivers[action]?.edges ?? 0,
    onProgress: (done, total) =>
      options.onProgress?.({ done, total, unit: 'edges', detail: 'edge cover' }),
  });
  const { required, counts } = requiredEdges(session, model, found.untaken);
  const open = required.filter(({ action }) => waivers[action] === undefined);
  const edges = [...graph.edges.values()].reduce((sum, { size }) => sum + size, 0);
  const result: CoverResult = {
    states: graph.edges.size,
    edges,
    taken: edges - found.untaken.length - found.unreached,
    excused: found.untaken.length - open.length,
    ...counts,
    unreached: found.unreached,
    worlds: found.worlds,
    steps: found.steps,
    // After an incomplete search, an untaken edge may still be possible, so none is reported.
    untaken: found.complete
      ? fewOfEach(open).map((edge) => describeUntaken(session, found, edge))
      : [],
  };
  const failure =
    wrongStep(session, model, session.startsInInit() ? found.wrong : [], options) ??
    (found.complete ? cannotTake(session, model, { found, open }, options) : undefined);
  const complete = graph.complete && found.complete;
  return { result, complete, failure };
}

function describeUntaken(session: Session, found: Cover, edge: Edge) {
  const { source } = edge;
  return untaken(session, edge, {
    worlds: found.worldsOf(source),
    events: found.pathTo(source),
    named: found.named,
  });
}

/** Runs the events again with the usual checks, to build the report of the failing step. */
function wrongStep(
  session: Session,
  model: Model,
  events: readonly Event[] | undefined,
  options: DriveOptions,
): Failure | undefined {
  if (events === undefined) return undefined;
  const checks = { ...checksOf(withRefineChecks(model)), settled: undefined };
  const run = runOnce(session, checks, events, false);
  const { found } = run;
  if (found !== undefined) return reportRun(session, checks, { ...run, found }, options);
  const summary = 'the failure did not recur when the same events were run again';
  return { kind: 'nondeterminism', summary, story: summary, events };
}

/** Reports the uncovered edge that has the shortest event list. */
function cannotTake(
  session: Session,
  model: Model,
  { found, open }: { readonly found: Cover; readonly open: readonly Edge[] },
  options: DriveOptions,
): Failure | undefined {
  const ways = open.map((edge) => ({ edge, events: found.pathTo(edge.source) }));
  const [nearest] = ways.sort((a, b) => a.events.length - b.events.length);
  if (nearest === undefined) return undefined;
  const { edge, events } = nearest;
  const { why, instead } = describeUntaken(session, found, edge);
  const about = { events, instead: `${why}; ${instead}`, count: open.length, model };
  return reportUncovered(session, edge, about, options);
}

function walks(
  model: Model,
  spec: Spec,
  ledger: Ledger,
  options: DriveOptions,
): { readonly result: WalksResult; readonly failure: Failure | undefined } {
  const session = bindWhole(spec, model.mapping, model.replay);
  const checks = checksOf(model);
  const { seed = defaultSeed, walks = walksDefault, stepsMax = stepsDefault } = options;
  const { result, failing } = walk(session, checks, {
    seed,
    walks,
    stepsMax,
    onRun: (run) => ledger.addRun(run, model),
    onProgress: (done, total) => options.onProgress?.({ done, total, unit: 'walks' }),
  });
  if (failing === undefined) return { result, failure: undefined };
  return { result, failure: { ...shrinkAndReport(session, checks, failing, options), seed } };
}

/** The number of edges listed for each action. */
const listedMax = 3;

function fewOfEach(edges: readonly Edge[]): readonly Edge[] {
  const counts = new Map<string, number>();
  return edges.filter(({ action }) => {
    const count = (counts.get(action) ?? 0) + 1;
    counts.set(action, count);
    return count <= listedMax;
  });
}
