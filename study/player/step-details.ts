/** One step of a run as the page shows it: plain data, from which it is drawn. */
import { type Finding, summaryOf } from '../../harness/conformance/explain/finding.ts';
import type { Explained } from '../../harness/conformance/mapping/session.ts';
import type { Falsehood } from '../../harness/tla/spec.ts';
import { callText } from './call-text.ts';
import { type ChangeRow, changesIn } from './changes.ts';
import type { Category, ChangedFunction, Passage, ProtocolData, TaggedFunction } from './data.ts';
import { type Refusal, refusalsOf } from './enabled-actions.ts';
import { contradiction } from './false-conjuncts.ts';
import { type Option, optionsIn } from './options.ts';
import { passageOf } from './passages.ts';
import type { Play } from './player.ts';
import { occasionOf, sentenceOf } from './sentences.ts';
import { code, sentence, type Words } from './words.ts';

export interface Pair {
  /** `DecideCommit(rm4)` */
  readonly action: string;
  readonly spec: Passage | undefined;
  readonly code: TaggedFunction | undefined;
}

export interface Verdict {
  /** The kind of failure, as a sentence. */
  readonly title: string;
  readonly words: Words;
  readonly at?: FalsePlace;
}

export interface FalsePlace {
  readonly file: string;
  readonly line: number;
  readonly endLine: number;
  /** The definition that the action calls, and in which it is false. */
  readonly within?: string;
}

export interface StepDetails {
  /** From 0. */
  readonly index: number;
  readonly count: number;
  readonly node: string;
  readonly sentence: Words;
  readonly occasion: Words | undefined;
  /** The actions of the step, each with its function. Empty for a stuttering step. */
  readonly pairs: readonly Pair[];
  readonly changes: readonly ChangeRow[];
  readonly options: readonly Option[];
  /** The function that ran in a stuttering step. */
  readonly alone: TaggedFunction | undefined;
  /** The failure at this step, with its location in the specification. */
  readonly verdict?: Verdict;
  /** What a planted bug has changed in the code. */
  readonly planted: readonly ChangedFunction[];
}

export function stepDetailsOf(data: ProtocolData, play: Play, index: number): StepDetails {
  const { session, run, bug } = play;
  const step = run.steps[index] as Play['run']['steps'][number];
  const isLast = index === run.steps.length - 1;
  const variables = new Map<string, Category>(data.variables);
  const texts = { texts: new Map(data.texts), variables };
  const next = run.steps[index + 1]?.event;
  const isOver = isLast && run.found !== undefined;
  const actions = actionsOf(run.explained[index]);
  return {
    index,
    count: run.steps.length,
    node: step.node,
    sentence: sentenceOf(step),
    occasion: occasionOf(step),
    pairs: actions.map(({ name, text }) => ({
      action: text,
      spec: passageOf(session.spec, name, texts),
      code: functionThatRan(data, play, index, name),
    })),
    alone: actions.length > 0 ? undefined : data.functions[play.marks[index]?.at(-1) ?? -1],
    changes: changesIn(play, index, variables),
    options: isOver ? [] : optionsIn(session, step.after, next),
    ...(isLast ? verdictOf(play) : {}),
    planted: bug?.code?.functions ?? [],
  };
}

/**
 * The enabled and disabled actions of this step's node afterwards. It is slower than everything
 * else, so it is computed separately.
 */
export function refusalsAt(data: ProtocolData, play: Play, index: number): readonly Refusal[] {
  const state = play.states[index + 1];
  const node = play.run.steps[index]?.node ?? '';
  if (state === undefined || node === '') return [];
  return refusalsOf(play.session.spec, state, node, data.actors);
}

interface Named {
  readonly name: string;
  readonly text: string;
}

/** The actions of a step. For a forbidden step, only the action that failed. */
function actionsOf(answer: Explained | undefined): readonly Named[] {
  if (answer === undefined || answer.kind === 'stutter') return [];
  const actions =
    answer.kind === 'forbidden'
      ? answer.actions.slice(answer.failing, answer.failing + 1)
      : answer.actions;
  const named = actions.map((action) => ({
    name: action.name,
    text: callText(action.name, action.open ?? action.args),
  }));
  return named.filter(({ text }, i) => named.findIndex((each) => each.text === text) === i);
}

/**
 * Finds the function by its recorded mark, or by its tag if the step was interrupted or forbidden.
 */
function functionThatRan(
  { functions }: ProtocolData,
  { marks }: Play,
  index: number,
  action: string,
): TaggedFunction | undefined {
  const ran = (marks[index] ?? []).map((mark) => functions[mark]);
  return (
    ran.findLast((each) => each?.action === action) ??
    functions.find((each) => each.action === action)
  );
}

const titles: Readonly<Record<Finding['kind'], string>> = {
  step: 'The specification does not allow this step.',
  initial: 'The initial state violates Init.',
  invariant: 'An invariant is violated.',
  property: 'A property of the code is violated.',
  consistency: 'The client history is inconsistent.',
  condition: 'The client history violates a guarantee.',
  settled: 'The final state is wrong after the faults stop.',
  scenario: 'The scenario does not end as expected.',
  exception: 'The code throws an exception.',
};

function verdictOf({ run, bug }: Play): Pick<StepDetails, 'verdict'> {
  const { found } = run;
  if (found === undefined) {
    const summary = bug?.code?.summary;
    return summary === undefined ? {} : { verdict: { title: titles.scenario, words: [summary] } };
  }
  const title = titles[found.kind];
  const falsehood = 'falsehood' in found ? found.falsehood : undefined;
  if (falsehood === undefined) return { verdict: { title, words: [sentence(summaryOf(found))] } };
  const why = contradiction(falsehood, found.name);
  const words = found.kind === 'step' ? why : [code(found.name), ' is false: ', ...why];
  return { verdict: { title, words, at: placeOf(falsehood, found.name) } };
}

function placeOf({ span, path }: Falsehood, action: string): FalsePlace {
  const { file, line, endLine } = span;
  const within = path[path.findIndex(({ name }) => name === action) + 1]?.name;
  return { file, line, endLine, ...(within === undefined ? {} : { within }) };
}
