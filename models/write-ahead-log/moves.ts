/** The moves of the scenarios of the write-ahead log. */
import { arrive, call, type Move } from 'lockstep/model';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';

export const write =
  (client: string, values: Readonly<Record<string, string>>): Move =>
  () => [call(client, { type: 'write', values })];
export const timer =
  (name: string, node: string = storeName): Move =>
  () => [{ type: 'timer', node, timer: name }];
export const synced =
  (tag: string): Move =>
  () => [{ type: 'sync', node: storeName, tag }];
export const crash = (): Move => () => [{ type: 'crash', node: storeName }];

export const deliver = (type: string, source: string, dest: string): Move =>
  arrive(`${type} ${source} ${dest}`)[0] as Move;

/** The syncs with which a new or restarted store rewrites its ring. */
export const boot: readonly Move[] = [
  synced('control file'),
  synced('control name'),
  synced('segment'),
  synced('segment'),
];
const format: readonly Move[] = [synced('format')];

/** A put arrives and is answered. */
export const put = (client: string): readonly Move[] => [
  deliver('Put', client, storeName),
  deliver('Reply', storeName, client),
];
export const sync: readonly Move[] = [timer('sync'), synced('log')];

export const ready: readonly Move[] = [...format, ...boot];
export const commit = (client: string): Move => deliver('Commit', client, storeName);
export const hear = (client: string): Move => deliver('Reply', storeName, client);
export const flushed = (page: string): readonly Move[] => [timer(`flush ${page}`), synced('page')];
/** Flushes the page if its timer is set. */
export const flushIfDue =
  (page: string): Move =>
  ({ nodes }) => {
    const name = `flush ${page}`;
    const isDue = nodes.get(storeName)?.timers.has(name) === true;
    return isDue ? [{ type: 'timer', node: storeName, timer: name }] : [];
  };
export const cut: readonly Move[] = [
  timer('checkpoint'),
  synced('control file'),
  synced('control name'),
];
/** A transaction on one or two pages, up to its commit record. */
export const committing = (client: string, ...pages: readonly string[]): readonly Move[] => [
  write(client, Object.fromEntries(pages.map((page) => [page, `${client}1`]))),
  ...pages.flatMap(() => put(client)),
  commit(client),
];
