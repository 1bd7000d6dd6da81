/**
 * The mapping to specs/range-partitioning/RangeScan.tla: the keys that exist, and each client's
 * scan. Keys are numbered from 1.
 */
import { type ActionOf, defineSignature, type MappingContext, type World } from 'lockstep/model';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import type { Client, OpenScan } from '../../impl/range-partitioning/client.ts';
import {
  type Entry,
  keyName,
  type Message,
  type MessageOf,
  type Row,
  type Scan,
} from '../../impl/range-partitioning/message.ts';
import { mapOf } from '../lib/collections.ts';
import { messagesIn } from '../lib/step-io.ts';
import { sent, serverOf, serversOf } from './projection.ts';
import { keysOf } from './settings.ts';

const spec = defineSignature({
  module: 'RangeScan',
  variables: ['live', 'scan', 'pages'],
  actions: {
    Put: ['key'],
    Delete: ['key'],
    BeginScan: ['c', 'from', 'to'],
    ReadPage: ['c', 'from', 'next'],
    TakePage: ['c', 'page'],
    EndScan: ['c'],
  },
});
type Action = ActionOf<typeof spec>;

const idle = { from: 0, cursor: 0, to: 0, rows: [] };

/** `null` is the position after the last key. */
function positionOf(world: World, key: string | null): number {
  const keys = keysOf(world);
  return (key === null ? keys.length : keys.indexOf(key)) + 1;
}

const positionsOf = (world: World, rows: readonly Row[]): readonly number[] =>
  rows.map(([key]) => positionOf(world, key));

/** A key exists unless its newest entry, on whichever server, is a tombstone. */
function liveIn(world: World): readonly number[] {
  const servers = serversOf(world).map((name) => serverOf(world, name));
  return keysOf(world).flatMap((key, index) => {
    let newest: Entry = { version: 0, value: null };
    for (const { entries } of servers) {
      const entry = valueAt(entries, keyName(key));
      if (entry !== undefined && entry.version > newest.version) newest = entry;
    }
    return newest.value === null ? [] : [index + 1];
  });
}

function scanOf(world: World, client: string): (OpenScan & { number: number }) | undefined {
  const state = world.nodes.get(client)?.state as Client | undefined;
  return state?.open?.type === 'scan' ? { ...state.open, number: state.number } : undefined;
}

/** Nothing, unless the page is for its client's open scan. */
function pageOf(world: World, { dest, number, from, next, rows }: MessageOf<'Page'>) {
  const scan = scanOf(world, dest);
  if (scan?.number !== number) return [];
  const position = (key: string | null): number => positionOf(world, key);
  return [
    { from: position(from), next: position(next ?? scan.to), rows: positionsOf(world, rows) },
  ];
}

function stateOfScan(world: World, client: string): object {
  const scan = scanOf(world, client);
  if (scan === undefined) return idle;
  const called = world.history.findLast(({ process }) => process === client)?.operation as Scan;
  return {
    from: positionOf(world, called.from),
    cursor: positionOf(world, scan.from),
    to: positionOf(world, called.to),
    rows: positionsOf(world, scan.rows),
  };
}

export const scanMapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { clients } = world.protocol;
    const all = sent(world, 'Page');
    const pagesFor = (client: string): ReadonlySet<object> =>
      new Set(all.flatMap((page) => (page.dest === client ? pageOf(world, page) : [])));
    return {
      live: new Set(liveIn(world)),
      scan: mapOf(clients, (client) => stateOfScan(world, client)),
      pages: mapOf(clients, (client) => pagesFor(client)),
    };
  },
  actions: {
    call: actionsOf,
    deliver: actionsOf,
    input: actionsOf,
    crash: ({ before, node }) => (scanOf(before, node) ? [['EndScan', node]] : []),
  },
});

function actionsOf(context: MappingContext): readonly Action[] {
  const { node, event, effects, before, after } = context;
  if (after.protocol.clients.includes(node)) return 'crashAfter' in event ? [] : ofClient(context);
  if (event.type === 'deliver' && event.message.type === 'Request') {
    const old = liveIn(before);
    const next = liveIn(after);
    return [
      ...next.filter((key) => !old.includes(key)).map((key): Action => ['Put', key]),
      ...old.filter((key) => !next.includes(key)).map((key): Action => ['Delete', key]),
    ];
  }
  return messagesIn<Message>(effects).flatMap((message) => {
    if (message.type !== 'Page') return [];
    return pageOf(after, message).map(
      ({ from, next }): Action => ['ReadPage', message.dest, from, next],
    );
  });
}

function ofClient({ node, event, before, after }: MappingContext): readonly Action[] {
  const old = scanOf(before, node);
  const next = scanOf(after, node);
  if (next === undefined) return old === undefined ? [] : [['EndScan', node]];
  if (old === undefined)
    return [['BeginScan', node, positionOf(after, next.from), positionOf(after, next.to)]];
  if (old.from === next.from || event.type !== 'deliver') return [];
  return pageOf(before, event.message as MessageOf<'Page'>).map((page) => ['TakePage', node, page]);
}
