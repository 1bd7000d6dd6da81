/**
 * A README's diagram as a live run. Its rows are aligned with the steps of the run that it names, in order, so that
 * each note becomes the caption of the step that it describes.
 */
import type { Applied } from '../../harness/simulation/apply.ts';
import type { Envelope } from '../../impl/protocol.ts';
import { actionsOf, framesOf } from './frames.ts';
import { worstOf } from './observe.ts';
import type { Playback } from './playback.ts';
import type { Play } from './player.ts';
import type { Sequence, SequenceRow } from './sequence.ts';

export interface Figure extends Playback {
  /** The step of each stop. */
  readonly stops: readonly number[];
  /** The rows for which the run has no fitting step. */
  readonly unmatched: readonly string[];
}

/** `harm` is the caption of a further stop, if the bug's harm comes after the diagram's last row. */
export function figureOf(sequence: Sequence, play: Play, harm = ''): Figure {
  const scores = sequence.rows.map((row) =>
    play.run.steps.map((_, index) => scoreOf(row, sequence.lanes, play, index)),
  );
  const steps = aligned(sequence.rows, scores);
  const rows = [...sequence.rows];
  const worst = worstOf(play.findings);
  if (worst !== undefined && worst.index > (steps.at(-1) ?? -1)) {
    const [to, stop] = [sequence.lanes.length - 1, (rows.at(-1)?.stop ?? -1) + 1];
    rows.push({ kind: 'note', from: 0, to, stop, text: harm || 'The harm shows.' });
    steps.push(worst.index);
  }
  // The last row of each stop decides its step and its caption.
  const last = [...new Map(rows.map(({ stop }, row) => [stop, row])).values()];
  const stops = last.map((row) => steps[row] ?? 0);
  const frame = framesOf(play, stops);
  const captionOf = (row: SequenceRow | undefined) => (row?.kind === 'note' ? row.text : undefined);
  return {
    timeline: { ...sequence, rows },
    length: stops.length,
    frame: (stop) => ({ ...frame(stop), caption: captionOf(rows[last[stop] ?? 0]) }),
    stops,
    unmatched: sequence.rows
      .filter(({ kind }, row) => kind !== 'label' && !scores[row]?.[steps[row] ?? 0])
      .map(({ text }) => text),
  };
}

/** Two notes rarely describe one step. */
const sharingPenalty = 1;

/** The step of each row, never decreasing, with the highest total score. Ties go to earlier steps. */
function aligned(rows: readonly SequenceRow[], scores: readonly (readonly number[])[]): number[] {
  const origins: number[][] = [];
  let totals: readonly number[] = (scores[0] ?? []).map(() => 0);
  for (const [row, own] of scores.entries()) {
    const penalty = row > 0 && rows[row]?.kind === rows[row - 1]?.kind ? sharingPenalty : 0;
    const previous = totals;
    const origin: number[] = [];
    let best = -1;
    totals = own.map((score, step) => {
      const [earlier, same] = [previous[best] ?? -Infinity, (previous[step] ?? 0) - penalty];
      origin.push(earlier >= same ? best : step);
      if ((previous[step] ?? 0) > earlier) best = step;
      return score + Math.max(earlier, same);
    });
    origins.push(origin);
  }
  const steps = [totals.indexOf(Math.max(...totals))];
  for (const origin of origins.slice(1).reverse()) steps.unshift(origin[steps[0] ?? 0] ?? 0);
  return steps;
}

function scoreOf(row: SequenceRow, lanes: readonly string[], play: Play, index: number): number {
  const step = play.run.steps[index] as Applied;
  if (row.kind === 'label') return 0;
  if (row.kind !== 'note') return messageScore(row, lanes, step);
  const { text, from, to } = row;
  const actions = actionsOf(play.run.explained[index]);
  const words = new Set(text.match(/[\w-]+/g));
  const named = actions.filter(({ name }) => words.has(name));
  const isThere = lanes.slice(Math.min(from, to), Math.max(from, to) + 1).includes(step.node);
  const isRefused = play.run.explained[index]?.kind === 'forbidden';
  const fit =
    (named.length > 0 ? 3 : 0) +
    (named.some((action) => text.includes(action.text)) ? 1 : 0) +
    (mentions(text, step) ? 2 : 0) +
    (isRefused && /NOT ALLOWED|refuse/.test(text) ? 3 : 0);
  if (step.node === '') return fit;
  return isThere ? 0.5 + fit + (actions.length > 0 ? 0.2 : 0) : fit / 3;
}

function messageScore(row: SequenceRow, lanes: readonly string[], step: Applied): number {
  const matchOf = ({ source, dest, type }: Envelope): number => {
    if (source !== lanes[row.from] || dest !== lanes[row.to]) return 0;
    return row.text.startsWith(type) ? 1 : 0.3;
  };
  const { event, effects } = step;
  const sent = Math.max(
    0,
    ...effects.map((each) => (each.kind === 'send' ? matchOf(each.message) : 0)),
  );
  const end = row.kind === 'lost' ? 'drop' : 'deliver';
  const ended = event.type === end && 'message' in event ? matchOf(event.message) : 0;
  // A forged message is an input of the node that receives it.
  const isForged = event.type === 'input' && [lanes[row.from], lanes[row.to]].includes(step.node);
  return Math.max(isForged ? 1.5 : 0, 3 * ended, (row.kind === 'message' ? 2 : 3) * sent);
}

const eventWords: Readonly<Partial<Record<Applied['event']['type'], RegExp>>> = {
  crash: /crash|dies|goes down/i,
  loseDisk: /disk/i,
  restart: /restart|recover/i,
  partition: /partition|cut|isolat/i,
  heal: /heal/i,
  drop: /lost|drop/i,
  call: /^call|invoke/i,
  input: /^input|operator/i,
  sync: /^sync/,
};

function mentions(text: string, { event }: Applied): boolean {
  if (event.type === 'timer') return text.includes(`timer ${event.timer}`);
  return eventWords[event.type]?.test(text) ?? false;
}
