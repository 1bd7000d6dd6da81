/**
 * The mapping to specs/progressive-rollout/FeatureFlag.tla. It covers one flag, and the requests
 * that a user makes through the client of the same name.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  type Model,
  type NodeId,
  type Program,
  type Protocol,
  type Step,
  stutter,
  type World,
} from 'lockstep/model';
import { send } from '../../impl/lib/effects.ts';
import type { Decision } from '../../impl/progressive-rollout/flag.ts';
import type { Host } from '../../impl/progressive-rollout/host-state.ts';
import type {
  BoardName,
  HostRecord,
  Message,
  MessageOf,
  Notice,
  Operation,
} from '../../impl/progressive-rollout/message.ts';
import { mapOf } from '../lib/collections.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { hostsOf } from './mapping.ts';

const spec = defineSignature({
  module: 'FeatureFlag',
  variables: ['stands', 'knows', 'open', 'seen'],
  actions: {
    Raise: ['b', 'value'],
    Learn: ['h', 'b', 'value'],
    Begin: ['u', 'h'],
    Finish: ['u', 'h'],
    Abandon: ['u', 'h'],
    Start: ['h'],
  },
});
type Action = ActionOf<typeof spec>;

const flag = 'cart';

interface Scale {
  readonly users: readonly NodeId[];
  /** The percentages that occur, from 0 on. The specification has their indexes. */
  readonly shares: readonly number[];
}

/** The value that a board has stored for the flag. */
function storedAt(world: World, board: BoardName): number | undefined {
  return lastRecord<Notice>(world, board)?.table.get(flag);
}

export function flagMapping({ users, shares }: Scale): Model['mapping'] {
  const inShares = (percent = 0) => shares.indexOf(percent);
  const stands = (world: World, board: BoardName) =>
    board === 'share' ? inShares(storedAt(world, board)) : (storedAt(world, board) ?? 0);
  const knows = (world: World, host: NodeId) => {
    const memory = lastRecord<HostRecord>(world, host);
    return { share: inShares(memory?.share.get(flag)), switch: memory?.switch.get(flag) ?? 0 };
  };
  const decided = ({ share, switch: off, shown }: Decision) => ({
    from: { share: inShares(share), switch: off },
    shown,
  });
  const isMapped = (client: NodeId, request: Operation | undefined): boolean =>
    users.includes(client) && request?.user === client && request.flag === flag;
  const workOf = ({ nodes }: World, host: NodeId, user: NodeId) => {
    const work = (nodes.get(host)?.state as Host | undefined)?.work.get(user);
    return isMapped(user, work) ? work : undefined;
  };
  const seenIn = foldSent(
    mapOf(users, () => new Set<unknown>()),
    (seen, message: Message) => {
      if (message.type !== 'Page' || !isMapped(message.dest, message.page)) return seen;
      const page = { head: decided(message.page.head), body: decided(message.page.body) };
      return new Map(seen).set(message.dest, new Set(seen.get(message.dest)).add(page));
    },
  );
  const opened = (world: World, host: NodeId, user: NodeId) => {
    const work = workOf(world, host, user);
    return work === undefined ? { shown: 'nothing' } : decided(work.decision);
  };

  function taken(step: MappingContext): MappedOf<typeof spec> {
    const { node, event, before } = step;
    return step.effects.flatMap((effect): readonly Action[] => {
      if (effect.kind === 'send' && effect.message.type === 'Page') {
        const user = effect.message.dest;
        return workOf(before, node, user) ? [['Finish', user, node]] : [];
      }
      if (effect.kind === 'setTimer' && effect.timer.startsWith('work ')) {
        const request = (event as { readonly message: Message }).message as MessageOf<'Open'>;
        if (isMapped(request.source, request)) return [['Begin', request.source, node]];
        return workOf(before, node, request.source) ? [['Abandon', request.source, node]] : [];
      }
      return effect.kind === 'persist' ? actionsOfRecord(step) : [];
    });
  }

  /** A board stores its own new value, and a host the value that it has heard from a board. */
  function actionsOfRecord({ node, event, before, after }: MappingContext): readonly Action[] {
    if (node === 'share' || node === 'switch') {
      const value = stands(after, node);
      return value === stands(before, node) ? [] : [['Raise', node, value]];
    }
    if (event.type !== 'deliver' || event.message.type !== 'Board') return [];
    const { board } = event.message as MessageOf<'Board'>;
    const value = knows(after, node)[board];
    return value === knows(before, node)[board] ? [] : [['Learn', node, board, value]];
  }

  return spec.mapping({
    strict: true,
    abstraction(world) {
      return {
        stands: { share: stands(world, 'share'), switch: stands(world, 'switch') },
        knows: mapOf(hostsOf(world), (host) => knows(world, host)),
        open: mapOf(hostsOf(world), (host) => mapOf(users, (user) => opened(world, host, user))),
        seen: seenIn(world),
      };
    },
    actions: {
      deliver: taken,
      timer: taken,
      input: taken,
      call: stutter,
      // In the specification a host is back at once.
      crash: ({ node, before }) => (hostsOf(before).includes(node) ? ['Start', node] : stutter),
      restart: stutter,
    },
  });
}

/**
 * For the exhaustive comparison: bob's request may arrive any number of times, so h1 does not count
 * its pages.
 */
export function withOneRequest(protocol: Protocol): Protocol {
  const host = protocol.program('h1');
  const uncounted = (step: Step<Host> | undefined) =>
    step && { ...step, state: { ...step.state, served: 0, failed: 0 } };
  const user: Program<object, Message> = {
    start: (source) => ({
      state: {},
      effects: [send({ type: 'Open', source, dest: 'h1', number: 0, user: source, flag })],
    }),
    receive: () => undefined,
  };
  const programs = new Map<NodeId, ReturnType<Protocol['program']>>([
    ['h1', { ...host, timeout: (state, timer) => uncounted(host.timeout?.(state, timer)) }],
    ['bob', user],
  ]);
  return {
    ...protocol,
    nodes: [...protocol.nodes, 'bob'],
    program: (node) => programs.get(node) ?? protocol.program(node),
  };
}

function lastRecord<T>({ nodes }: World, node: NodeId): T | undefined {
  return (nodes.get(node)?.records as readonly T[] | undefined)?.at(-1);
}
