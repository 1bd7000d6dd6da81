/**
 * The mapping of one extent to specs/blob-store/ExtentStream.tla. The nodes' variables come from
 * their records and durable files, and the others from the messages that were ever sent. So it does
 * not look into the manager, and holds with Raft too.
 */
import {
  type ActionOf,
  defineSignature,
  type Mapping,
  type MappingContext,
  type World,
} from 'lockstep/model';
import type { Command } from '../../impl/blob-store/manager.ts';
import type { Message } from '../../impl/blob-store/message.ts';
import type { ReplicaRecord } from '../../impl/blob-store/replica.ts';
import type { Extent } from '../../impl/blob-store/stream-manager.ts';
import type { Message as RaftMessage } from '../../impl/raft/message.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { isExtentNode } from './cluster.ts';

const spec = defineSignature({
  module: 'ExtentStream',
  variables: [
    'replicas',
    'sent',
    'acked',
    'length',
    'confirmed',
    'fenced',
    'sealedBy',
    'sealedAt',
    'adopted',
    'damaged',
    'collected',
  ],
  actions: {
    Create: ['R'],
    AppendBlock: [],
    Store: ['n'],
    Confirm: ['n'],
    Acknowledge: [],
    Fence: ['n'],
    Seal: ['Q'],
    Adopt: ['n'],
    Copy: ['n'],
    Repair: ['n', 'i'],
    Rot: ['n', 'i'],
    Collect: [],
  },
});
type Action = ActionOf<typeof spec>;

interface Announced {
  readonly replicas: readonly string[];
  /** The bytes of each block, as the writer first sent them. */
  readonly blocks: readonly string[];
  readonly acked: number;
  readonly confirmed: ReadonlyMap<string, number>;
  readonly sealed?: Extent | undefined;
  readonly isCollected: boolean;
}

const nothing: Announced = {
  replicas: [],
  blocks: [],
  acked: 0,
  confirmed: new Map(),
  isCollected: false,
};

/** The writer relies on a block when it sends a commit that names it or a later one. */
function withMessage(facts: Announced, message: Message | RaftMessage, id: number): Announced {
  if (facts.isCollected) return facts;
  if (message.type === 'Append' && message.extent === id && message.index >= facts.blocks.length)
    return { ...facts, blocks: [...facts.blocks, message.bytes] };
  if (message.type === 'Appended' && message.extent === id) {
    const count = Math.max(message.index + 1, facts.confirmed.get(message.source) ?? 0);
    return { ...facts, confirmed: new Map(facts.confirmed).set(message.source, count) };
  }
  if (message.type === 'ClientRequest') {
    const command = message.request.operation as Command;
    const last =
      command.type === 'commit' && command.blocks.findLast(({ extent }) => extent === id);
    return last ? { ...facts, acked: Math.max(facts.acked, last.index + 1) } : facts;
  }
  if (message.type === 'ClientResponse' && message.answer?.id === id)
    return withExtent(facts, message.answer);
  if (message.type !== 'Survey' || id < message.from || id >= message.to) return facts;
  const extent = message.extents.find((each) => each.id === id);
  return extent === undefined ? { ...nothing, isCollected: true } : withExtent(facts, extent);
}

function withExtent(facts: Announced, extent: Extent): Announced {
  const replicas = facts.replicas.length === 0 ? extent.replicas : facts.replicas;
  return { ...facts, replicas, sealed: extent.status === 'sealed' ? extent : facts.sealed };
}

const withoutLowestBits = (bytes: string): string =>
  [...bytes].map((byte) => byte.charCodeAt(0) >> 1).join();

/**
 * What a node has on its disk. A block is damaged if the durable file differs from what the writer
 * sent.
 */
function durable(world: World, node: string, id: number, { blocks, isCollected }: Announced) {
  const { records = [], disk } = world.nodes.get(node) ?? {};
  let length = 0;
  let isFenced = false;
  let isAdopted = false;
  for (const record of isCollected ? [] : (records as readonly ReplicaRecord[])) {
    if (record.extent !== id) continue;
    if (record.type === 'block') length += 1;
    else if (record.type === 'drop') [length, isFenced, isAdopted] = [0, false, false];
    else isFenced = true;
    if (record.type === 'seal') [length, isAdopted] = [Math.min(length, record.length), true];
  }
  const file = disk?.inodes.get(disk.names.get(`extent-${id}`) ?? -1) ?? '';
  const [damaged, rotten]: [number[], number[]] = [[], []];
  let offset = 0;
  for (const [index, bytes] of blocks.slice(0, length).entries()) {
    const found = file.slice(offset, offset + bytes.length);
    offset += bytes.length;
    if (found === bytes) continue;
    damaged.push(index + 1);
    // The simulator flips only the lowest bit of a byte. Other damage is a lost write, which no
    // action allows.
    if (withoutLowestBits(found) === withoutLowestBits(bytes)) rotten.push(index + 1);
  }
  return { node, length, isFenced, isAdopted, damaged, rotten };
}

