/**
 * The child process of one node. It executes the commands of member.ts and exits with its parent. A
 * process may be reused for several clusters, each with a new folder.
 */

import { redirectWarnings } from '../../harness/conformance/api.ts';
import type { NodeId, Outcome, Protocol } from '../../impl/protocol.ts';
import type { Address } from '../../impl/runtime/connection.ts';
import { DataFolderError } from '../../impl/runtime/identity.ts';
import { withOriginRelay } from '../../impl/runtime/listeners/origin-relay.ts';
import { openNode, type Ports, type RealNode } from '../../impl/runtime/node.ts';
import { commandErrorOf } from '../command/command-error.ts';
import { type LocatedModel, locateModel } from '../models/located-model.ts';
import { type FaultyDisk, faultyDisk } from './faulty-disk.ts';
import { type ListenSettings, listenerClients, protocolToServe } from './listen-scope.ts';
import { type FaultCounts, type FaultRates, networkFaultInjector } from './network-faults.ts';
import { mayLoseDisk, toleratesOldBackups, withinBounds } from './run-scope.ts';
import { previewOf } from './state-preview.ts';

export interface NodeSettings {
  /** The command-line argument that names the model. */
  readonly protocol: string;
  readonly self: NodeId;
  readonly folder: string;
  readonly cluster: string;
  readonly tickMillis: number;
  readonly keepsRecords: boolean;
  /** Enables injected disk failures. */
  readonly hasFaultyDisk: boolean;
  /** The node keeps a journal and stays within the bounds of random histories. */
  readonly keepsJournal: boolean;
  /** See NodeOptions. */
  readonly wallOriginMillis?: number;
  /** See protocolToRun. */
  readonly servers: number | undefined;
  /** Default: a free local port. */
  readonly listen?: Address | undefined;
  readonly secret?: string;
  /** Present if the cluster serves outside clients. */
  readonly listening?: ListenSettings | undefined;
  /** See NodeOptions. */
  readonly changesNodes?: boolean;
  readonly haltsOnBadMessage?: boolean;
}

export type NodeCommand =
  | { readonly kind: 'open'; readonly settings: NodeSettings }
  | { readonly kind: 'start'; readonly ports: Ports }
  | { readonly kind: 'ports'; readonly ports: Ports }
  | { readonly kind: 'call'; readonly number: number; readonly operation: unknown }
  | { readonly kind: 'input'; readonly input: unknown }
  | { readonly kind: 'look' }
  | { readonly kind: 'fault rates'; readonly networkFaults: FaultRates }
  /** Its messages to these nodes are lost. */
  | { readonly kind: 'cut off'; readonly nodes: readonly NodeId[] }
  /** Its next sync fails. */
  | { readonly kind: 'break disk' }
  | { readonly kind: 'close' };

export type Report =
  | { readonly kind: 'listens'; readonly port: number }
  /** No outcome means that the node does not accept the operation now. */
  | { readonly kind: 'answer'; readonly number: number; readonly outcome: Outcome | undefined }
  | { readonly kind: 'seen'; readonly state: unknown; readonly counts: FaultCounts }
  | { readonly kind: 'warning'; readonly text: string }
  | { readonly kind: 'halted'; readonly reason: string }
  | { readonly kind: 'closed' };

/**
 * Resolves after the first report, so that bin/program.js can cache the code compiled so far for
 * the next process.
 */
export function nodeProcess(): Promise<void> {
  // The parent has loaded the same model.
  redirectWarnings(() => {});
  // The parent handles Ctrl-C and stops the nodes.
  process.on('SIGINT', () => {});
  process.once('disconnect', () => process.exit());
  return new Promise((resolve) => {
    const sendReport = (report: Report): void => {
      if (process.connected) process.send?.(report);
      resolve();
    };
    process.on('message', hostNode(sendReport));
  });
}

/** Hosts a node in this process, and returns the function that takes its commands. */
export function hostNode(
  sendReport: (report: Report) => void,
): (command: NodeCommand) => Promise<void> {
  const host = new NodeHost(sendReport);
  let last = Promise.resolve();
  return (command) => {
    // Commands run in sequence, because opening a node is asynchronous.
    last = last.then(() => host.execute(command)).catch((error) => sendReport(haltedBy(error)));
    return last;
  };
}

