/**
 * `lockstep run`: runs a cluster of a protocol on this machine, one process per node, until Ctrl-C.
 */
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { World } from '../harness/simulation/api.ts';
import type { NodeId } from '../impl/protocol.ts';
import type { Address } from '../impl/runtime/connection.ts';
import { diskRefused } from '../impl/runtime/node.ts';
import {
  type AddressOptions,
  type ClusterAddresses,
  clusterAddressesOf,
} from './cluster/addresses.ts';
import { Cluster, type ClusterOptions, folderOf } from './cluster/cluster.ts';
import { serveControl } from './cluster/control.ts';
import {
  type FolderUse,
  nestedClusters,
  type TakenFolder,
  takeFolder,
  writeClusterFile,
} from './cluster/data-folder.ts';
import { defaultFolder } from './cluster/default-folder.ts';
import {
  authorityOf,
  type ListenerOptions,
  type OpenListener,
  openListener,
} from './cluster/listen.ts';
import {
  hasListened,
  type ListenOptions,
  listenAddressOf,
  protocolToServe,
  secretIn,
} from './cluster/listen-scope.ts';
import { type Monitor, startMonitor } from './cluster/monitor.ts';
import { removeDeadLocks } from './cluster/node-folders.ts';
import { kindsOf, wordsOf } from './cluster/operation-arguments.ts';
import { answerIn, examplesIn } from './cluster/requests.ts';
import { restarter } from './cluster/restart.ts';
import {
  growsFrom,
  hasFixedSize,
  mayLoseDisk,
  neverCrashes,
  protocolToRun,
  statusLine,
} from './cluster/run-scope.ts';
import { checkStoredNodes, hasFolder, storedStarts } from './cluster/stored-nodes.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { command, foreignCommand, plain, print } from './command/output.ts';
import { type LocatedModel, locateModel } from './models/located-model.ts';
import { blamed } from './models/model-error.ts';
import { shortPath } from './repository.ts';

export interface RunCommandOptions extends AddressOptions, ListenOptions {
  readonly data?: string;
  readonly fresh?: boolean;
  readonly tick: number;
  /** How many servers. */
  readonly nodes?: number;
}

/**
 * For a cluster inside another program: where its nodes run, and what stops it in place of Ctrl-C.
 */
export interface RunHost extends Pick<ClusterOptions, 'openChannel'> {
  readonly stop?: Promise<void>;
}

/** Returns the exit code. */
export async function run(
  word: string,
  options: RunCommandOptions,
  host: RunHost = {},
): Promise<number> {
  const model = await locateModel(word);
  return blamed(model, () => runInFolder(model, options, host));
}

interface Site extends Pick<TakenFolder, 'before'> {
  readonly folder: string;
  readonly use: FolderUse;
  readonly address: Address | undefined;
  readonly places: ClusterAddresses | undefined;
}

async function runInFolder(
  model: LocatedModel,
  options: RunCommandOptions,
  host: RunHost,
): Promise<number> {
  const { data, nodes: servers } = options;
  const address = listenAddressOf(model, options);
  const places = clusterAddressesOf(protocolToRun(model, servers), options);
  const use = folderUse(model, options, places);
  const folder = data === undefined ? await defaultFolder(model.word, use) : resolve(data);
  const { before, lock } = await takeFolder(folder, use);
  try {
    return await runCluster(model, options, { folder, use, before, address, places }, host);
  } finally {
    lock.release();
  }
}

