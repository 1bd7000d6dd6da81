/** The checks of a lab's stage. Their effort is counted in events, so a seed gives the same verdict on every machine. */
import { fuzz } from '../../harness/conformance/checks/fuzz.ts';
import { refine } from '../../harness/conformance/checks/refine.ts';
import { replay, replayEvents } from '../../harness/conformance/checks/replay.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { notCheckedRemark } from '../../harness/conformance/result/accounts.ts';
import type { Failure } from '../../harness/conformance/result/result.ts';
import { roundsMax } from '../../harness/conformance/run/rounds.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { inVariation } from '../../harness/conformance/run/variation.ts';
import { apply } from '../../harness/simulation/apply.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import {
  type Check,
  modelCheck,
  type Outcome,
  type Report,
  runInOrder,
  shownFailure,
} from './check-edits.ts';
import { type Script, shownStepsMax } from './data.ts';
import { similarEvent } from './observe.ts';
import type { Player } from './player.ts';
import { plural, sentence } from './words.ts';

/** A run that an earlier draft has failed. Stages are counted from 0. */
export interface Regression extends Script {
  readonly stage: number;
}

export interface LabPlan {
  readonly stage: number;
  readonly seed: number;
  readonly regressions: readonly Regression[];
  /** Of the guided search. */
  readonly events?: number;
  readonly shrinkTriesMax?: number;
}

/** As in the command for a terminal. A draft that retries a few times fails only after as many losses in a row. */
const searchEvents = 50_000;
const brief = { buildsReport: false, shrinkTriesMax: 500 };

/** A stage has the faults of all earlier ones, so their regression runs are runs of this stage too. */
export function checkLab(lab: Player, plan: LabPlan, report: Report): Promise<void> {
  const { file = '', check = '' } = lab.data.stages?.[plan.stage] ?? {};
  const player = lab.withModel(check);
  const known = plan.regressions.filter(({ stage }) => stage <= plan.stage);
  const ofCode: readonly Check[] = [
    ['Regression runs', () => repeat(player, known)],
    ['Guided search', () => searchShort(player, plan)],
    ['Random runs', () => playRandom(player, plan)],
  ];
  const ofSpecification: Check = check.endsWith('.cfg')
    ? ['Model checker', (onProgress) => modelCheck(lab, check, onProgress)]
    : ['Refinement', () => compare(player)];
  const checks = file.endsWith('.ts') ? ofCode.slice(known.length > 0 ? 0 : 1) : [ofSpecification];
  return runInOrder(lab, checks, report);
}

const isNondeterminism = (failure: Failure | undefined): boolean =>
  failure?.kind === 'nondeterminism' || /not deterministic/.test(failure?.summary ?? '');

/** A draft that the simulator cannot copy or repeat may be a correct protocol, so it is an error and no violation. */
async function refutation(player: Player, failure: Failure): Promise<Outcome> {
  const { kind, summary } = failure;
  if (kind === 'exception' && /JSON cannot carry|not plain data/.test(summary))
    return { verdict: 'error', words: summary.replace(/^.*?ProgramError: /, '') };
  // Earlier runs may have filled a variable of the module. Only in a new copy does this run change it.
  const model = inVariation(await player.withModel(player.data.model).model(), failure);
  const again = replayEvents(model, player.spec(model.replay.config), failure.events, brief);
  if (![failure, again].some(isNondeterminism)) return shownFailure(player, failure);
  const words =
    'The same events gave different results, so this draft cannot be checked.\nKeep all state in fields of the node: other variables and static fields are shared by all nodes and runs. Use no clock or random numbers.';
  return { verdict: 'error', words };
}