function haltedBy(error: unknown): Report {
  // A refused folder or a port that is taken is not a bug, so no stack is shown.
  const isExpected =
    error instanceof DataFolderError || (error instanceof Error && 'syscall' in error);
  const known = isExpected ? error : commandErrorOf(error);
  const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { kind: 'halted', reason: known?.message ?? message };
}

class NodeHost {
  readonly #sendReport: (report: Report) => void;
  #node: RealNode | undefined;
  #networkFaults: ReturnType<typeof networkFaultInjector> | undefined;
  #breakDisk: (() => void) | undefined;

  constructor(sendReport: (report: Report) => void) {
    this.#sendReport = sendReport;
  }

  async execute(command: NodeCommand): Promise<void> {
    switch (command.kind) {
      case 'open':
        return this.#open(command.settings);
      case 'start':
        return this.#node?.start(command.ports);
      case 'ports':
        return this.#node?.lead(command.ports);
      case 'call':
        return this.#call(command.number, command.operation);
      case 'input':
        return void this.#node?.input(command.input);
      case 'look':
        return this.#look();
      case 'fault rates':
        return this.#networkFaults?.setFaultRates(command.networkFaults);
      case 'cut off':
        return this.#networkFaults?.cutOff(command.nodes);
      case 'break disk':
        return this.#breakDisk?.();
      case 'close':
        this.#node?.close();
        return this.#sendReport({ kind: 'closed' });
    }
  }

  async #open({
    protocol: word,
    keepsJournal,
    servers,
    listening,
    hasFaultyDisk,
    ...settings
  }: NodeSettings): Promise<void> {
    const located: LocatedModel = await locateModel(word);
    const model = keepsJournal ? withinBounds(located) : located;
    const networkFaults = networkFaultInjector(model.replay);
    this.#networkFaults = networkFaults;
    const disk: FaultyDisk | undefined = hasFaultyDisk ? faultyDisk() : undefined;
    const { faults } = model.replay;
    this.#breakDisk = () => disk?.breakNext(faults.includes('failed sync') ? 'any' : 'records');
    // The other nodes check each other's disks. Recording them in every client of the listener
    // would take hundreds of syncs.
    const isListenerClient = listening !== undefined && listenerClients.includes(settings.self);
    const isOneMachine = settings.listen === undefined;
    const served = protocolToServe(model, { ...settings, servers, listening });
    this.#node = await openNode({
      ...settings,
      ...(disk && { calls: disk.calls }),
      keepsJournal: keepsJournal,
      protocol: {
        ...this.#relayed(model, served, listening?.origin),
        toleratesOldBackups: toleratesOldBackups(model, isOneMachine),
      },
      departures: networkFaults.departures,
      isDatagram: networkFaults.isDatagram,
      onLost: networkFaults.dropped,
      mayLoseDisk: (peer) => isListenerClient || mayLoseDisk(model, peer, isOneMachine),
      onWarning: (text) => this.#sendReport({ kind: 'warning', text }),
      onHalt: (reason) => this.#sendReport({ kind: 'halted', reason }),
    });
    this.#sendReport({ kind: 'listens', port: this.#node.port });
  }

  #relayed({ run }: LocatedModel, protocol: Protocol, url: string | undefined): Protocol {
    const adapter = run?.listen?.adapter;
    if (url === undefined || adapter?.type !== 'http' || adapter.origin === undefined)
      return protocol;
    const input = (reply: unknown): void => void this.#node?.input(reply);
    return withOriginRelay(protocol, adapter.origin, { url: new URL(url), input });
  }

  #call(number: number, operation: unknown): void {
    const answer = (outcome: Outcome | undefined) =>
      this.#sendReport({ kind: 'answer', number, outcome });
    const outcome = this.#node?.call(operation);
    if (outcome === undefined) answer(undefined);
    else void outcome.then(answer);
  }

  #look(): void {
    const counts = this.#networkFaults?.counts() ?? { lost: 0, late: 0, doubled: 0, dropped: 0 };
    this.#sendReport({ kind: 'seen', state: previewOf(this.#node?.state), counts });
  }
}
