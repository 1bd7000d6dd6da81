/**
 * The scopes of exhaustive refinement: four for one extent, and one for the manager's state
 * machine.
 */
import {
  callsOf,
  type Effect,
  type Event,
  input,
  type NodeWorld,
  nodeNames,
  type Program,
  type Protocol,
  type World,
  withoutEffects,
} from 'lockstep/model';
import type { Custodian, CustodianInput } from '../../impl/blob-store/custodian.ts';
import { type Command, managerMachine } from '../../impl/blob-store/manager.ts';
import type { Message } from '../../impl/blob-store/message.ts';
import { type Change, nextId } from '../../impl/blob-store/stream-manager.ts';
import { protocolOf } from '../../impl/lib/define-protocol.ts';
import type { Store } from '../../impl/raft/state-machine.ts';
import { withStoppedClocks } from '../lib/clocks.ts';
import { clients, fixed, storeFor } from './cluster.ts';
import { indexedKeys, indexMapping } from './index-mapping.ts';
import { extentsIn, newestStore } from './metadata.ts';
import { put } from './workload.ts';

const close: CustodianInput = { type: 'close', extent: 1 };
const scan: CustodianInput = { type: 'scan' };

interface ExtentScope {
  /** The custodian gets them in turn, once the put has its extent. */
  readonly inputs: readonly CustodianInput[];
  /**
   * For each of the first surveys, the number of reports that the next input waits for. Later
   * reports are lost.
   */
  readonly reportsMin: readonly number[];
  readonly copies?: number;
  readonly blocks?: number;
  /**
   * This node gets no survey until the extent is sealed, so the custodian takes it for dead. No
   * block is then copied.
   */
  readonly failed?: string;
}

/**
 * Besides the failure, these messages decide nothing in the scopes, and would only multiply their
 * states.
 */
function isLost(message: Message, { reportsMin, failed }: ExtentScope): boolean {
  if (message.type === 'Report') return message.round > reportsMin.length;
  if (message.type === 'Read') return failed !== undefined;
  if (message.type === 'Survey')
    return message.dest === failed && message.extents.some(({ status }) => status !== 'sealed');
  return message.type === 'Refused' || (message.type === 'Block' && message.bytes === null);
}

/**
 * No timer fires, some messages are lost, and so is the commit, which lets the extent be collected.
 */
function reduced(protocol: Protocol, scope: ExtentScope): Protocol {
  const isDropped = (effect: Effect): boolean =>
    effect.kind === 'setTimer' ||
    (effect.kind === 'send' && isLost(effect.message as Message, scope));
  const program: Protocol['program'] = (node) => {
    const own = withoutEffects(protocol.program(node), isDropped);
    const receive: typeof own.receive = (state, message, now) =>
      message.request?.operation.type === 'commit' ? undefined : own.receive(state, message, now);
    return { ...own, receive };
  };
  return withStoppedClocks({ ...protocol, program });
}

/** One put, by default of one block. */
function extentScope(config: string, scope: ExtentScope) {
  const { inputs, reportsMin, copies = 2, blocks = 1, failed } = scope;
  const value = 'a'.padEnd(1 + (blocks - 1) * fixed.blockBytes, 'b');
  const workload = (world: World): readonly Event[] => {
    if (callsOf(world, 'alice') === 0) return [put('alice', value)];
    const { state } = world.nodes.get('custodian') as NodeWorld;
    const { manager, reports } = state as Custodian;
    const isWaiting =
      manager.open !== undefined || reports.size < (reportsMin[manager.number - 1] ?? 0);
    if (isWaiting || extentsIn(newestStore(world)).length === 0) return [];
    return inputs
      .slice(manager.number, manager.number + 1)
      .map((given) => input('custodian', given));
  };
  const cluster = { ...fixed, nodeCount: copies, copies, deadScans: failed === undefined ? 9 : 1 };
  const protocol = reduced(storeFor(cluster, ['alice']), scope);
  const options = { network: 'set' } as const;
  return { config, protocol, options, workload, faults: [], crashesMax: 0, worldsMax: 12_000 };
}

