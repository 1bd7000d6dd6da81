/**
 * Counts injected and effective faults. A run in which no fault changed anything is not evidence.
 * The definitions of "effective" are cheap and conservative. Whether the protocol tolerated a fault
 * is checked elsewhere.
 */
import type { Envelope, NodeId } from '../../impl/protocol.ts';
import type { Applied } from './apply.ts';
import { type Disk, emptyDisk, filesOf, unsynced } from './disk.ts';
import { clockFaultCounter } from './effective-clock-faults.ts';
import { faultOf } from './event.ts';
import { type Fault, type FaultOf, faultKinds } from './fault.ts';
import { openOperation } from './history.ts';
import { keyOf } from './key.ts';
import { assumptionOf, linkOf, sameLink } from './link.ts';
import { frozenArray } from './long-lists.ts';
import { indexOfMessage, staysDeliverable } from './network.ts';
import { type Answer, ask, receive } from './step.ts';
import type { NodeWorld, World } from './world.ts';

export interface FaultTally {
  readonly injected: number;
  readonly effective: number;
}

export type FaultTallies = Readonly<Record<Fault, FaultTally>>;

/**
 * Counts the faults of one run, from its steps in order (see `run` in apply.ts). A fault is
 * effective if:
 *
 * - loss: the dropped message was the last copy in flight, and its receiver is up and would have
 *   reacted to it.
 * - duplication: an extra copy arrives after the receiver has reacted to an earlier one. In a `set`
 *   network every repeated delivery is a duplication.
 * - reordering: a delivery overtakes an older, different message on its link (`set`: one never
 *   delivered), and the receiver reacts.
 * - partition: another event occurs while the partition blocks a message to a node that is up.
 * - crash: the lost state differs from the state after a restart, or an operation was open, or
 *   messages were lost with a connection.
 * - crash in the middle of a step: an observable effect (a record, a message, a reply) was skipped.
 * - disk loss: a restart without the records and files differs from one with them.
 * - torn write: the crash keeps some, but not all, of the unsynced data.
 * - failed sync: data that was to be synced will not become durable.
 * - bit rot, old backup: a restart from the changed disk differs from one from the original disk.
 * - clock drift: a timer fires at another time, or a handler gives another result, than at the
 *   exact rate.
 * - clock jump: a handler gives another result than with the wall clock before the jump.
 * - pause: time passes while a due timer or a message waits for the paused node.
 *
 * A node reacts if it changes its state or has effects. Ignoring an input is not a reaction.
 */
export function countFaults(steps: readonly Applied[]): FaultTallies {
  const tally = new Tally();
  for (const step of steps) tally.add(step);
  return tally.total();
}

/** Adds two sets of counts. */
export function addFaultCounts(a: FaultTallies, b: FaultTallies): FaultTallies {
  return countsOf((fault) => ({
    injected: a[fault].injected + b[fault].injected,
    effective: a[fault].effective + b[fault].effective,
  }));
}

/** The counts of a run without faults. */
export const noFaultCounts: FaultTallies = countsOf(() => ({ injected: 0, effective: 0 }));

function countsOf(count: (fault: Fault) => FaultTally): FaultTallies {
  return Object.fromEntries(
    faultKinds.map((fault) => [fault, count(fault)]),
  ) as unknown as FaultTallies;
}

/** The delivery record of all copies of one message. */
interface DeliveryRecord {
  delivered: boolean;
  reactedTo: boolean;
  /** Extra copies that have not been counted as effective yet. */
  extra: number;
}

/** The faults whose effect depends on other steps of the run. */
type Tracked = 'loss' | 'duplication' | 'reordering' | 'partition' | FaultOf<'clock'>;

const effectTests: { readonly [F in Fault]?: (step: Applied) => boolean } = {
  crash: destroyedSomething,
  'crash in the middle of a step': ({ skipped }: Applied) =>
    skipped.some(({ kind }) => kind !== 'setTimer' && kind !== 'cancelTimer'),
  'disk loss': neededDisk,
  'torn write': toreSomething,
  'failed sync': lessAtRisk,
  'bit rot': changedDisk,
  'old backup': changedDisk,
} satisfies Record<Exclude<Fault, Tracked>, unknown>;

