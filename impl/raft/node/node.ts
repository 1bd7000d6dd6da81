/**
 * A server and its disk. A step is taken in memory at once, but its messages wait until its record
 * is synced, and so do all later steps. `stable` is the server without the waiting steps. One sync
 * serves all steps that arrived during the previous sync (group commit).
 *
 * A checkpoint (checkpoint.ts) writes a snapshot while the server continues. Only while it installs
 * a leader's snapshot does a server ignore its inputs, because its whole state is about to be
 * replaced.
 */
import { controlFileSync, controlNameSync } from '../../lib/control-file.ts';
import type { StorageEffect, SyncOutcome } from '../../protocol.ts';
import {
  beginLogSync,
  endLogSync,
  lastLsn,
  logSync,
  segmentSync,
  truncateBefore,
} from '../../write-ahead-log/log.ts';
import type {
  AppendEntriesRequest,
  InstallSnapshotRequest,
  Message,
  RaftEffect,
} from '../message.ts';
import { replicate } from '../sending.ts';
import { type Durable, lastIndex, resetElectionTimer, type Snapshot, voteIn } from '../server.ts';
import { aged, candidatesOf, decoded } from '../snapshots/snapshot-candidates.ts';
import { logBehind, takeSnapshot } from '../snapshots/snapshots.ts';
import {
  beginCheckpoint,
  checkpointIfDue,
  endCheckpoint,
  nameControl,
  nextPiece,
  snapshotNameSync,
  writeControl,
} from '../storage/checkpoint.ts';
import { appendRecord, spanningBytesMax } from '../storage/fragments.ts';
import { pieceSync } from '../storage/snapshot-files.ts';
import { emptyLog, ringDurable, running, segmentDurable } from '../storage/startup.ts';
import { changeBetween, encodeChange } from '../storage/storage.ts';
import { handleTransfer, type Transfer } from '../transfer.ts';
import type { NamedStep } from './named-step.ts';
import type { Advance, Checkpoint, Node, NodeOptions } from './node-state.ts';
import { fire, installed, react, receiveLastChunk } from './reaction.ts';
import { isUseful, withEarly } from './reorder-buffer.ts';

export type Input =
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'timer'; readonly timer: string }
  | Transfer
  | { readonly type: 'synced'; readonly tag: string; readonly outcome: SyncOutcome };

/** Undefined: the input is ignored. */
export function advance(options: NodeOptions, node: Node, input: Input): Advance | undefined {
  if (input.type === 'synced') return synced(options, node, input);
  if (node.mode !== 'running') return undefined;
  if (isInstalling(node) || node.waiting.length >= options.waitingMax) return undefined;
  if (input.type === 'timer') return take(options, node, fire(options, node.server, input.timer));
  if (input.type === 'transfer') return take(options, node, handleTransfer(node.server, input));
  if (input.message.type === 'AppendEntriesRequest')
    return receiveEntries(options, node, input.message);
  const found = receiveLastChunk(node.server, input.message);
  if (found === undefined) return take(options, node, react(options, node.server, input.message));
  if ('length' in found) return take(options, node, found);
  return install(options, node, { why: input.message as InstallSnapshotRequest, snapshot: found });
}

/** Only the first early request is rejected. That reports the gap, in case it is a loss. */
function receiveEntries(
  options: NodeOptions,
  node: Node,
  request: AppendEntriesRequest,
): Advance | undefined {
  const early = withEarly(options, node.server, node.early, request);
  if (early !== undefined && node.early.length > 0)
    return { node: { ...node, early }, released: [], effects: [resetElectionTimer(node.server)] };
  const alone = react(options, node.server, request);
  if (request.term !== node.server.currentTerm) return take(options, node, alone);
  const steps = [...alone];
  const left: AppendEntriesRequest[] = [];
  for (const next of early ?? node.early) {
    const server = steps.at(-1)?.state ?? node.server;
    if (next.prevLogIndex > lastIndex(server)) left.push(next);
    else if (isUseful(server, next)) steps.push(...react(options, server, next));
  }
  // The log on disk may have no room for all of them.
  return (
    take(options, { ...node, early: left }, steps) ?? take(options, { ...node, early: [] }, alone)
  );
}

function isInstalling({ checkpoint }: Node): boolean {
  return checkpoint !== null && typeof checkpoint.why === 'object';
}

/** Installs a snapshot, unless another write is in progress. The leader then sends it again. */
function install(
  options: NodeOptions,
  node: Node,
  { why, snapshot }: { why: InstallSnapshotRequest; snapshot: Snapshot },
): Advance | undefined {
  if (node.waiting.length > 0 || node.checkpoint !== null) return undefined;
  const currentTerm = why.term;
  const votedFor = voteIn(node.server, currentTerm);
  const log = logBehind(node.server, snapshot);
  const durable: Durable = { currentTerm, votedFor, log, snapshot };
  return beginCheckpoint(options, node, { start: lastLsn(node.log) + 1, durable, why });
}

