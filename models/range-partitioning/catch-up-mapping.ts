/** The mapping to CatchUp.tla, for the range of the key x while it moves away from s1. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Backlog } from '../../impl/range-partitioning/backlog.ts';
import type { Message } from '../../impl/range-partitioning/message.ts';
import { rangeAt } from '../../impl/range-partitioning/shard-map.ts';
import type { Server } from '../../impl/range-partitioning/shards.ts';
import { messageReaders } from '../lib/step-io.ts';
import { x } from './projection.ts';

const spec = defineSignature({
  module: 'CatchUp',
  variables: ['open', 'pass', 'cursor', 'written', 'stalled'],
  actions: { Start: ['count'], Write: ['count'], Acknowledge: ['left'], Fence: [], Close: [] },
});
type Actions = readonly ActionOf<typeof spec>[];

const owner = 's1';
const { received } = messageReaders<Message>();

/** The move, until its fence. */
function moveIn({ nodes }: World): (Backlog & { readonly epoch: number }) | undefined {
  const server = nodes.get(owner)?.state as Server | undefined;
  if (server === undefined) return undefined;
  const { epoch } = rangeAt(server.map, x);
  const backlog = server.fenced.has(epoch) ? undefined : server.backlogs.get(epoch);
  return backlog && { ...backlog, epoch };
}

function steps(context: MappingContext): Actions {
  const { node, event, before, after } = context;
  if (node !== owner || !after.nodes.get(owner)?.up) return [];
  const was = moveIn(before);
  const is = moveIn(after);
  // A timer may only repeat the copy, or belong to another range.
  if (was !== undefined && event.type === 'timer') return [orStutter(['Fence'])];
  if (was !== undefined && received(context, 'Copied')?.epoch === was.epoch) {
    const isSamePass = is?.pass === was.pass;
    return [['Acknowledge', isSamePass ? is.written.size : (is?.pass.length ?? 0)]];
  }
  if (is !== undefined && is.epoch === was?.epoch)
    return is.written.size === was.written.size ? [] : [['Write', is.written.size]];
  const closed: Actions = was === undefined ? [] : [['Close']];
  return is === undefined ? closed : [...closed, ['Start', is.pass.length]];
}

export const catchUpMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const move = moveIn(world);
    return {
      open: move !== undefined,
      pass: move?.pass.length ?? 0,
      cursor: move?.cursor ?? 0,
      written: move?.written.size ?? 0,
      stalled: move?.isStalled ?? false,
    };
  },
  actions: {
    deliver: steps,
    timer: steps,
    restart: steps,
    crash: ({ node }) => (node === owner ? ['Close'] : stutter),
  },
});