async function runCluster(
  model: LocatedModel,
  options: RunCommandOptions,
  site: Site,
  { stop, ...channel }: RunHost,
): Promise<number> {
  const { data, tick: tickMillis, nodes: servers } = options;
  const { folder, use, address, places } = site;
  const prepared = prepare(model, site, options);
  const { starts, isNew, listening, lost, changesNodes } = prepared;
  const restarts = restarter((node) => cluster.start(node), log);
  const id = randomUUID();
  let isOpen: Promise<boolean> | undefined;
  const control = await serveControl(id, (question) => answerIn(cluster, question, isOpen));
  const note = (pid: number): void => {
    const { nodes, isKept } = use;
    writeClusterFile(folder, {
      protocol: use.protocol,
      cluster: id,
      port: control.port,
      pid,
      starts: [...cluster.starts],
      nodes,
      isKept,
    });
  };
  const isGone = (node: NodeId): boolean =>
    !hasFolder(folder, node) && !mayLoseDisk(model, node, places === undefined);
  const { over, onEnd } = supervisor(model, isGone, restarts.restart, () => cluster.members.size);
  const listeners = { onStart: () => note(process.pid), onEnd, onWarning: log };
  const cluster: Cluster = new Cluster(model, {
    tickMillis,
    servers,
    places,
    listening,
    changesNodes,
    haltsOnBadMessage: false,
    lost,
    ...listeners,
    ...channel,
  });
  const interrupted = (stop ?? signalled()).then(() => false);
  let monitor: Monitor | undefined;
  let listener: Promise<OpenListener> | undefined;
  try {
    isOpen = opened(cluster, folder, starts).then(() => true);
    if (!(await Promise.race([interrupted, over, isOpen]))) return exitCodes.ok;
    print(plain(`${model.name} is running ${dataPhrase(site, starts.size > 0)}; Ctrl-C stops it`));
    monitor = startMonitor(cluster, statusPrinter(cluster, data));
    listener = address && announcedListener(cluster, { address, tickMillis, isNew });
    const failures = [over, monitor.failure, ...(listener ? [listener.then(() => over)] : [])];
    await Promise.race([interrupted, ...failures]);
  } finally {
    listener?.then(({ close }) => close()).catch(() => {});
    monitor?.stop();
    restarts.stop();
    control.close();
    await cluster.end();
    await removeDeadLocks([...cluster.members.keys()].map((node) => folderOf(folder, node)));
    if (existsSync(folder)) note(0);
  }
  print('all nodes have stopped');
  return exitCodes.ok;
}

interface Prepared extends Required<Pick<ClusterOptions, 'listening' | 'lost' | 'changesNodes'>> {
  readonly starts: ReadonlyMap<NodeId, number>;
  readonly isNew: ListenerOptions['isNew'];
}

/** Prints what is amiss in the cluster's folder. Throws CommandError if no node may start. */
function prepare(
  model: LocatedModel,
  { folder, use, before, address }: Site,
  { tick: tickMillis, nodes: servers, origin }: RunCommandOptions,
): Prepared {
  const hadSecret = hasListened(folder);
  const listening = address && { secret: secretIn(folder), origin };
  const protocol = protocolToServe(model, { servers, tickMillis, listening });
  const stored = before === undefined ? storedStarts(folder, protocol) : new Map(before.starts);
  // What is left after --fresh is only the operator's copies of folders.
  const starts = use.isFresh ? new Map<NodeId, number>() : stored;
  const lost = checkStoredNodes(folder, model, { ...use, protocol, tickMillis });
  for (const [node, why] of lost) log(node, `stopped: ${why}; it stays down`);
  for (const node of use.here ?? use.nodes)
    if (starts.has(node) && !lost.has(node) && !hasFolder(folder, node))
      log(node, 'has run here before, but its folder is missing; it starts with an empty disk');
  for (const path of nestedClusters(folder))
    print(plain(`${shortPath(path)} holds another cluster, maybe a later backup; it is not used`));
  // The listener's clients come and go, and servers may be added. The other nodes have been
  // compared with the folder's list.
  const mayDiffer = model.run?.listen !== undefined || (protocol.options?.growing ?? []).length > 0;
  const changesNodes = mayDiffer && (before ? before.nodes !== undefined : starts.size > 0);
  const isNew = starts.size === 0 || !hadSecret;
  return { starts, isNew, listening, lost: [...lost.keys()], changesNodes };
}

function dataPhrase({ folder, use }: Site, isResumed: boolean): string {
  const path = shortPath(folder);
  if (!use.isKept) return `in ${path}, and keeps no data for its next start`;
  return isResumed
    ? `on the data of an earlier run in ${path}`
    : `as a new cluster, and keeps its data in ${path}`;
}

function signalled(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
  });
}

function log(node: NodeId, text: string): void {
  print(`${plain(node)}: ${plain(text)}`);
}

