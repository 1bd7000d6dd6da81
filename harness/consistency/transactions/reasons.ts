/**
 * Describes a dependency between two transactions, naming keys and values. The dependency graph
 * stores only edge kinds, so the key is looked up here, for the few edges that are shown.
 */
import { printable } from '../../printable.ts';
import type { Fault } from '../faults.ts';
import { whereabouts } from '../whereabouts.ts';
import type { Forced } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import type { Step } from './cycles.ts';
import { kinds, slotOf } from './dependencies.ts';
import type { Access, Transaction } from './transactions.ts';

/** Reads as the end of "T1 comes before T2, because ...". */
export function reasonOf(compiled: Compiled, step: Step, forced: readonly Forced[]): string {
  const { from, to, kind } = step;
  const { transactions } = compiled;
  switch (kind) {
    case kinds.session:
      return transactions[from]!.process === transactions[to]!.process
        ? `T${from} came before T${to} in process ${printable(transactions[from]!.process)}`
        : followsReason(compiled, from, to);
    case kinds.realTime:
      return `T${from} had returned before T${to} began`;
    case kinds.follows:
      return followsReason(compiled, from, to);
    case kinds.wr:
      return readReason(compiled, from, to);
    case kinds.forced: {
      const why = forced.find(({ first, second }) => first === from && second === to);
      return why === undefined ? 'a read requires this order' : forcedReason(compiled, why);
    }
    case kinds.ww:
      return writeReason(compiled, step, forced);
    default:
      return overwriteReason(compiled, step, forced);
  }
}

/** Names the earlier read by which the session of `to` saw `from`. */
function followsReason(compiled: Compiled, from: number, to: number): string {
  const { process } = compiled.transactions[to]!;
  const reader = earlierReader(compiled, from, to);
  return `process ${printable(process)} had read T${from}'s write${reader === undefined ? '' : ` in T${reader}`}`;
}

/** The last transaction of the session of `t`, up to `t`, that read from the writer. */
export function earlierReader(compiled: Compiled, writer: number, t: number): number | undefined {
  const { process } = compiled.times;
  for (let reader = t; reader >= 0; reader--)
    if (process[reader] === process[t] && keysRead(compiled, reader, writer).length > 0)
      return reader;
  return undefined;
}

/** `T3 read x from T0 though T1, which writes x, was seen by T3 in y`. */
export function forcedReason(compiled: Compiled, forced: Forced): string {
  const { first, second, reader, key, chain = [] } = forced;
  const name = nameOf(compiled, key);
  const read = `read ${name} from ${second === initial ? 'the initial state' : `T${second}`}`;
  if (chain.length === 2 && chain[0]!.kind === kinds.wr && chain[1]!.kind === kinds.session) {
    const saw = `process ${printable(compiled.transactions[reader]!.process)} saw T${first} in T${chain[0]!.to}`;
    const write = written(compiled, first, key);
    // A read of another write may be in order: only the whole cycle shows that one read is stale.
    return second === initial
      ? `${saw}; later, in T${reader}, it missed ${write} and ${read}`
      : `${saw}; later, in T${reader}, it ${read}, which must therefore follow ${write}`;
  }
  return `T${reader} ${read} though T${first}, which writes ${name}, ${mustSee(compiled, forced)}`;
}

function mustSee(compiled: Compiled, { first, reader, chain = [], isTimed }: Forced): string {
  const key = keysRead(compiled, reader, first)[0];
  if (key !== undefined) return `was seen by T${reader} in ${nameOf(compiled, key)}`;
  const one = compiled.transactions[first]!;
  const other = compiled.transactions[reader]!;
  if (chain.length > 1)
    return `had to be visible to it (${chain.map((step) => reasonOf(compiled, step, [])).join('; ')})`;
  if (one.process === other.process && first < reader)
    return `came before it in process ${printable(one.process)}`;
  return isTimed ? `had returned before T${reader} began` : 'had to be visible to it';
}

function readReason(compiled: Compiled, from: number, to: number): string {
  const key = keysRead(compiled, to, from)[0];
  if (key === undefined) return `T${to} read from T${from}`;
  return `T${to} read ${written(compiled, from, key)}`;
}

function writeReason(compiled: Compiled, step: Step, forced: readonly Forced[]): string {
  const { from, to } = step;
  const keys = commonKeys(compiled, from, to);
  const read = keys.find((key) => keysRead(compiled, to, from).includes(key));
  if (read !== undefined && compiled.model === 'rw-register')
    return `T${to} read ${written(compiled, from, read)} and wrote ${value(compiled, to, read)} over it`;
  const key = keys.find((each) => isBefore(compiled, each, from, to)) ?? read ?? keys[0];
  const why = forced.find(({ first, second }) => first === from && second === to);
  if (key === undefined || (compiled.model === 'rw-register' && why !== undefined))
    return why === undefined ? `T${from} wrote before T${to}` : forcedReason(compiled, why);
  const how =
    compiled.model === 'list-append' ? witnessed(compiled, key, to) : inTime(compiled, step);
  return `${written(compiled, to, key)} comes after ${written(compiled, from, key)}${how}`;
}

/** Why the second of two writers had to see the first. */
function inTime({ transactions }: Compiled, { from, to, isUntimed }: Step): string {
  const one = transactions[from]!;
  const other = transactions[to]!;
  if (one.return >= other.invoke || (isUntimed && one.process !== other.process)) return '';
  return one.process === other.process
    ? `, which came before it in process ${printable(one.process)}`
    : `, as T${from} had returned before T${to} began`;
}

