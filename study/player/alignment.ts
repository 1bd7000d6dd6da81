/**
 * Aligns the rows of a README's diagram with the steps of a run, in order. A row scores 0 at a step
 * that contradicts it. Only nodes, message types, a leading action with its arguments, and
 * `NOT ALLOWED` can contradict: prose is not understood.
 */
import type { Applied } from '../../harness/simulation/apply.ts';
import type { Envelope } from '../../impl/protocol.ts';
import type { Sequence, SequenceRow } from './sequence.ts';

/** What a row can say about a step. */
export interface StepFacts extends Pick<Applied, 'node' | 'event' | 'effects'> {
  /** The step's actions in any mapped module. `text` has the arguments, if they are known. */
  readonly actions: readonly { readonly name: string; readonly text?: string }[];
  readonly isRefused: boolean;
}

export interface Alignment {
  /** The step of each row. */
  readonly steps: readonly number[];
  /** The rows for which the run has no fitting step. */
  readonly unmatched: readonly string[];
}

/** `actions` are the names of all actions of the protocol. */
export function alignmentOf(
  { rows, lanes }: Sequence,
  run: readonly StepFacts[],
  actions: ReadonlySet<string>,
): Alignment {
  const scores = rows.map((row) => {
    const [, first = ''] = leadingName.exec(row.text) ?? [];
    const action = actions.has(first) ? first : undefined;
    return run.map((step) => {
      if (row.kind === 'label') return 0;
      const score =
        row.kind === 'note'
          ? noteScore({ ...row, action }, lanes, step)
          : messageScore(row, lanes, step);
      return score > 0 ? matchScore + score : 0;
    });
  });
  const steps = aligned(rows, scores);
  const unmatched = rows.filter(
    ({ kind }, row) => kind !== 'label' && !scores[row]?.[steps[row] ?? 0],
  );
  return { steps, unmatched: unmatched.map(({ text }) => text) };
}

/** `Take`, `Take(1): ...` or `Take NOT ALLOWED`, but not the first word of a sentence. */
const leadingName = /^(\w+)(?:$|[(:,]| NOT ALLOWED)/;

/** An alignment in which more rows match is better than one in which fewer match well. */
const matchScore = 100;

/**
 * The cost of giving a row the step of the row before it. A note belongs with its message, and
 * other rows rarely share a step.
 */
function sharingPenalty(before: SequenceRow | undefined, row: SequenceRow | undefined): number {
  if (before === undefined || row === undefined) return 0;
  if (before.kind === 'message' && row.kind === 'note' && row.from === before.to) return -0.5;
  return row.kind === before.kind || (row.kind === 'message' && before.kind === 'note') ? 1 : 0;
}

/**
 * The step of each row, never decreasing, with the highest total score. Ties go to earlier steps.
 */
function aligned(rows: readonly SequenceRow[], scores: readonly (readonly number[])[]): number[] {
  const origins: number[][] = [];
  let totals: readonly number[] = (scores[0] ?? []).map(() => 0);
  for (const [row, own] of scores.entries()) {
    const penalty = sharingPenalty(rows[row - 1], rows[row]);
    const previous = totals;
    const origin: number[] = [];
    let best = -1;
    totals = own.map((score, step) => {
      const earlier = previous[best] ?? -Infinity;
      const same = (previous[step] ?? 0) - penalty;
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

function noteScore(
  { text, from, to, action }: SequenceRow & { readonly action: string | undefined },
  lanes: readonly string[],
  step: StepFacts,
): number {
  const { actions, isRefused, node } = step;
  if (
    action !== undefined &&
    !actions.some((each) => each.name === action && agrees(text, each.text))
  )
    return 0;
  if (text.includes('NOT ALLOWED') && !isRefused) return 0;
  const words = new Set(text.match(/[\w-]+/g));
  const named = actions.filter(({ name }) => words.has(name));
  const isThere = lanes.slice(Math.min(from, to), Math.max(from, to) + 1).includes(node);
  const fit =
    (named.length > 0 ? 3 : 0) +
    (named.some((each) => each.text !== undefined) ? 1 : 0) +
    (mentions(text, step) ? 2 : 0) +
    (isRefused && /NOT ALLOWED|refuse/.test(text) ? 3 : 0);
  if (node === '') return fit;
  return isThere ? 0.5 + fit + (actions.length > 0 ? 0.2 : 0) : 0;
}

/**
 * Whether the arguments at the start of a note are those of this call. The note may leave out the
 * last ones.
 */
function agrees(note: string, call: string | undefined): boolean {
  const [, given] = /^(\w+\([^()]*)\)/.exec(note.replaceAll('"', '')) ?? [];
  if (given === undefined || call === undefined || /[?…]/.test(call)) return true;
  return [')', ','].some((end) => call.replaceAll('"', '').startsWith(given + end));
}

function messageScore(row: SequenceRow, lanes: readonly string[], step: StepFacts): number {
  const from = lanes[row.from];
  const to = lanes[row.to];
  const [type] = row.text.split(/[^\w-]/);
  const { node, event, effects } = step;
  const fits = (message: Envelope): boolean => message.dest === to && message.type === type;
  const end = row.kind === 'lost' ? 'drop' : 'deliver';
  if (event.type === end && fits(event.message) && event.message.source === from) return 3;
  // An attacker that is a node sends under another name.
  const isSent = effects.some(
    (each) =>
      each.kind === 'send' &&
      fits(each.message) &&
      [each.message.source, node].includes(from ?? ''),
  );
  if (isSent) return row.kind === 'message' ? 2 : 3;
  // An attacker's input may become a message of any type.
  return event.type === 'input' && node === from ? 1 : 0;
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

function mentions(text: string, { event }: StepFacts): boolean {
  if (event.type === 'timer') return text.includes(`timer ${event.timer}`);
  return eventWords[event.type]?.test(text) ?? false;
}
