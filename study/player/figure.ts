/**
 * A README's diagram as a live run. Its rows are aligned with the steps of the run that it names,
 * in order, so that each note becomes the caption of the step that it describes.
 */
import { alignmentOf, type StepFacts } from './alignment.ts';
import { framesOf } from './frames.ts';
import { conflictOf } from './history.ts';
import { harmsIn, type Located, worstOf } from './observe.ts';
import type { Frame, Playback, View } from './playback.ts';
import type { Play } from './player.ts';
import type { Sequence, SequenceRow } from './sequence.ts';
import { actionsAt, sessionsOf } from './step-actions.ts';
import { verdictOf } from './verdicts.ts';
import { sentence } from './words.ts';

export interface Figure extends Playback {
  /** The step of each stop. */
  readonly stops: readonly number[];
  /** The rows for which the run has no fitting step. */
  readonly unmatched: readonly string[];
}

/**
 * `harm` gives the words for a bug's harm. One that comes after the diagram's last row gets a
 * further stop.
 */
export function figureOf(sequence: Sequence, play: Play, harm = ''): Figure {
  const actions = new Set([
    ...sessionsOf(play).flatMap(({ spec }) => [...spec.actions.keys()]),
    ...play.data.functions.map(({ action }) => action),
  ]);
  const { unmatched, ...alignment } = alignmentOf(sequence, factsOf(play), actions);
  const steps = [...alignment.steps];
  const rows = [...sequence.rows];
  const findings = play.findings.map((each) => knownBy(each, play, steps.at(-1) ?? 0));
  const worst = worstOf(findings);
  if (worst !== undefined && worst.index > (steps.at(-1) ?? -1)) {
    const to = sequence.lanes.length - 1;
    const stop = (rows.at(-1)?.stop ?? -1) + 1;
    rows.push({ kind: 'note', from: 0, to, stop, text: harm || 'The harm shows.' });
    steps.push(worst.index);
  }
  // The last row of each stop decides its step and its caption.
  const last = [...new Map(rows.map(({ stop }, row) => [stop, row])).values()];
  const stops = last.map((row) => steps[row] ?? 0);
  const { nodes } = play.run.initial;
  const frameAt = framesOf(
    { ...play, findings },
    stops,
    sequence.lanes.filter((lane) => nodes.has(lane)),
  );
  const isHidden = (name: string): boolean => nodes.has(name) && !sequence.lanes.includes(name);
  const earlier = play.run.steps[stops[0] ?? 0]?.before.history ?? [];
  const isOver = (index: number): boolean => earlier[index]?.outcome !== undefined;
  const focused = <V extends View>(view: V): V => focusedView(view, isHidden, isOver);
  const [ending] = harmsIn(findings).map((each) => verdictOf(each, play));
  // A lesson makes one point at a time: one verdict, and the comparison with the correct code at
  // the end.
  const frame = (stop: number): Frame => {
    const whole = frameAt(stop);
    const row = rows[last[stop] ?? 0] as SequenceRow;
    const isLast = stop === stops.length - 1;
    const wanted = isRefusal(row) ? 'specification' : rows.some(isRefusal) && 'invariant';
    return {
      ...focused(whole),
      ...(row.kind === 'note' && row.text.includes(' ') && { sentence: [], occasion: undefined }),
      caption: captionOf(row, nodes),
      verdicts:
        isLast && ending
          ? [harm && harm !== row.text ? { ...ending, words: [harm] } : ending]
          : whole.verdicts.filter(({ kind }) => kind === wanted).slice(0, 1),
      correct: isLast ? whole.correct && focused(whole.correct) : undefined,
    };
  };
  return {
    timeline: { ...sequence, rows },
    length: stops.length,
    frame,
    stops,
    unmatched,
  };
}

/** Only a diagram that names a refused step shows what the specification says before its end. */
const isRefusal = ({ text }: SequenceRow): boolean => text.includes('NOT ALLOWED');

/**
 * Clients are checked at the end of a run. The finding holds at an earlier step if its operations
 * have returned by then.
 */
function knownBy(finding: Located, { run: { world }, model }: Play, step: number): Located {
  const ends = conflictOf(finding.found, world, model.lesson).map(
    (index) => world.history[index]?.return ?? Infinity,
  );
  return ends.length > 1 && Math.max(...ends) <= step ? { ...finding, index: step } : finding;
}

/**
 * A picture with state in its nodes leaves out the rows of hidden nodes, and the operations that
 * ended before the figure begins.
 */
function focusedView<V extends View>(
  view: V,
  isHidden: (name: string) => boolean,
  isOver: (index: number) => boolean,
): V {
  if (!view.picture.some(({ kind }) => kind === 'nodes')) return view;
  return {
    ...view,
    picture: view.picture.map((each) =>
      'rows' in each ? { ...each, rows: each.rows.filter(({ label }) => !isHidden(label)) } : each,
    ),
    clients: view.clients.filter((_, index) => !isOver(index)),
  };
}

/** Where no mapping explains an action, its tagged function is the evidence. */
function factsOf(play: Play): readonly StepFacts[] {
  return play.run.steps.map((step, index) => {
    const actions = actionsAt(play, index);
    const ran = play.functionsOf(step).map(({ action: name }) => ({ name }));
    const isRefused =
      actions.some((each) => each.isRefused) ||
      play.findings.some((each) => each.index === index && each.kind === 'specification');
    const others = ran.filter(({ name }) => !actions.some((each) => each.name === name));
    return { ...step, actions: [...actions, ...others], isRefused };
  });
}

/**
 * A note without its action's name, which stands in the timeline. A message has a caption if its
 * label says more than its type.
 */
function captionOf(
  { kind, text }: SequenceRow,
  nodes: ReadonlyMap<string, unknown>,
): string | undefined {
  if (kind !== 'note') return /[,:] /.test(text) ? text : undefined;
  const [, explanation] =
    /^(?:timer [^:]+|\w+(?:\([^:]*\))?(?: NOT ALLOWED)?): (.{8,})$/.exec(text) ?? [];
  const caption = explanation && !/^[A-Z]\w+\(/.test(explanation) ? explanation : text;
  const [, first] = /^(a|[a-z]{2,}),? /.exec(caption) ?? [];
  return first === undefined || nodes.has(first) ? caption : sentence(caption);
}
