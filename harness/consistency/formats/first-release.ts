/**
 * Recognises event files written by Lockstep's first release. It wrote a compare-and-set that
 * returned false as `:fail`, which in Jepsen means that nothing happened. Such files keep their
 * meaning, and are recognised by their shape: exactly these fields in this order, named instead of
 * numbered processes, no nemesis, every invocation completed, and an `:info` only when its process
 * continues or the history ends.
 */
import type { HistoryEvent } from './events.ts';

/** A scalar, a list of scalars or a bank's balances, followed by the end of the event. */
const value = String.raw`(nil|null|true|false|-?\d[^ ,\]}]*|"(?:[^"\\]|\\.)*"|\[[^[\]]*\]|\{[^{}]*\})\}$`;
const text = String.raw`"(?:[^"\\]|\\.)*"`;
const key = String.raw`(\d+|${text})`;
const edn = new RegExp(
  `^\\{:process ${text}, :type :\\w+, :f :[a-z-]+, (:key ${key}, )?:value ${value}`,
);
const json = new RegExp(
  `^\\{"process":${text},"type":"\\w+","f":"[a-z-]+",("key":${key},)?"value":${value}`,
);

export function isOfFirstRelease(text: string, events: readonly HistoryEvent[]): boolean {
  const shape = text.startsWith('{:') ? edn : json;
  const lines = text.trimEnd().split(/\r?\n/);
  if (lines.length !== events.length || !lines.every((line) => shape.test(line))) return false;
  const open = new Set<string>();
  for (const [at, { type, process }] of events.entries()) {
    if (type === 'invoke') open.add(process);
    else open.delete(process);
    const next = events[at + 1];
    const isExpected = next === undefined || next.type === 'info' || next.process === process;
    if (type === 'info' && !isExpected) return false;
  }
  return open.size === 0;
}
