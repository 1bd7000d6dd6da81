/**
 * Converts the journals of real processes into an event list for the simulator, ordered by the
 * machine's single clock. A message is sent after its step begins, so its delivery is never ordered
 * before that step.
 */
import { type Model, stutter } from '../../harness/conformance/api.ts';
import {
  apply,
  applyDetailed,
  assumptionOf,
  createWorld,
  type Event,
  emptyDisk,
  indexOfMessage,
  unsynced,
  type World,
} from '../../harness/simulation/api.ts';
import type { Effect, NodeId } from '../../impl/protocol.ts';
import { type Entry, readJournal } from '../../impl/runtime/journal.ts';
import { folderOf } from '../cluster/cluster.ts';
import { type PartialRun, withEarlierReturn, withoutUnsent } from './corrections.ts';

export interface JournalEvents {
  readonly events: readonly Event[];
  /**
   * The steps that the nodes took, and the length of the prefix that the simulator could replay.
   */
  readonly steps: number;
  readonly repeated: number;
}

/** Every write that reached the kernel survives `kill -9`. */
const kept = { writes: 'cache' } as const;

/**
 * A step, and the next journal entry of its node. After a crash, that entry shows what was
 * recovered from disk.
 */
interface Taken extends Entry {
  readonly node: NodeId;
  readonly next: Entry | undefined;
}

/** `folder`: the folder of the cluster. */
export function eventsFromJournals(
  { mapping, replay: { protocol, options } }: Model,
  folder: string,
): JournalEvents {
  const taken = protocol.nodes.flatMap((node) =>
    stepsOf(node, readJournal(folderOf(folder, node))),
  );
  taken.sort((one, other) => one.at - other.at);
  const first = createWorld(protocol, options);
  // A specification of reliable channels has no action for a drop, so it cannot check one.
  const knowsLoss = (mapping.actions.drop ?? stutter) !== stutter;
  let { world, events }: PartialRun = { world: first, events: [] };
  /**
   * Applies the events, skipping those that are not enabled: a node may already be down, or a
   * message already lost.
   */
  const append = (next: readonly Event[]): void => {
    for (const event of next) {
      const after = apply(world, event);
      if (after === undefined) continue;
      world = after;
      events.push(event);
    }
  };
  for (const [repeated, step] of taken.entries()) {
    const { input, node } = step;
    if (input.type === 'restart') {
      append([{ type: 'crash', node, kept }]);
      append(unread(world, node));
    }
    let next = eventsOf(world, step);
    if (next.length === 0 && input.type === 'deliver') {
      const { message } = input;
      if (indexOfMessage(world.network.inFlight, message) < 0)
        ({ world, events } = withEarlierReturn(first, { world, events }, message));
      if (knowsLoss || assumptionOf(world, message).lossy)
        ({ world, events } = withoutUnsent(first, { world, events }, message));
      next = eventsOf(world, step);
    }
    if (next.length === 0) return { events, steps: taken.length, repeated };
    append(next);
  }
  return { events, steps: taken.length, repeated: taken.length };
}

/** All nodes are up initially, so the first start is not an event. */
function stepsOf(node: NodeId, [, ...entries]: readonly Entry[]): readonly Taken[] {
  return entries.map((entry, index) => ({ ...entry, node, next: entries[index + 1] }));
}

/** The events for one step. Empty if the simulator cannot take the step in this state. */
function eventsOf(world: World, taken: Taken): readonly Event[] {
  const { now, copies, isWhole, next } = taken;
  const input = now === undefined ? taken.input : { ...taken.input, now };
  const whole = applyDetailed(world, input);
  if (whole === undefined) return [];
  const { effects } = whole;
  // A node that halts does not journal the halt.
  const isOver = effects.at(-1)?.kind === 'halt' && copies.length === effects.length - 1;
  if (isWhole && copies.length !== effects.length) return [];
  const event: Event =
    isWhole || isOver ? input : { ...input, crashAfter: doneBy(world, input, copies, next), kept };
  return [event, ...effects.flatMap((effect, index) => fateOf(effect, copies[index]))];
}

/**
 * Data that a failed sync has lost is gone when the node starts again. The simulator keeps it in
 * the cache until the machine crashes. So the machine crashes here, too, with all other writes on
 * the disk.
 */
function unread(world: World, node: NodeId): readonly Event[] {
  const disk = world.nodes.get(node)?.disk ?? emptyDisk;
  if (disk.pending.every(({ dropped }) => dropped !== true)) return [];
  const writes = [...unsynced(disk).keys()];
  return [{ type: 'restart', node, crashAfter: 0, kept: { writes } }];
}

/**
 * The number of effects done before a crash. The one after the last journaled effect may be done
 * too. For a record, the next restart shows whether it was.
 */
function doneBy(
  world: World,
  input: Event,
  { length }: readonly number[],
  next: Entry | undefined,
): number {
  const cut = applyDetailed(world, { ...input, crashAfter: length + 1, kept } as Event);
  const records = cut?.after.nodes.get(cut.node)?.records.length;
  const isLost = next?.records !== undefined && records !== undefined && next.records < records;
  return isLost ? length : length + 1;
}

/** The events for an injected loss or duplication of a message. */
function fateOf(effect: Effect, copies = 1): readonly Event[] {
  if (effect.kind !== 'send' || copies === 1) return [];
  const { message } = effect;
  return copies === 0
    ? [{ type: 'drop', message }]
    : Array.from({ length: copies - 1 }, () => ({ type: 'duplicate', message }));
}