/**
 * Writes one record for each step. All steps of one input are released together, with the last
 * record.
 */
function take(options: NodeOptions, node: Node, steps: readonly NamedStep[]): Advance | undefined {
  if (steps.length === 0) return undefined;
  let { log, server } = node;
  const writes: StorageEffect[] = [];
  for (const step of steps) {
    const change = changeBetween(server, step.state);
    server = step.state;
    if (change === undefined) continue;
    const record = encodeChange(change);
    // Validation refuses such a command at the client. A follower might never have room for it.
    if (server.role === 'Leader' && record.length > spanningBytesMax(options.log)) return undefined;
    const written = appendRecord(options.log, log, record);
    if (written === undefined) return undefined;
    log = written.log;
    writes.push(...written.effects);
  }
  const lsn = lastLsn(log);
  const withSends = steps.map((step) => ({ ...step, effects: step.effects.filter(isSend), lsn }));
  const timers = steps.flatMap(({ effects }) => effects.filter((effect) => !isSend(effect)));
  const taken = release(options, {
    ...node,
    log,
    server,
    waiting: [...node.waiting, ...withSends],
  });
  return { ...taken, effects: [...writes, ...timers, ...taken.effects] };
}

function isSend({ kind }: RaftEffect): boolean {
  return kind === 'send';
}

/** Sends the messages of the steps that are now durable, and starts the next sync or checkpoint. */
function release(options: NodeOptions, node: Node): Advance {
  const count = node.waiting.filter(({ lsn }) => lsn <= node.log.synced).length;
  const released: NamedStep[] = node.waiting.slice(0, count);
  const waiting = node.waiting.slice(count);
  let { server } = node;
  if (waiting.length === 0) {
    const sent = replicate(options, server);
    released.push(...sent);
    server = sent.at(-1)?.state ?? server;
  }
  const stable = released.at(-1)?.state ?? node.stable;
  const candidates = aged(node.candidates, stable, options);
  const early = node.early.filter((request) => isUseful(server, request));
  const next = { ...node, server, stable, waiting, candidates, early };
  const sends = released.flatMap((step) => step.effects);
  const { node: busy, effects } = keepDiskBusy(options, next);
  return { node: busy, released, effects: [...sends, ...effects] };
}

function keepDiskBusy(options: NodeOptions, node: Node): Advance {
  const sync = beginLogSync(options.log, node.log);
  const syncing = sync === undefined ? node : { ...node, log: sync.log };
  const { node: next, effects } = checkpointIfDue(options, syncing);
  return { node: next, released: [], effects: [...(sync?.effects ?? []), ...effects] };
}

/**
 * After a failed sync the process halts. A retry could report success for data that was lost (see
 * impl/write-ahead-log).
 */
function synced(
  options: NodeOptions,
  node: Node,
  { tag, outcome }: Extract<Input, { type: 'synced' }>,
): Advance | undefined {
  if (outcome !== 'ok') {
    return { node, released: [], effects: [{ kind: 'halt', reason: `${tag}: ${outcome}` }] };
  }
  switch (tag) {
    case logSync:
      return release(options, { ...node, log: endLogSync(node.log) });
    case pieceSync:
      return nextPiece(options, node);
    case snapshotNameSync:
      return writeControl(node);
    case controlFileSync:
      return nameControl(node);
    case controlNameSync:
      return controlDurable(options, node);
    case segmentSync:
      return segmentDurable(options, node);
    default:
      return ringDurable(options, node);
  }
}

function controlDurable(options: NodeOptions, node: Node): Advance | undefined {
  if (node.checkpoint === null) return undefined;
  const { node: ended, effects: removals } = endCheckpoint(node);
  const log = truncateBefore(node.log, node.checkpoint.control.start);
  const next = afterCheckpoint(options, { ...ended, log }, node.checkpoint);
  return next && { ...next, effects: [...removals, ...next.effects] };
}

function afterCheckpoint(
  options: NodeOptions,
  next: Node,
  { control, why }: Checkpoint,
): Advance | undefined {
  const { snapshot } = control.durable;
  if (why === 'start') return emptyLog(options, next);
  if (why === 'ring') return running(next);
  if (why === 'snapshot') return snapshotDurable(options, next, snapshot);
  const restored = decoded(options.stateMachine, snapshot);
  const renewed = { ...next, candidates: candidatesOf(restored) };
  return take(
    options,
    renewed,
    installed(next.server, { message: why, snapshot, machine: restored.machine }),
  );
}

function snapshotDurable(options: NodeOptions, node: Node, snapshot: Snapshot): Advance {
  const step = takeSnapshot(node.server, { snapshot });
  if (step === undefined) return release(options, node);
  const taken: NamedStep = { action: ['TakeSnapshot', node.server.self, snapshot.index], ...step };
  return take(options, node, [taken]) as Advance;
}