/** Decides what happens when a node stops. `over` rejects if the cluster cannot go on. */
function supervisor(
  model: LocatedModel,
  isGone: (node: NodeId) => boolean,
  restart: ClusterOptions['onEnd'],
  nodeCount: () => number,
): { readonly over: Promise<never>; readonly onEnd: ClusterOptions['onEnd'] } {
  const immortal = neverCrashes(model);
  const refused = new Set<NodeId>();
  let giveUp = (_: Error): void => {};
  const over = new Promise<never>((_, reject) => {
    giveUp = reject;
  });
  const onEnd = (node: NodeId, cause: string): void => {
    // A restart would create an empty folder.
    const why = isGone(node) ? `${diskRefused}: its folder was deleted or moved` : cause;
    const stop = (more: string): void =>
      giveUp(new CommandError(exitCodes.system, `${node} stopped: ${why}; ${more}`));
    if (immortal.includes(node)) return stop(`${model.name} assumes that this node never crashes`);
    if (!why.startsWith(diskRefused)) return restart(node, why);
    if (refused.add(node).size === nodeCount()) stop('no node is left on this machine');
    else log(node, `stopped: ${why}; it stays down`);
  };
  return { over, onEnd };
}

/** Opens the listener, and prints commands to try. */
async function announcedListener(
  cluster: Cluster,
  options: Omit<ListenerOptions, 'onWarning'>,
): Promise<OpenListener> {
  const listener = await openListener(cluster, {
    ...options,
    onWarning: (text) => log('listener', text),
  });
  print(`Listening on ${authorityOf(listener.address)}. To try it, from another terminal:`);
  for (const words of listener.examples) print(`  ${foreignCommand(...words)}`);
  return listener;
}

/** Throws CommandError for --data if the protocol cannot continue from old disks. */
function folderUse(
  model: LocatedModel,
  options: RunCommandOptions,
  places: ClusterAddresses | undefined,
): FolderUse {
  const isNamed = options.data !== undefined;
  const immortal = neverCrashes(model);
  if (isNamed && immortal.length > 0) {
    const message = `${model.name} assumes that some nodes never crash (${immortal.join(', ')}), so it cannot restart from stored data`;
    throw new CommandError(
      exitCodes.usage,
      message,
      'Without --data, each run starts with empty disks.',
    );
  }
  const isKept = immortal.length === 0;
  const isFresh = options.fresh === true;
  const { nodes } = protocolToRun(model, options.nodes);
  // Some clusters of a fixed size have gained nodes since the first release.
  const mayGrowFrom: FolderUse['mayGrowFrom'] = (earlier, isFirstRelease) =>
    options.nodes === undefined
      ? isFirstRelease && hasFixedSize(model)
      : growsFrom(model, earlier, options.nodes);
  return { protocol: model.name, nodes, mayGrowFrom, here: places?.here, isNamed, isKept, isFresh };
}

async function opened(
  cluster: Cluster,
  folder: string,
  starts: ReadonlyMap<NodeId, number>,
): Promise<void> {
  try {
    await cluster.open(folder, starts);
  } catch (error) {
    throw new CommandError(exitCodes.system, `a node cannot start: ${(error as Error).message}`);
  }
}

/** Prints each node's status whenever it changes, and example requests once. */
function statusPrinter(cluster: Cluster, data: string | undefined): (world: World) => void {
  const { model, members } = cluster;
  const printed = new Map<NodeId, string>();
  let hasPrintedExamples = false;
  return (world) => {
    for (const [node, { up, state }] of world.nodes) {
      if (!up || state === undefined) continue;
      const now = `${statusLine(model, state)} (process ${members.get(node)?.pid})`;
      if (printed.get(node) === now) continue;
      print(`${plain(node)}: ${plain(now)}`);
      printed.set(node, now);
    }
    if (hasPrintedExamples) return;
    const operations = kindsOf(examplesIn(cluster).map(({ operation }) => operation));
    if (operations.length === 0) return;
    hasPrintedExamples = true;
    print('To send requests, from another terminal:');
    const where = data === undefined ? [] : ['--data', data];
    for (const operation of operations)
      print(`  ${command('npx', 'lockstep', 'call', model.word, ...where, ...wordsOf(operation))}`);
  };
}