async function repeat(player: Player, scripts: readonly Script[]): Promise<Outcome> {
  for (const script of scripts) {
    const model = inVariation(await player.model(), script);
    const spec = player.spec(model.replay.config);
    const failure = replayEvents(model, spec, adapted(model, script), { ...brief, shrinks: true });
    if (failure) return refutation(player, { ...model.replay.variation, ...failure });
  }
  const words = `No violation in ${plural(scripts.length, 'run')} that failed before, as far as the events still apply.`;
  return { verdict: 'ok', words };
}

/** The learner may have changed the fields of the messages since the run was stored. */
function adapted({ replay: { protocol, options } }: Model, { events }: Script): readonly Event[] {
  const result = [...events];
  // The checked run reports an exception.
  orThrown(() => {
    let world = createWorld(protocol, options);
    for (const [index, stored] of events.entries()) {
      const event = apply(world, stored) ? stored : (similarEvent(world, stored) ?? stored);
      result[index] = event;
      world = apply(world, event) ?? world;
    }
    return undefined;
  });
  return result;
}

async function playRandom(player: Player, plan: LabPlan): Promise<Outcome> {
  const model = await player.model();
  const options = { ...brief, ...plan, roundsMax, twice: true };
  const result = replay(model, player.spec(model.replay.config), options);
  const { verdict, failure, histories, outcomes, faults, shortfalls } = result;
  if (failure) return refutation(player, failure);
  const passed = `No violation in ${plural(histories, 'run')}`;
  if (verdict !== 'ok') return { verdict: 'unknown', words: `${passed}, but ${shortfalls[0]}.` };
  const calls = outcomes.ok > 0 ? ` with ${plural(outcomes.ok, 'answered call')}` : '';
  const injected = Object.entries(faults).map(([fault, { injected }]) => `${fault} ${injected}×`);
  const remarks = [injected.join(', '), notCheckedRemark(result)].filter(Boolean);
  return { verdict, words: `${[passed + calls, ...remarks].join('; ')}.` };
}

/** Shrinking can end in a long run from which no event can go. A second search may then find a shorter one. */
async function searchShort(player: Player, plan: LabPlan): Promise<Outcome> {
  const first = await search(player, plan);
  const length = first.recording?.frames.length ?? 0;
  if (length <= shownStepsMax || plan.shrinkTriesMax === 0) return first;
  const second = await search(player, { ...plan, seed: plan.seed + 1 });
  return (second.recording?.frames.length ?? length) < length ? second : first;
}

async function search(player: Player, plan: LabPlan): Promise<Outcome> {
  const model = await player.model();
  const options = {
    ...brief,
    events: searchEvents,
    ...plan,
    isSample: true,
  };
  const { failure, counts } = await fuzz(model, player.spec(model.replay.config), options);
  if (failure) return refutation(player, failure);
  if (counts.unjudged > 0)
    return { verdict: 'unknown', words: `${plural(counts.unjudged, 'run')} could not be checked.` };
  const words = `No violation in ${plural(counts.events, 'event')}. This is a sample, and no proof.`;
  return { verdict: 'ok', words };
}

async function compare(player: Player): Promise<Outcome> {
  const model = await player.model();
  const result = refine(model, player.spec(model.refine.config), { ...brief, failFast: true });
  const { verdict, failure, missing, steps, edges, specStates } = result;
  const [extra] = missing;
  if (extra !== undefined) {
    const words = `The action allows too much. In the state below, ${extra.action}${extra.args} can make a change that the code does not make. Is a guard missing, or a condition too weak?`;
    return { verdict: 'violation', words, detail: extra.state };
  }
  if (failure?.kind === 'exception') return { verdict: 'error', words: sentence(failure.summary) };
  if (failure) return shownFailure(player, failure);
  if (verdict !== 'ok') return { verdict: 'unknown', words: 'The comparison is incomplete.' };
  const both = `In all ${plural(specStates, 'state')}, the specification allows the code's ${plural(steps, 'step')}, and the code makes the specification's ${plural(edges, 'change')}`;
  return { verdict, words: `${[both, notCheckedRemark(result)].filter(Boolean).join('; ')}.` };
}