type View = Announced & { readonly nodes: readonly ReturnType<typeof durable>[] };

function viewsOf(id: number): (world: World) => View {
  const views = new WeakMap<World, View>();
  const announced = foldSent(nothing, (facts, message: Message | RaftMessage) =>
    withMessage(facts, message, id),
  );
  return (world) => {
    const cached = views.get(world);
    if (cached !== undefined) return cached;
    const facts = announced(world);
    const nodes = world.protocol.nodes
      .filter(isExtentNode)
      .map((node) => durable(world, node, id, facts));
    const view = { ...facts, nodes };
    views.set(world, view);
    return view;
  };
}

/**
 * Names the actions by what has changed. The specification then decides whether they were allowed.
 */
function actionsBetween(before: View, after: View): readonly Action[] {
  if (after.isCollected) return before.isCollected ? [] : [['Collect']];
  const actions: Action[] = [];
  if (after.replicas.length > before.replicas.length)
    actions.push(['Create', new Set(after.replicas)]);
  actions.push(...repeated(after.acked - before.acked, ['Acknowledge']));
  actions.push(...repeated(after.blocks.length - before.blocks.length, ['AppendBlock']));
  if (after.sealed && !before.sealed) actions.push(['Seal', new Set(after.sealed.sealedBy)]);
  return [...actions, ...after.nodes.flatMap((_, index) => actionsOfNode(before, after, index))];
}

function actionsOfNode(before: View, after: View, index: number): readonly Action[] {
  const { node, length, isFenced, isAdopted, damaged, rotten } = after.nodes[index]!;
  const old = before.nodes[index]!;
  const actions: Action[] = [];
  if (isAdopted !== old.isAdopted) actions.push(['Adopt', node]);
  else if (isFenced !== old.isFenced) actions.push(['Fence', node]);
  actions.push(...repeated(length - old.length, [isAdopted ? 'Copy' : 'Store', node]));
  if (after.confirmed.get(node) !== before.confirmed.get(node)) actions.push(['Confirm', node]);
  for (const block of old.damaged)
    if (block <= length && !damaged.includes(block)) actions.push(['Repair', node, block]);
  for (const block of rotten) if (!old.damaged.includes(block)) actions.push(['Rot', node, block]);
  return actions;
}

function repeated(length: number, action: Action): readonly Action[] {
  return Array.from({ length }, () => action);
}

/** The mapping of the extent with this id. */
export function streamMapping(id: number): Mapping {
  const view = viewsOf(id);
  const changes = ({ before, after }: MappingContext) => actionsBetween(view(before), view(after));
  // A torn write may complete a repair. In an interrupted step, the rule of the crash names it.
  const isRepair = ([name]: Action): boolean => name === 'Repair';
  const rule = (context: MappingContext) =>
    changes(context).filter((action) => !('crashAfter' in context.event && isRepair(action)));
  return spec.mapping({
    strict: true,
    abstraction(world) {
      const { replicas, blocks, acked, confirmed, sealed, isCollected, nodes } = view(world);
      return {
        replicas: new Set(replicas),
        sent: blocks.length,
        acked,
        length: new Map(nodes.map(({ node, length }) => [node, length])),
        confirmed: new Map(nodes.map(({ node }) => [node, confirmed.get(node) ?? 0])),
        fenced: new Set(nodes.filter(({ isFenced }) => isFenced).map(({ node }) => node)),
        sealedBy: new Set(sealed?.sealedBy),
        sealedAt: sealed?.length ?? 0,
        adopted: new Set(nodes.filter(({ isAdopted }) => isAdopted).map(({ node }) => node)),
        damaged: new Set(
          nodes.flatMap(({ node, damaged }) => damaged.map((block) => [node, block])),
        ),
        collected: isCollected,
      };
    },
    actions: {
      call: rule,
      deliver: rule,
      timer: rule,
      sync: rule,
      rot: rule,
      crash: (context) => changes(context).filter(isRepair),
    },
  });
}
