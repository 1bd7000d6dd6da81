/**
 * `lockstep run`: runs a cluster of a protocol on this machine, one process per node, until Ctrl-C.
 */
import { randomUUID } from 'node:crypto';
import type { World } from '../harness/simulation/api.ts';
import type { NodeId } from '../impl/protocol.ts';
import { diskRefused } from '../impl/runtime/node.ts';
import {
  type AddressOptions,
  type ClusterAddresses,
  clusterAddressesOf,
} from './cluster/addresses.ts';
import { Cluster, type ClusterOptions } from './cluster/cluster.ts';
import { serveControl } from './cluster/control.ts';
import {
  clusterFolder,
  type FolderUse,
  takeFolder,
  writeClusterFile,
} from './cluster/data-folder.ts';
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
import { kindsOf, wordsOf } from './cluster/operation-arguments.ts';
import { answerIn, examplesIn } from './cluster/requests.ts';
import { restarter } from './cluster/restart.ts';
import {
  growsFrom,
  hasFixedSize,
  neverCrashes,
  protocolToRun,
  statusLine,
} from './cluster/run-scope.ts';
import { checkStoredNodes } from './cluster/stored-nodes.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { command, plain, print } from './command/output.ts';
import { type LocatedModel, locateModel } from './models/located-model.ts';
import { blamed } from './models/model-error.ts';
import { shortPath } from './repository.ts';

export interface RunCommandOptions extends AddressOptions, ListenOptions {
  readonly data?: string;
  readonly tick: number;
  /** How many servers. */
  readonly nodes?: number;
}

/** For a cluster inside another program: where its nodes run, and what stops it in place of Ctrl-C. */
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
  return blamed(model, () => runCluster(model, options, host));
}

async function runCluster(
  model: LocatedModel,
  options: RunCommandOptions,
  { stop, ...channel }: RunHost,
): Promise<number> {
  const { data, tick: tickMillis, nodes: servers } = options;
  const address = listenAddressOf(model, options);
  const places = clusterAddressesOf(protocolToRun(model, servers), options);
  const folder = clusterFolder(model.word, data);
  const use = folderUse(model, options, places);
  const before = await takeFolder(folder, use);
  const isNew = !before || !hasListened(folder);
  const listening = address && { secret: secretIn(folder), origin: options.origin };
  const protocol = protocolToServe(model, { servers, tickMillis, listening });
  const lost = checkStoredNodes(folder, model, { ...use, protocol, tickMillis });
  for (const [node, why] of lost) log(node, `stopped: ${why}; it stays down`);
  // The listener's clients come and go, and servers may be added. `takeFolder` has compared the nodes with the folder's list.
  const mayDiffer = model.run?.listen !== undefined || (protocol.options?.growing ?? []).length > 0;
  const changesNodes = mayDiffer && before?.nodes !== undefined;
  const restarts = restarter((node) => cluster.start(node), log);
  const id = randomUUID();
  let isOpen: Promise<boolean> | undefined;
  const control = await serveControl(id, (question) => answerIn(cluster, question, isOpen));
  const note = (pid: number): void => {
    const { nodes, isKept } = use;
    const starts = [...cluster.starts];
    writeClusterFile(folder, {
      protocol: use.protocol,
      cluster: id,
      port: control.port,
      pid,
      starts,
      nodes,
      isKept,
    });
  };
  const { over, onEnd } = supervisor(model, restarts.restart, () => cluster.members.size);
  const listeners = { onStart: () => note(process.pid), onEnd, onWarning: log };
  const cluster: Cluster = new Cluster(model, {
    tickMillis,
    servers,
    places,
    listening,
    changesNodes,
    haltsOnBadMessage: false,
    lost: [...lost.keys()],
    ...listeners,
    ...channel,
  });
  const interrupted = (stop ?? signalled()).then(() => false);
  let monitor: Monitor | undefined;
  let listener: Promise<OpenListener> | undefined;
  try {
    isOpen = opened(cluster, folder, new Map(before?.starts)).then(() => true);
    if (!(await Promise.race([interrupted, over, isOpen]))) return exitCodes.ok;
    print(`${plain(model.name)} is running in ${shortPath(folder)}; Ctrl-C stops it`);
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
    note(0);
  }
  print('all nodes have stopped');
  return exitCodes.ok;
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
  restart: ClusterOptions['onEnd'],
  nodeCount: () => number,
): { readonly over: Promise<never>; readonly onEnd: ClusterOptions['onEnd'] } {
  const immortal = neverCrashes(model);
  const refused = new Set<NodeId>();
  let giveUp = (_: Error): void => {};
  const over = new Promise<never>((_, reject) => {
    giveUp = reject;
  });
  const onEnd = (node: NodeId, why: string): void => {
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
  for (const words of listener.examples) print(`  ${command(...words)}`);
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
  // The other machines go on while this one restarts, and rely on what its nodes have stored.
  const isKept = isNamed || (places !== undefined && immortal.length === 0);
  const { nodes } = protocolToRun(model, options.nodes);
  // Some clusters of a fixed size have gained nodes since the first release.
  const mayGrowFrom: FolderUse['mayGrowFrom'] = (earlier, isFirstRelease) =>
    options.nodes === undefined
      ? isFirstRelease && hasFixedSize(model)
      : growsFrom(model, earlier, options.nodes);
  return { protocol: model.name, nodes, mayGrowFrom, here: places?.here, isNamed, isKept };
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
