/**
 * The limits of the runtime (impl/runtime), for worlds with the option `runtimeLimits`: what would
 * stop a real node, or be refused by it, is a ProgramError. The option changes no data, so a
 * run has the same events with and without it.
 */
import type { Effect, NodeId } from '../../impl/protocol.ts';
import { encodedBytesMax, fromBytes, toBytes } from '../../impl/runtime/cbor.ts';
import type { Event } from './event.ts';
import { callProgram, ProgramError } from './program-error.ts';
import { sameData } from './same.ts';
import type { World, WorldOptions } from './world.ts';

/** A record shares its frame with its number (impl/runtime/record-file.ts). */
const recordBytesMax = encodedBytesMax - 4;

const encodesAll = Symbol('encodes all');

/**
 * The options of a world that also encodes ordinary data, whose size is otherwise only estimated.
 */
export function alwaysEncoding(options: WorldOptions = {}): WorldOptions {
  return { ...options, ...{ [encodesAll]: true } };
}

/** Messages and records must survive the runtime's encoding, and fit into one frame. */
export function checkEffects(world: World, node: NodeId, effects: readonly Effect[]): void {
  if (world.options.runtimeLimits !== true) return;
  for (const effect of effects) {
    if (effect.kind === 'send')
      check(world, node, `the message ${effect.message.type}`, effect.message, encodedBytesMax);
    if (effect.kind === 'persist') check(world, node, 'a record', effect.record, recordBytesMax);
  }
}

/** The same for the records that `compacted` has returned. */
export function checkCompacted(world: World, node: NodeId, records: readonly unknown[]): void {
  if (world.options.runtimeLimits !== true) return;
  for (const record of records)
    check(world, node, 'a record from `compacted`', record, recordBytesMax);
}

/** The runtime passes on no operation or input that the protocol calls invalid. */
export function checkValid({ options, protocol }: World, event: Event): void {
  if (options.runtimeLimits !== true || (event.type !== 'call' && event.type !== 'input')) return;
  const [validator, problem] = callProgram(event.node, () =>
    event.type === 'call'
      ? ['validateOperation', protocol.validateOperation?.(event.operation, event.node)]
      : ['validateInput', protocol.validateInput?.(event.input, event.node)],
  );
  if (problem !== undefined)
    throw new ProgramError(event.node, `${validator} refuses what the model generates: ${problem}`);
}

function check(world: World, node: NodeId, what: string, value: unknown, bytesMax: number): void {
  if (encodedBytesAtMost(value) <= bytesMax && !(encodesAll in world.options)) return;
  const problem = problemOf(value, bytesMax);
  if (problem !== undefined)
    throw new ProgramError(node, `the runtime cannot carry ${what}: ${problem}`);
}

function problemOf(value: unknown, bytesMax: number): string | undefined {
  try {
    const bytes = toBytes(value);
    if (bytes.length > bytesMax) return `${bytes.length} bytes, and a frame carries ${bytesMax}`;
    return sameData(value, fromBytes(bytes)) ? undefined : 'decoding gives another value';
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** The longest head of a CBOR item, which is also the longest number. */
const headBytes = 9;
const ordinaryDepthMax = 20;

/**
 * An upper bound on the encoding of ordinary JSON-like data, which the runtime always carries
 * unchanged. Infinity for anything else, which must be encoded to know.
 */
export function encodedBytesAtMost(value: unknown, depth = 0): number {
  // Three bytes hold any UTF-16 unit, and the second head is the tag of unpaired surrogates.
  if (typeof value === 'string') return 2 * headBytes + 3 * value.length;
  if (value === null || typeof value === 'number' || typeof value === 'boolean') return headBytes;
  if (typeof value !== 'object' || depth === ordinaryDepthMax) return Infinity;
  if (!Array.isArray(value)) return recordBytesAtMost(value as Record<string, unknown>, depth);
  let bytes = headBytes;
  for (let at = 0; at < value.length && bytes <= encodedBytesMax; at++)
    bytes += encodedBytesAtMost(value[at], depth + 1);
  return bytes <= encodedBytesMax ? bytes : Infinity;
}

function recordBytesAtMost(record: Readonly<Record<string, unknown>>, depth: number): number {
  if (Object.getPrototypeOf(record) !== Object.prototype) return Infinity;
  let bytes = headBytes;
  for (const name in record) {
    const field = record[name];
    if (name === '__proto__' || bytes > encodedBytesMax) return Infinity;
    if (field !== undefined)
      bytes += encodedBytesAtMost(name) + encodedBytesAtMost(field, depth + 1);
  }
  return bytes;
}
