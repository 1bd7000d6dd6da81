/**
 * Estimated sizes of messages, states and disks. A number always counts as four bytes, so a counter
 * does not grow.
 */
import { filesOf } from '../../simulation/disk.ts';
import type { Growth } from '../model/soak-scope.ts';
import type { Machine } from './machine.ts';

export function bytesOf(value: unknown): number {
  if (typeof value === 'string') return value.length + 1;
  if (typeof value !== 'object' || value === null) return typeof value === 'number' ? 4 : 1;
  let bytes = 1;
  if (value instanceof Map) for (const [key, item] of value) bytes += bytesOf(key) + bytesOf(item);
  else if (Array.isArray(value) || value instanceof Set)
    for (const item of value) bytes += bytesOf(item);
  else for (const name in value) bytes += name.length + bytesOf(value[name as keyof object]);
  return bytes;
}

/**
 * The size of a cluster's states or disks at one moment. Each part is named by its node and its
 * field, type or file.
 */
export interface Sizes {
  readonly bytes: number;
  readonly parts: ReadonlyMap<string, number>;
}

type Part = readonly [name: string, bytes: number];

export function sizesOf(
  what: 'stateGrowth' | 'diskGrowth',
  machines: Iterable<Machine>,
  except: Growth['except'] = {},
): Sizes {
  const excepted = Object.keys(except);
  const parts = new Map<string, number>();
  let bytes = 0;
  for (const machine of machines) {
    const own = what === 'stateGrowth' ? fieldsOf(machine.state, []) : diskParts(machine);
    for (const [name, size] of own) {
      if (excepted.some((prefix) => `${name}.`.startsWith(`${prefix}.`))) continue;
      const key = `${machine.name} ${name}`;
      parts.set(key, (parts.get(key) ?? 0) + size);
      bytes += size;
    }
  }
  return { bytes, parts };
}

const fieldDepthMax = 3;

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !(Symbol.iterator in value);
}

function fieldsOf(value: unknown, path: readonly string[]): readonly Part[] {
  if (!isRecord(value) || path.length === fieldDepthMax)
    return [[path.join('.') || 'state', bytesOf(value)]];
  return Object.entries(value).flatMap(([name, item]): readonly Part[] => {
    const inner = [...path, name];
    // A key with a digit is data, such as an ID. The names of fields would only dilute the growth.
    return [[inner.join('.'), /\d/.test(name) ? bytesOf(name) : 0], ...fieldsOf(item, inner)];
  });
}

function diskParts(machine: Machine): readonly Part[] {
  const records = machine.compacted().map((record): Part => [typeOf(record), bytesOf(record)]);
  const files = [...filesOf(machine.disk)].map(
    ([file, bytes]): Part => [file.replace(/\d+/g, '*'), bytes.length],
  );
  return [...records, ...files];
}

/** A record's `type` or `kind`, or else its first field. */
function typeOf(record: unknown): string {
  if (!isRecord(record)) return 'record';
  const { type, kind } = record;
  const name = type ?? kind;
  return typeof name === 'string' ? name : (Object.keys(record)[0] ?? 'record');
}