class Tally {
  readonly #injected = new Map<Fault, number>();
  readonly #effective = new Map<Fault, number>();
  readonly #records = new Map<string, DeliveryRecord>();
  /** The links blocked by each active partition that has not been effective yet. */
  #waiting: ReadonlySet<string>[] = [];
  readonly #addClockFaults = clockFaultCounter(
    (fault) => this.#count(fault, false),
    (fault) => this.#countEffective(fault),
  );

  total(): FaultTallies {
    return countsOf((fault) => ({
      injected: this.#injected.get(fault) ?? 0,
      effective: this.#effective.get(fault) ?? 0,
    }));
  }

  add(step: Applied): void {
    const { event } = step;
    this.#partition(step);
    this.#addClockFaults(step);
    if (event.type === 'drop') this.#drop(step, event.message);
    if (event.type === 'duplicate') {
      this.#injected.set('duplication', (this.#injected.get('duplication') ?? 0) + 1);
      this.#recordOf(event.message).extra += 1;
    }
    if (event.type === 'deliver') this.#deliver(step, event.message);
    const interrupts = 'crashAfter' in event && event.crashAfter !== undefined;
    for (const fault of [faultOf(event), interrupts && ('crash in the middle of a step' as const)])
      if (fault && effectTests[fault]) this.#count(fault, effectTests[fault](step));
  }

  #count(fault: Fault, isEffective: boolean): void {
    this.#injected.set(fault, (this.#injected.get(fault) ?? 0) + 1);
    if (isEffective) this.#countEffective(fault);
  }

  #countEffective(fault: Fault): void {
    this.#effective.set(fault, (this.#effective.get(fault) ?? 0) + 1);
  }

  #recordOf(message: Envelope): DeliveryRecord {
    const key = keyOf(message);
    let record = this.#records.get(key);
    if (record === undefined) {
      record = { delivered: false, reactedTo: false, extra: 0 };
      this.#records.set(key, record);
    }
    return record;
  }

  #drop(step: Applied, message: Envelope): void {
    this.#count('loss', wasMissed(step, message));
    // Copies are indistinguishable, so the lost one may have been the extra one.
    const record = this.#recordOf(message);
    record.extra = Math.max(0, record.extra - 1);
  }

  #deliver(step: Applied, message: Envelope): void {
    const record = this.#recordOf(message);
    const reacted = hasReacted(step);
    if (staysDeliverable(step.before, message)) {
      if (record.delivered) this.#count('duplication', record.reactedTo);
    } else if (record.reactedTo && record.extra > 0) {
      record.extra -= 1;
      this.#countEffective('duplication');
    }
    if (this.#overtakes(step.before, message)) this.#count('reordering', reacted);
    record.delivered = true;
    record.reactedTo ||= reacted;
  }

  #overtakes(world: World, message: Envelope): boolean {
    if (assumptionOf(world, message).order === 'fifo') return false;
    const isSet = staysDeliverable(world, message);
    const messages = isSet ? world.network.everSent : world.network.inFlight;
    const older = messages.slice(0, indexOfMessage(messages, message));
    return older.some(
      (other) => sameLink(world, other, message) && !(isSet && this.#recordOf(other).delivered),
    );
  }

  #partition({ event, before, after }: Applied): void {
    if (event.type === 'heal') this.#waiting = [];
    else if (event.type === 'partition') {
      this.#injected.set('partition', (this.#injected.get('partition') ?? 0) + 1);
      const cut = new Set<string>();
      for (const link of after.network.blocked)
        if (!before.network.blocked.has(link)) cut.add(link);
      this.#waiting.push(cut);
    } else {
      const lasting = this.#waiting.filter((cut) => !isHeldUp(before, cut));
      for (let n = lasting.length; n < this.#waiting.length; n++) this.#countEffective('partition');
      this.#waiting = lasting;
    }
  }
}

function isHeldUp(world: World, cut: ReadonlySet<string>): boolean {
  const { inFlight, everSent } = world.network;
  const messages = world.options.network === 'set' ? [...everSent, ...inFlight] : inFlight;
  return messages.some(
    (message) => cut.has(linkOf(message)) && world.nodes.get(message.dest)?.up === true,
  );
}

/** Whether the node that took the step changed its state or had effects. */
function hasReacted({ before, after, node, effects, skipped, ignored }: Applied): boolean {
  if (ignored) return false;
  if (effects.length + skipped.length > 0) return true;
  const next = after.nodes.get(node);
  // After a crash in the same step the new state is gone, so conservatively assume no reaction.
  return next?.up === true && keyOf(next.state) !== keyOf(before.nodes.get(node)?.state);
}

function wasMissed({ before, after }: Applied, message: Envelope): boolean {
  const receiver = before.nodes.get(message.dest);
  if (receiver?.up !== true || indexOfMessage(after.network.inFlight, message) >= 0) return false;
  const answer = receive(before, receiver.state, message);
  if (answer === undefined) return false;
  return answer.effects.length > 0 || keyOf(answer.state) !== keyOf(receiver.state);
}

function destroyedSomething({ before, after, node, lost }: Applied): boolean {
  if (lost.length > 0 || openOperation(before, node) !== undefined) return true;
  const was = before.nodes.get(node);
  const is = after.nodes.get(node);
  return keyOf(was?.state) !== keyOf(restarted(before, node, is)?.state);
}

function neededDisk({ before, node }: Applied): boolean {
  const was = restarted(before, node, before.nodes.get(node));
  return keyOf(was) !== keyOf(restarted(before, node, undefined));
}

function changedDisk({ before, after, node }: Applied): boolean {
  const was = restarted(before, node, before.nodes.get(node));
  return keyOf(was) !== keyOf(restarted(before, node, after.nodes.get(node)));
}

/** Whether some writes are still readable but can no longer become durable. */
function lessAtRisk({ before, after, node }: Applied): boolean {
  const count = ({ nodes }: World): number => unsynced(diskOf(nodes.get(node))).length;
  return count(after) < count(before);
}

/** Whether the crash kept some, but not all, of the unsynced data. */
function toreSomething({ before, after, node }: Applied): boolean {
  const was = diskOf(before.nodes.get(node));
  const is = diskOf(after.nodes.get(node));
  const files = keyOf(filesOf(is));
  const nothing = keyOf(filesOf({ ...was, pending: [] }));
  return files !== nothing && files !== keyOf(filesOf(was));
}

function diskOf(node: NodeWorld | undefined): Disk {
  return node?.disk ?? emptyDisk;
}

/** The result of starting from this node's disk, or from an empty disk if `node` is undefined. */
function restarted(world: World, self: NodeId, node: NodeWorld | undefined): Answer {
  const files = filesOf(diskOf(node));
  return ask(world, self, (program, now) =>
    program.start(
      self,
      frozenArray(node?.records ?? []),
      files,
      world.protocol.readsClock === true ? { ...now, monotonic: 0 } : now,
    ),
  );
}