function overwriteReason(compiled: Compiled, step: Step, forced: readonly Forced[]): string {
  const { from, to } = step;
  const { reads } = compiled;
  const overwritten: number[] = [];
  for (let slot = reads.first[from]!; slot < reads.first[from + 1]!; slot++)
    if (slotOf(compiled, to, reads.key[slot]!) !== -1 && reads.from[slot] !== to)
      overwritten.push(slot);
  const isOrdered = (slot: number) => {
    const key = reads.key[slot]!;
    const source = reads.from[slot]!;
    if (isBefore(compiled, key, source, to) || keysRead(compiled, to, source).includes(key))
      return true;
    return forced.some((one) => one.first === source && one.second === to);
  };
  const isTimed = (slot: number) =>
    reads.from[slot] !== initial && inTime(compiled, { ...step, from: reads.from[slot]! }) !== '';
  const slot = overwritten.find(isOrdered) ?? overwritten.find(isTimed);
  if (slot === undefined) return `T${from} did not see T${to}`;
  const key = reads.key[slot]!;
  const source = reads.from[slot]!;
  const read = `T${from} read ${nameOf(compiled, key)} as ${shown(compiled, from, key)}`;
  const missed = `${read}, without ${written(compiled, to, key)}`;
  if (compiled.model === 'list-append' || source === initial) return missed;
  return `${read}, which ${written(compiled, to, key)} replaced (${writeReason(compiled, { ...step, from: source }, forced)})`;
}

/** Whether the history shows that the first writer (or the initial version) precedes the second. */
function isBefore(compiled: Compiled, key: number, first: number, second: number): boolean {
  const known = compiled.known[key]!;
  const a = known.indexOf(first);
  const b = known.indexOf(second);
  if (first === initial) return b !== -1 || compiled.open[key]!.includes(second);
  if (a === -1) return false;
  return b === -1 ? compiled.open[key]!.includes(second) : a < b;
}

function commonKeys({ writes }: Compiled, a: number, b: number): number[] {
  const keysOf = (t: number) => [...writes.key.subarray(writes.first[t]!, writes.first[t + 1]!)];
  const others = new Set(keysOf(b));
  return keysOf(a).filter((key) => others.has(key));
}

function keysRead({ reads }: Compiled, reader: number, from: number): number[] {
  const keys: number[] = [];
  for (let slot = reads.first[reader]!; slot < reads.first[reader + 1]!; slot++)
    if (reads.from[slot] === from) keys.push(reads.key[slot]!);
  return keys;
}

/** Names a transaction that read a list containing the writer's append. */
function witnessed(compiled: Compiled, key: number, writer: number): string {
  const last = lastValue(compiled, writer, key);
  const name = compiled.keys[key]!;
  for (const [t, { accesses, outcome }] of compiled.transactions.entries()) {
    if (outcome !== 'ok') continue;
    const list = accesses.find((one) => isListWith(one, name, last))?.value;
    if (list !== undefined) return `, as T${t} read it: ${valueText(list)}`;
  }
  return ', which was observed while this append was not';
}

function isListWith({ type, key, value: list }: Access, name: string | number, element: unknown) {
  return type === 'read' && key === name && Array.isArray(list) && list.includes(element as never);
}

function lastValue({ transactions, keys }: Compiled, writer: number, key: number) {
  const own = transactions[writer]!.accesses.filter(
    (one) => one.type !== 'read' && one.key === keys[key],
  );
  return own.at(-1)?.value;
}

/** `T1's append of 2 to "x"`. */
function written(compiled: Compiled, writer: number, key: number): string {
  const what = compiled.model === 'list-append' ? 'append' : 'write';
  return `T${writer}'s ${what} of ${value(compiled, writer, key)} to ${nameOf(compiled, key)}`;
}

const value = (compiled: Compiled, writer: number, key: number) =>
  valueText(lastValue(compiled, writer, key));

const nameOf = ({ keys }: Compiled, key: number) => printable(String(keys[key]));

/** The first value that the transaction read from the key. */
function shown({ transactions, keys }: Compiled, reader: number, key: number): string {
  const read = transactions[reader]!.accesses.find(
    (one) => one.type === 'read' && one.key === keys[key] && one.value !== undefined,
  );
  return valueText(read?.value);
}

const listShown = 12;

/** Formats a value. Only the end of a long list is shown. */
function valueText(what: unknown): string {
  if (!Array.isArray(what)) return what === undefined ? '?' : JSON.stringify(what);
  const end = what.slice(-listShown).map((one) => JSON.stringify(one));
  return `[${what.length > listShown ? '... ' : ''}${end.join(' ')}]`;
}

/** `append x 1, read y [2]   (process 1, aborted, line 8, time 50, during kill)`. */
export function transactionText(transaction: Transaction, faults: readonly Fault[]): string {
  const { outcome, process } = transaction;
  const how = { ok: '', fail: 'aborted', info: 'of unknown outcome' }[outcome];
  const details = [`process ${process}`, how, whereabouts(transaction, faults)];
  return `${accessesText(transaction)}   (${printable(details.filter((part) => part !== '').join(', '))})`;
}

/** `append x 1, read y [2]`. */
export function accessesText({ accesses }: Pick<Transaction, 'accesses'>): string {
  const parts = accesses.map(({ type, key, value: what }) => {
    const seen = type === 'read' && what === undefined ? '' : ` ${valueText(what)}`;
    return `${type} ${key}${seen}`;
  });
  return printable(parts.join(', '));
}
