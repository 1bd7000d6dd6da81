/**
 * An append-only log. States are nodes in a trie of all logs seen, so equal logs are one node, and
 * a state's key is a short id instead of the whole list.
 */
import type { Answer, History, Impossible, SequentialObject } from '../history.ts';
import { withoutSource } from '../impossible/sources.ts';
import { Sums } from '../impossible/sums.ts';
import { contentKey, sameContent } from '../plain.ts';
import { phrase, text, type Value } from './value.ts';

export type LogInput =
  | { readonly type: 'append'; readonly value: NonNullable<Value> }
  | { readonly type: 'read'; readonly position: number }
  | { readonly type: 'length' };

/**
 * append: the entry's position, from 0. read: the entry, or `null` beyond the end. length: the
 * number of entries.
 */
export type LogOutput = Value;

export interface LogState {
  readonly id: number;
  readonly length: number;
  /** The log without its last entry, and that entry; both absent in the empty log. */
  readonly before?: LogState;
  readonly last?: Value;
  readonly extensions: Map<string, LogState>;
}

/**
 * The sequential specification of an initially empty append-only log. Its inputs are
 * `{ type: 'append', value }`, which returns the entry's position from 0,
 * `{ type: 'read', position }`, which returns the entry or `null`, and `{ type: 'length' }`. The
 * result caches every log state that it has seen, so create one per history.
 */
export function log(): SequentialObject<LogState, LogInput, LogOutput> {
  let ids = 0;
  const append = (state: LogState, value: Value): LogState => {
    const name = contentKey(value);
    const known = state.extensions.get(name);
    if (known !== undefined) return known;
    ids++;
    const length = state.length + 1;
    const next = { id: ids, length, before: state, last: value, extensions: new Map() };
    state.extensions.set(name, next);
    return next;
  };
  return {
    name: 'log',
    initial: { id: 0, length: 0, extensions: new Map() },
    apply(state, input): readonly Answer<LogState, LogOutput>[] {
      if (input.type === 'length') return [{ state, output: state.length }];
      if (input.type === 'read') return [{ state, output: entry(state, input.position) }];
      return [{ state: append(state, input.value), output: state.length }];
    },
    key: (state) => String(state.id),
    isRead: (input) => input.type !== 'append',
    impossible: (history, initial) => beyondTheEnd(history, initial) ?? unwritten(history, initial),
    diagnose: twoEntriesAtOnePosition,
    describe: (input, output, outcome) => phrase(words(input), { output, outcome, tells: true }),
  };
}

function entry(state: LogState, position: number): Value {
  if (position < 0 || position >= state.length) return null;
  let node = state;
  while (node.length > position + 1) node = node.before!;
  return node.last!;
}

function words(input: LogInput): unknown[] {
  if (input.type === 'append') return ['append', input.value];
  return input.type === 'read' ? ['read', input.position] : ['length'];
}

/**
 * Finds a position or length that the log cannot have had, whatever the indeterminate appends did.
 */
function beyondTheEnd(
  history: History<LogInput, LogOutput>,
  initial: LogState,
): Impossible | undefined {
  const appends = new Sums(history, ({ type }) => (type === 'append' ? 1 : 0));
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome !== 'ok') continue;
    const { least, most } = appends.around(index);
    const shortest = initial.length + least;
    const longest = initial.length + most;
    const bounds = lengthBounds(input, output ?? null);
    if (bounds === undefined || (bounds.least <= longest && bounds.most >= shortest)) continue;
    const entries = shortest === longest ? `${longest}` : `${shortest} to ${longest}`;
    return { operation: index, why: `the log had ${entries} entries by then` };
  }
  return undefined;
}

/** The bounds that an output gives on the log's length just before the operation. */
function lengthBounds(input: LogInput, output: LogOutput) {
  if (input.type !== 'read')
    return typeof output === 'number' ? { least: output, most: output } : undefined;
  if (input.position < 0) return undefined;
  return output === null
    ? { least: 0, most: input.position }
    : { least: input.position + 1, most: Infinity };
}

/** An entry never changes, and no two appends get one position. */
function twoEntriesAtOnePosition(history: History<LogInput, LogOutput>): Impossible | undefined {
  const entries = new Map<unknown, { readonly index: number; readonly value: Value }>();
  for (const [index, { input, output = null, outcome }] of history.entries()) {
    if (outcome !== 'ok' || input.type === 'length' || output === null) continue;
    const [position, value] =
      input.type === 'append' ? [output, input.value] : [input.position, output];
    const other = entries.get(position);
    if (other !== undefined) {
      const isTwice = input.type === 'append' && history[other.index]!.input.type === 'append';
      const why = `position ${text(position)} holds both ${text(other.value)} and ${text(value)}`;
      if (isTwice || !sameContent(other.value, value))
        return { operation: index, together: [other.index], why };
    }
    if (other === undefined || input.type === 'append') entries.set(position, { index, value });
  }
  return undefined;
}

function unwritten(
  history: History<LogInput, LogOutput>,
  initial: LogState,
): Impossible | undefined {
  const first = new Set<string>();
  for (let node = initial; node.before !== undefined; node = node.before)
    first.add(contentKey(node.last));
  return withoutSource(history, {
    brings: (input) => (input.type === 'append' ? [input.value] : []),
    needs: (input, output) => (input.type === 'read' && output !== null ? [output] : []),
    isInitial: (value) => first.has(contentKey(value)),
    verb: 'appended',
    initially: (value) => ({ what: 'the log held it initially', value: [value] }),
  });
}
