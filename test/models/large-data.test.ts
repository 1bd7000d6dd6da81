/**
 * Stores are given more data than a frame carries. No message, record or compacted record may
 * exceed a frame.
 */
import { expect, test } from 'vitest';
import { offersOf } from '../../harness/conformance/replay/offers.ts';
import { applyDetailed } from '../../harness/simulation/apply.ts';
import { pendingSyncs } from '../../harness/simulation/disk.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import type { World } from '../../harness/simulation/world.ts';
import { encodedBytesMax } from '../../impl/runtime/cbor.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { isWhole } from '../effort.ts';
import { contentOf, withContent } from './offers.ts';

const megabyte = 'v'.repeat(1e6);
const valueFields = new Set(['value', 'body', 'text', 'elem']);
const keyFields = new Set(['key', 'tenant']);

/** The operation with values of 1 MB, under keys of its own. */
function inflated(value: unknown, index: number, field = ''): unknown {
  if (valueFields.has(field) && value !== null) return megabyte;
  if (keyFields.has(field)) return `${value}${index}`;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => inflated(item, index));
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [name, inflated(part, index, name)]),
  );
}

/** A lower bound of the encoded size, which is quick to compute. */
function textLength(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  const parts = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  return parts.reduce((sum: number, part) => sum + textLength(part), 0);
}

function dueIn({ nodes, network }: World): Event | undefined {
  for (const [node, { disk }] of nodes) {
    const [tag] = pendingSyncs(disk);
    if (tag !== undefined) return { type: 'sync', node, tag };
  }
  const [message] = network.inFlight;
  return message && { type: 'deliver', message };
}

const names = [
  'two-phase-locking',
  'primary-backup',
  'range-partitioning',
  'message-broker',
  'live-migration',
  'schema-evolution',
  'consistent-hashing',
  'broadcast',
  'crdts',
  'dynamo-store',
  'lease-cache',
  'paxos',
].slice(0, isWhole ? undefined : 2);
const stores = await Promise.all(names.map(locateModel));

test.each(stores)('$name', ({ replay, run }) => {
  const protocol = run?.protocol?.() ?? replay.protocol;
  const link = () => ({ order: 'fifo', lossy: true, duplicating: false }) as const;
  let world = createWorld(protocol, { link });
  let largest = 0;
  const take = (first: Event): void => {
    let event: Event | undefined = first;
    for (let count = 0; event !== undefined && count < 200; count++, event = dueIn(world)) {
      const step = applyDetailed(world, event);
      world = step?.after ?? world;
      largest = Math.max(
        largest,
        ...(step?.effects ?? []).filter(({ kind }) => kind !== 'complete').map(textLength),
      );
    }
  };
  const workload = (now: World) => [
    ...(run?.operator?.(now) ?? []),
    ...(run?.workload ?? replay.workload)(now),
  ];
  const writes = offersOf({ ...replay, protocol, workload }, 1)
    .map(({ event }) => event)
    .filter((event) => event.type === 'call' && textLength(inflated(contentOf(event), 0)) >= 1e6);
  const stored = (): number =>
    Math.max(...[...world.nodes.values()].map(({ records }) => textLength(records)));
  for (const event of run?.operator?.(world) ?? []) take(event);
  for (let index = 0; index < 36; index++) {
    const write = writes[index % writes.length] as (typeof writes)[number];
    take(withContent(write, inflated(contentOf(write), index)));
  }
  // Timers send what peers lack.
  for (const [node, { timers }] of world.nodes)
    for (const timer of timers.keys()) take({ type: 'timer', node, timer });
  for (const [node, { records }] of world.nodes)
    largest = Math.max(
      largest,
      ...(protocol.program(node).compacted?.(node, records) ?? []).map(textLength),
    );
  expect(stored()).toBeGreaterThan(encodedBytesMax);
  expect(largest).toBeLessThan(encodedBytesMax);
});
