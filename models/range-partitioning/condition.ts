/**
 * The client-visible condition. A scan returns keys of its interval in order, each once. For every
 * key that it covers, it counts as a get between its call and its return, and the history of each
 * key is linearizable.
 */
import { type Condition, type History, type KvOutput, toHistory } from 'lockstep/model';
import type { Operation, Row, Scan } from '../../impl/range-partitioning/message.ts';
import { type KvHistory, kvViolation } from '../lib/read-back.ts';

type ShardHistory = History<Operation, unknown>;

const isInside = ({ from, to }: Scan, key: string): boolean =>
  from <= key && (to === null || key < to);

function isWellFormed(scan: Scan, rows: readonly Row[]): boolean {
  return (
    rows.length <= scan.limit &&
    rows.every(
      ([key, value], at) =>
        value !== null && isInside(scan, key) && (at === 0 || (rows[at - 1] as Row)[0] < key),
    )
  );
}

/** A scan that has reached its limit covers the keys up to its last row. */
function withScansAsGets(history: ShardHistory): KvHistory {
  const used = new Set(history.flatMap(({ input }) => (input.type === 'scan' ? [] : [input.key])));
  return history.flatMap((operation): KvHistory => {
    const { input, outcome, process } = operation;
    if (input.type !== 'scan') return [operation] as KvHistory;
    if (outcome !== 'ok') return [];
    const rows = new Map(operation.output as readonly Row[]);
    const last = rows.size === input.limit ? [...rows.keys()].at(-1) : undefined;
    return [...new Set([...used, ...rows.keys()])]
      .filter((key) => isInside(input, key) && (last === undefined || key <= last))
      .map((key) => ({
        ...operation,
        process: `${process}'s scan at ${JSON.stringify(key)}`,
        input: { type: 'get', key },
        output: (rows.get(key) ?? null) as KvOutput,
      }));
  });
}

export function violationIn(history: History): string | undefined {
  const malformed = (history as ShardHistory).find(
    ({ input, outcome, output }) =>
      input.type === 'scan' && outcome === 'ok' && !isWellFormed(input, output as readonly Row[]),
  );
  if (malformed === undefined) return kvViolation(withScansAsGets(history as ShardHistory));
  return `${JSON.stringify(malformed.input)} returned ${JSON.stringify(malformed.output)}`;
}

export const condition: Condition = {
  name: 'linearizable for each key, with scans in order',
  judge({ world }) {
    const words = violationIn(toHistory(world.history));
    return words === undefined
      ? { verdict: 'ok' }
      : { verdict: 'violation', broken: 'linearizability', words };
  },
};
