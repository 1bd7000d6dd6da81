/**
 * Reads recorded histories of replicated objects for `judge`. Checking strong eventual consistency
 * needs the visibility relation, so each output must list the updates that it saw:
 *
 *     {"process":"a","input":{"type":"add","elem":1,"id":"a1"},"invoke":0,"return":1,"outcome":"ok","output":{"saw":[]}}
 *     {"process":"b","input":{"type":"read"},"invoke":2,"return":3,"outcome":"ok","output":{"saw":["a1"],"value":[1]}}
 *
 * An operation with an `id` is an update. `object` selects one of several objects. `stamp`, in the
 * input or output, is the position in arbitration order. `value` is the returned value.
 * visibility.ts does the check.
 */

import type { History, Operation } from '../history.ts';
import { text } from '../objects/value.ts';
import { contentKey } from '../plain.ts';
import { lineText } from '../whereabouts.ts';
import {
  addWinsSet,
  lastWriterWins,
  lastWriterWinsByStamp,
  multiValue,
  type ReplicatedType,
  replicatedCounter,
  stronglyOrderedList,
} from './replicated-types.ts';
import { checkVisibility, type Sight, type VisibilityVerdict } from './visibility.ts';

/** By the names that `--object` takes. */
export const replicatedTypes = {
  'replicated-counter': replicatedCounter,
  'last-writer-wins': lastWriterWins,
  'multi-value': multiValue,
  'add-wins-set': addWinsSet,
  'replicated-list': stronglyOrderedList,
} as const satisfies Record<string, unknown>;

export type ReplicatedName = keyof typeof replicatedTypes;

export interface ReplicatedOptions {
  /**
   * Also require causal visibility and causal arbitration. The list's specification always does.
   */
  readonly isCausal?: boolean;
  readonly millisMax?: number;
}

/** Returns an error message if the history is not of this type. */
export function judgeReplicated(
  history: History,
  name: ReplicatedName,
  { isCausal = false, millisMax = Infinity }: ReplicatedOptions = {},
): VisibilityVerdict | string {
  const inserted = new Set<string>();
  for (const [index, operation] of history.entries()) {
    const problem = problemOf(operation) ?? typeProblem(operation, name, inserted);
    const place = operation.line === undefined ? `operation ${index}` : lineText(operation);
    if (problem !== undefined) return `${place}: ${problem}`;
  }
  const type =
    name === 'last-writer-wins' && !isCausal ? lastWriterWinsByStamp : replicatedTypes[name];
  return checkVisibility(history, {
    sightOf,
    typeOf: () => type as ReplicatedType<never>,
    describe: describeReplicated,
    isCausal: isCausal || name === 'replicated-list',
    millisMax,
  });
}

/** `a1: add 1`, `read -> [1]`. */
export function describeReplicated({ input, output }: Operation): string {
  const { type, id, object: _object, stamp: _stamp, ...fields } = input as Fields;
  const { value } = (output ?? {}) as Fields;
  const words = [type, ...Object.values(fields)].map(text).join(' ');
  return `${id === undefined ? '' : `${id}: `}${words}${value === undefined ? '' : ` -> ${text(value)}`}`;
}

type Fields = Readonly<Record<string, unknown>>;
const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isListOf = (type: string, value: unknown): boolean =>
  Array.isArray(value) && value.every((one) => type.split(' ').includes(typeof one));

function problemOf({ input, output, outcome }: Operation): string | undefined {
  if (!isRecord(input) || typeof input.type !== 'string')
    return 'input must be an object with a type';
  for (const name of ['id', 'object'])
    if (input[name] !== undefined && typeof input[name] !== 'string')
      return `${name} must be a string`;
  if (outcome !== 'ok') return undefined;
  if (!isRecord(output) || !isListOf('string', output.saw))
    return 'output must list the ids of the updates that it saw, in `saw`';
  const stamp = input.stamp ?? output.stamp;
  if (stamp !== undefined && !isListOf('string number', stamp))
    return 'stamp must be a list of numbers and strings';
  return undefined;
}

/** The required fields of each update. `*` matches any operation name. */
const updateFields: Readonly<Record<ReplicatedName, Readonly<Record<string, readonly string[]>>>> =
  {
    'replicated-counter': { '*': ['amount'] },
    'last-writer-wins': { '*': ['value'] },
    'multi-value': { '*': ['value'] },
    'add-wins-set': { add: ['elem'], remove: ['elem'] },
    'replicated-list': { insert: ['elem', 'after'], delete: ['target'] },
  };

/** Returns why an operation is invalid for the type. `inserted` collects the elements of lists. */
function typeProblem(
  operation: Operation,
  name: ReplicatedName,
  inserted: Set<string>,
): string | undefined {
  if (operation.outcome !== 'ok') return undefined;
  const input = operation.input as Fields;
  const output = operation.output as Fields;
  if (name === 'replicated-list' && output.value !== undefined && !Array.isArray(output.value))
    return 'the value of a list must be a list';
  if (input.id === undefined)
    return output.value === undefined
      ? 'an update needs an `id`, and a read a `value` in its output'
      : undefined;
  const updates = updateFields[name];
  const fields =
    updates[Object.hasOwn(updates, input.type as string) ? (input.type as string) : '*'];
  if (fields === undefined)
    return `there is no update ${text(input.type)}; there are ${Object.keys(updates).join(', ')}`;
  const missing = fields.find((field) => input[field] === undefined);
  if (missing !== undefined) return `${input.type} needs \`${missing}\``;
  if (name === 'replicated-counter' && typeof input.amount !== 'number')
    return 'amount must be a number';
  if (name === 'last-writer-wins' && (input.stamp ?? output.stamp) === undefined)
    return 'a write needs a `stamp`, which decides the last writer';
  if (name !== 'replicated-list' || input.type !== 'insert') return undefined;
  const key = contentKey([input.object ?? null, input.elem]);
  if (inserted.has(key))
    return `${text(input.elem)} is inserted twice; the elements of a list must be distinct`;
  inserted.add(key);
  return undefined;
}

/** Failed and indeterminate operations have no known visibility. */
function sightOf({ process, input, output, outcome }: Operation): Sight | undefined {
  if (outcome !== 'ok') return undefined;
  const asked = input as Fields;
  const returned = output as Fields;
  const stamp = (asked.stamp ?? returned.stamp) as Sight['saw'] | undefined;
  const sight = {
    object: (asked.object ?? 'the object') as string,
    session: process,
    saw: returned.saw as readonly string[],
    value: returned.value,
  };
  if (asked.id === undefined) return sight;
  const update = { id: asked.id as string, input: asked };
  return { ...sight, update: stamp === undefined ? update : { ...update, stamp } };
}
