/**
 * Recognises event files written by Lockstep's first release. It wrote a compare-and-set that
 * returned false as `:fail`, which in Jepsen means that nothing happened. Such files have no
 * mark of their version, so their shape is only the ground for a guess (guesses.ts):
 *
 *     {:process "c1", :type :fail, :f :cas, :key "x", :value [1 2]}
 *
 * - Every line has exactly these fields in this order, in EDN or JSON. Only the key is optional.
 * - Processes have names instead of numbers, and there is no nemesis.
 * - Every invocation is completed.
 * - An `:info` comes just before the next event of its process, or at the end of the history.
 */
import type { HistoryEvent } from './events.ts';

// The parts of the two patterns for a line.
const string = String.raw`"(?:[^"\\]|\\.)*"`;
const number = String.raw`-?\d[^ ,\]}]*`;
const flatList = String.raw`\[[^[\]]*\]`;
/** The balances of a bank. */
const flatMap = String.raw`\{[^{}]*\}`;
const key = String.raw`(\d+|${string})`;
const value = `(nil|null|true|false|${number}|${string}|${flatList}|${flatMap})`;

const ednLine = new RegExp(
  `^\\{:process ${string}, :type :\\w+, :f :[a-z-]+, (:key ${key}, )?:value ${value}\\}$`,
);
const jsonLine = new RegExp(
  `^\\{"process":${string},"type":"\\w+","f":"[a-z-]+",("key":${key},)?"value":${value}\\}$`,
);

/** `events` are the client events that were read from `text`. */
export function isOfFirstRelease(text: string, events: readonly HistoryEvent[]): boolean {
  const shape = text.startsWith('{:') ? ednLine : jsonLine;
  const lines = text.trimEnd().split(/\r?\n/);
  const hasOnlyClientEvents = lines.length === events.length;
  if (!hasOnlyClientEvents || !lines.every((line) => shape.test(line))) return false;
  return (
    areAllCompleted(events) && events.every((event, at) => isPlacedAsWritten(event, events[at + 1]))
  );
}

function areAllCompleted(events: readonly HistoryEvent[]): boolean {
  const waitingProcesses = new Set<string>();
  for (const { type, process } of events) {
    if (type === 'invoke') waitingProcesses.add(process);
    else waitingProcesses.delete(process);
  }
  return waitingProcesses.size === 0;
}

/** The `:info` events at the end of a history follow each other. */
function isPlacedAsWritten(
  { type, process }: HistoryEvent,
  next: HistoryEvent | undefined,
): boolean {
  return type !== 'info' || next === undefined || next.type === 'info' || next.process === process;
}
