/**
 * A recorded data folder as text: its files compressed, and what the release that wrote it answered
 * after a restart.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { NodeId, Outcome, Protocol, Time } from '../../../impl/protocol.ts';
import type { openNode } from '../../../impl/runtime/node.ts';
import type { Stored } from './calm-run.ts';

export interface Fixture {
  /** How many operations were acknowledged while the folder was written. */
  readonly acknowledged: number;
  /** The wall clock in ticks when the nodes had stopped. Default: 0. */
  readonly wall?: number;
  /** For each node, how many records it has and whether its disk changes its first state. */
  readonly nodes: readonly (readonly [NodeId, number, boolean])[];
  /** Calls after a restart, in order, with their outcomes. */
  readonly answers: readonly (readonly [NodeId, unknown, Outcome])[];
  /** Whether a cluster with empty disks answers these calls differently. */
  readonly answersShowData: boolean;
  /**
   * If they do not: the values that the disks put into the first states, as `restoredValues` lists
   * them.
   */
  readonly restored: readonly string[];
  /** Base64 of the Brotli-compressed JSON of `[path, content as latin1][]`. */
  readonly files: string;
}

const zero: Time = { monotonic: 0, wall: 0 };

export function packed(folder: string): string {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((path) => [relative(folder, path), readFileSync(path, 'latin1')]);
  return brotliCompressSync(JSON.stringify(files)).toString('base64');
}

export function unpack({ files }: Pick<Fixture, 'files'>, folder: string): void {
  const text = brotliDecompressSync(Buffer.from(files, 'base64')).toString();
  for (const [path, content] of JSON.parse(text) as readonly [string, string][]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, 'latin1');
    // Every node has this folder, but an empty one is not packed.
    if (basename(path) === 'records')
      mkdirSync(join(folder, dirname(path), 'files'), { recursive: true });
  }
}

/**
 * Opens each node's folder with `open`, and returns what its program is started with. The program
 * takes no step.
 */
export async function disksIn(
  folder: string,
  protocol: Protocol,
  open: typeof openNode,
): Promise<ReadonlyMap<NodeId, Stored>> {
  const disks = new Map<NodeId, Stored>();
  const start = (self: NodeId, records: Stored['records'], files: Stored['files']) => {
    disks.set(self, { records, files });
    return { state: null, effects: [] };
  };
  for (const self of protocol.nodes) {
    const node = await open({
      protocol: { ...protocol, program: (name) => ({ ...protocol.program(name), start }) },
      self,
      folder: join(folder, 'nodes', self),
      cluster: 'fixture',
      onHalt() {},
    });
    node.start(new Map());
    node.close();
  }
  return disks;
}

export function summaryOf(
  protocol: Protocol,
  disks: ReadonlyMap<NodeId, Stored>,
): Fixture['nodes'] {
  return [...disks].map(([node, { records, files }]) => {
    const program = protocol.program(node);
    const empty = program.start(node, [], new Map(), zero).state;
    return [
      node,
      records.length,
      !isDeepStrictEqual(program.start(node, records, files, zero).state, empty),
    ];
  });
}

/**
 * Each text, number and boolean in the nodes' first states, with its node. The shape of a state may
 * change; its data may not.
 */
export function restoredValues(
  protocol: Protocol,
  disks: ReadonlyMap<NodeId, Stored>,
): readonly string[] {
  return [...disks].flatMap(([node, { records, files }]) => {
    const program = protocol.program(node);
    const empty = new Set(valuesIn(program.start(node, [], new Map(), zero).state));
    const values = new Set(valuesIn(program.start(node, records, files, zero).state));
    return [...values].filter((value) => !empty.has(value)).map((value) => `${node} ${value}`);
  });
}

function valuesIn(value: unknown): readonly string[] {
  if (typeof value === 'function' || value === undefined || value === null) return [];
  if (typeof value !== 'object') return [String(value)];
  return (
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.values(value)
  ).flatMap(valuesIn);
}