/**
 * The append races with the seal, a short replica copies the block, and the extent is collected.
 */
export const sealScope = extentScope('MCExtentStreamRefine.cfg', {
  inputs: [close, scan, scan],
  reportsMin: [1],
});

/** Two appends, which may be pipelined, race with the seal, and a short replica copies a block. */
export const blocksScope = {
  ...extentScope('MCExtentStreamRefineBlocksLarge.cfg', {
    inputs: [close, scan],
    reportsMin: [1],
    blocks: 2,
  }),
  worldsMax: 150_000,
};

/**
 * One of three replicas fails during the append. The custodian notices, seals the extent with the
 * others, and the replica returns.
 */
export const failureScope = {
  ...extentScope('MCExtentStreamRefineThree.cfg', {
    inputs: [scan, scan, scan],
    reportsMin: [2, 1],
    copies: 3,
    failed: 'e3',
  }),
  worldsMax: 150_000,
};

/** A block rots, its node notices that after a crash, and repairs it. */
export const repairScope = {
  ...extentScope('MCExtentStreamRefineRepair.cfg', { inputs: [scan], reportsMin: [] }),
  faults: ['crash', 'bit rot'] as const,
  crashable: ['e1', 'e2'],
  crashesMax: 1,
  diskFaultsMax: 1,
};

interface Submitted {
  readonly client: string;
  readonly operation: Command;
}

const machine = managerMachine({
  ...fixed,
  managers: ['manager'],
  extentNodes: nodeNames('e', fixed.nodeCount),
});

/** The manager's state machine alone, which takes its commands as inputs. */
const bareManager: Program<{ readonly store: Store }, never, never, never, Submitted> = {
  start: () => ({ state: { store: machine.initial }, effects: [] }),
  receive: () => undefined,
  input: ({ store }, { client, operation }) => ({
    state: { store: machine.apply(store, operation, { client, index: 0 }).state },
    effects: [],
  }),
};

/**
 * Every command about two extents, however stale, as slow uploads and several custodians may send
 * them.
 */
function anyCommand(world: World): readonly Event[] {
  const store = newestStore(world);
  const ids = [1, 2].filter((id) => id < nextId(store));
  const changes = ids.flatMap((id): readonly Change[] => [
    { type: 'close', id },
    { type: 'seal', id, length: 1, sealedBy: [] },
    { type: 'collect', id },
  ]);
  if (extentsIn(store).some(({ id, status }) => id === 1 && status === 'sealed'))
    changes.push(
      { type: 'seal', id: 1, length: 0, sealedBy: [] },
      { type: 'replace', id: 1, from: 'e1', to: 'e4' },
      { type: 'replace', id: 1, from: 'e2', to: 'e4' },
    );
  const subsets = [[], [1], [2], [1, 2]].filter((subset) => subset.every((id) => ids.includes(id)));
  const updates = indexedKeys(world).flatMap((key): readonly Command[] => [
    { type: 'delete', key },
    ...subsets.map(
      (subset) =>
        ({
          type: 'commit',
          key,
          etag: '',
          blocks: subset.map((extent) => ({ extent, index: 0, checksum: 0 })),
        }) as const,
    ),
  ]);
  const commands = [
    ...updates,
    ...changes.map((change) => ({ type: 'scan', from: 1, changes: [change] }) as const),
  ];
  const allocations = ids.length < 2 ? clients.slice(0, ids.length + 1) : [];
  return [
    ...commands.map((operation) => input('manager', { client: 'alice', operation })),
    ...allocations.map((client) =>
      input('manager', { client, operation: { type: 'allocate', suspects: [] } }),
    ),
  ];
}

export const indexScope = {
  config: 'MCBlobIndexRefine.cfg',
  mapping: indexMapping,
  protocol: protocolOf('blob-store', new Map([['manager', bareManager]]), []),
  options: { network: 'set' } as const,
  workload: anyCommand,
  faults: [],
  crashesMax: 0,
  worldsMax: 10_000,
};
