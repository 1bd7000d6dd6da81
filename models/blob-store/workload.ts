/**
 * The workloads of the blob store: clients' operations, and an operator who starts scans and closes
 * extents.
 */
import { call, type Event, freeClients, input, type World } from 'lockstep/model';
import type { Custodian } from '../../impl/blob-store/custodian.ts';
import type { Operation } from '../../impl/blob-store/message.ts';
import { etagFor } from './blob-map.ts';
import { isCustodian } from './cluster.ts';
import { keysOf } from './settings.ts';

export const put = (client: string, value: string, key = 'photo'): Event =>
  call(client, { type: 'put', key, value });
export const get = (client: string, key = 'photo'): Event => call(client, { type: 'get', key });
export const scan = input('custodian', { type: 'scan' });
export const close = (extent: number): Event => input('custodian', { type: 'close', extent });

/**
 * The first key is hot. Values are distinct, except an empty and a repeated one. A character of two
 * bytes may lie across two blocks.
 */
function operationsAt(world: World): readonly Operation[] {
  const turn = world.history.length;
  const keys = keysOf(world);
  const key = keys[Math.max(0, (turn % 4) - 1)] as string;
  const last = world.history
    .flatMap(({ operation }) => operation as Operation)
    .findLast((operation) => operation.type === 'put' && operation.key === key);
  const previous = last?.type === 'put' ? last.value : undefined;
  const value = [
    `${turn}`,
    `${turn}aé`,
    `${turn}bc`,
    `${turn}aé`,
    previous ?? `${turn}`,
    `${turn}b`,
    '',
  ][turn % 7] as string;
  const written: Operation = { type: 'put', key, value };
  const hot = keys[0] as string;
  const replaced: Operation = { type: 'put', key: hot, value: `${turn}ab${turn}` };
  if (turn === 0) return [written, replaced];
  const ifMatch = [etagFor(previous), null, etagFor(previous), etagFor('other')][
    (turn + (turn >> 2)) % 4
  ] as string | null;
  const after = turn % 3 === 0 ? { after: keys[turn % 2] as string } : {};
  const listing: Operation = {
    type: 'list',
    prefix: key.slice(0, turn % 5),
    limit: 1 + (turn % 3),
    ...after,
  };
  return [
    written,
    { ...written, ifMatch },
    { type: 'get', key },
    turn % 3 === 1 ? { type: 'delete', key } : listing,
    replaced,
    { type: 'get', key: hot },
  ];
}

export function calls(world: World, callsMax: number): readonly Event[] {
  const clients = freeClients(world, callsMax);
  const operations = clients.length > 0 ? operationsAt(world) : [];
  return clients.flatMap((client) => operations.map((operation) => call(client, operation)));
}

/** The operator scans at any time, and may close the extent that is open longest. */
export function anything(world: World): readonly Event[] {
  const inputs = [...world.nodes].flatMap(([node, { up, state }]) => {
    if (!up || !isCustodian(node) || world.history.length === 0) return [];
    const { manager, survey } = state as Custodian;
    if (manager.open !== undefined) return [];
    const open = survey?.find(({ status }) => status === 'open');
    return [
      input(node, { type: 'scan' }),
      ...(open ? [input(node, { type: 'close', extent: open.id })] : []),
    ];
  });
  return [...calls(world, 8), ...inputs];
}
