/** Scenarios that call the manager or drive one node directly, for options and message orders that the replay scope does not have. */
import { type Effect, nodeNames, type Scenario, scenario } from 'lockstep/model';
import { type BlobStoreOptions, blobStore } from '../../impl/blob-store/blob-store.ts';
import type { Custodian } from '../../impl/blob-store/custodian.ts';
import type { FrontEnd } from '../../impl/blob-store/front-end-state.ts';
import { type Config, defaultLimits } from '../../impl/blob-store/limits.ts';
import { type Command, managerMachine } from '../../impl/blob-store/manager.ts';
import { checksumOf, type Message } from '../../impl/blob-store/message.ts';
import { type Change, type Extent, extentAt } from '../../impl/blob-store/stream-manager.ts';
import type { Message as RaftMessage } from '../../impl/raft/message.ts';
import type { Store } from '../../impl/raft/state-machine.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { type Cluster, fixed, protocolFor } from './cluster.ts';
import { extentsIn } from './metadata.ts';

const paper = 'Calder et al. 2011, section';
const config: Config = { ...defaultLimits, managers: ['manager'], extentNodes: nodeNames('e', 4) };
const allocate = (...suspects: readonly string[]): Command => ({ type: 'allocate', suspects });

function storeAfter(...commands: readonly Command[]): Store {
  const machine = managerMachine(config);
  const apply = (store: Store, command: Command): Store =>
    machine.apply(store, command, { client: 'alice', index: 0 }).state;
  return commands.reduce(apply, machine.initial);
}

const placements = (...commands: readonly Command[]): string =>
  extentsIn(storeAfter(...commands))
    .map(({ replicas }) => replicas.join(' '))
    .join(', ');

function afterChanges(...changes: readonly Change[]): string {
  const store = storeAfter(allocate(), { type: 'scan', from: 1, changes });
  const { status, length, replicas } = extentAt(store, 1) as Extent;
  return `${status} at ${length} on ${replicas.join(' ')}`;
}

const staleChanges: readonly Change[] = [
  { type: 'close', id: 1 },
  { type: 'seal', id: 1, length: 2, sealedBy: ['e1'] },
  { type: 'seal', id: 1, length: 1, sealedBy: ['e2'] },
  { type: 'close', id: 1 },
  { type: 'replace', id: 1, from: 'e1', to: 'e4' },
  { type: 'replace', id: 1, from: 'e2', to: 'e4' },
];

type Node<State> = DirectNode<Message | RaftMessage, State>;

const nodeOf = <State>(name: string, cluster: Partial<Cluster>): Node<State> =>
  new DirectNode(protocolFor({ ...fixed, ...cluster }), name);

/** The manager answers the request that these effects send. */
function answer<State>(
  node: Node<State>,
  asked: readonly Effect[],
  output: unknown,
): readonly Effect[] {
  return messagesIn<RaftMessage>(asked).flatMap((message) => {
    if (message.type !== 'ClientRequest') return [];
    const { source: dest, dest: source, request } = message;
    return node.deliver({ type: 'ClientResponse', source, dest, request, answer: output });
  });
}

/** The messages to the manager are counted, and the custodian's timer is shown. */
function periodicScans(): string {
  const custodian = nodeOf<Custodian>('custodian', { scanTicks: 7 });
  const fire = (): string =>
    `${messagesIn(custodian.fire('scan')).length} sent, next in ${custodian.timers.get('scan')}`;
  return [fire(), fire()].join('; ');
}

/** For extents 1 and 2, which are garbage and on separate pages, the scans that have found them so. */
function garbageCounts(...pages: readonly number[]): string {
  const custodian = nodeOf<Custodian>('custodian', { scanExtents: 1, graceScans: 9 });
  for (const id of pages) {
    const extent: Extent = {
      id,
      replicas: ['e1'],
      status: 'sealed',
      length: 1,
      sealedBy: ['e1'],
      references: 0,
    };
    const page = { from: id, to: id + 1, next: id === 1 ? 2 : 1, extents: [extent] };
    answer(custodian, custodian.input({ type: 'scan' }), page);
  }
  return [1, 2].map((id) => custodian.state.garbage.get(id)).join(' ');
}

/** Alice reads a blob whose one block, `cat`, is the first of extent 1. She has asked e1 for it. */
function reader(cluster: Partial<Cluster> = {}): Node<FrontEnd> {
  const alice = nodeOf<FrontEnd>('alice', cluster);
  const block = { extent: 1, index: 0, checksum: checksumOf('cat'), replicas: nodeNames('e', 3) };
  answer(alice, alice.invoke({ type: 'get', key: 'photo' }), { etag: '', blocks: [block] });
  return alice;
}

/** The reader's reaction to a block. */
function afterBlock(source: string, extent: number, index: number, bytes: string | null): string {
  const checksum = checksumOf(bytes ?? '');
  const effects = reader().deliver({
    type: 'Block',
    source,
    dest: 'alice',
    extent,
    index,
    checksum,
    bytes,
  });
  if (effects.some(({ kind }) => kind === 'complete')) return 'done';
  const [next] = messagesIn<Message>(effects);
  return next === undefined ? 'waits' : `asks ${next.dest}`;
}

/** The effects of a block that arrives at an extent node after its replica was dropped. */
function effectsOfLateBlock(): string {
  const block = { extent: 1, index: 1, checksum: checksumOf('cat'), bytes: 'cat' };
  const effects = nodeOf('e1', {}).deliver({ type: 'Block', source: 'e2', dest: 'e1', ...block });
  return effects.map(({ kind }) => kind).join(' ') || 'none';
}

function suspectsAfter(timeouts: number, nodeCount: number): string {
  const alice = reader({ nodeCount });
  for (let fired = 0; fired < timeouts; fired++) alice.fire('storage');
  return alice.state.suspects.toSorted().join(' ');
}

function outcomeWithoutReplicas(): string {
  const alice = reader({ attemptsMax: 1 });
  const effects = [1, 2, 3].flatMap(() => alice.fire('storage'));
  const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome;
  return outcome?.type === 'fail' ? outcome.reason : `${outcome?.type}`;
}

/** Whether the request for a listing survives JSON, in which Raft sends and stores it. */
function isListingJson(): boolean {
  const listing = { type: 'list', prefix: '', after: undefined, limit: 1 };
  const [message] = messagesIn<RaftMessage>(nodeOf('alice', {}).invoke(listing));
  return (
    message?.type === 'ClientRequest' &&
    !Object.values(message.request.operation).includes(undefined)
  );
}

function acceptsValueOf(bytes: number): boolean {
  const put = { type: 'put', key: 'photo', value: 'x'.repeat(bytes) };
  return protocolFor({ ...fixed, blockBytes: 1 }).validateOperation?.(put, 'alice') === undefined;
}

export const directScenarios: readonly Scenario[] = [
  scenario('extent nodes take turns, and suspected ones come last')
    .from(`${paper} 4.1: the stream manager balances the load`)
    .expect(() => placements(allocate(), allocate(), allocate()), 'e1 e2 e3, e2 e3 e4, e3 e4 e1')
    .expect(() => placements(allocate('e1', 'e2')), 'e3 e4 e1'),
  scenario('the changes of a second custodian with a stale view have no effect')
    .from(`${paper} 4.3.2: a sealed extent never changes`)
    .expect(() => afterChanges(), 'open at 0 on e1 e2 e3')
    .expect(() => afterChanges(...staleChanges), 'sealed at 2 on e4 e2 e3'),
  scenario('the custodian scans periodically, and skips a scan while the manager has not answered')
    .from('the documentation of `scanTicks`')
    .expect(periodicScans, '1 sent, next in 7; 0 sent, next in 7'),
  scenario('a scan of one page does not restart the grace period of extents on the next')
    .from('the documentation of `graceScans`')
    .expect(() => garbageCounts(1, 2, 1, 2), '2 2'),
  scenario('a reader ignores late replies, unless they have the block that it needs')
    .from('replies to earlier reads may arrive at any time')
    .expect(() => afterBlock('e1', 2, 0, 'dog'), 'waits')
    .expect(() => afterBlock('e1', 1, 1, 'dog'), 'waits')
    .expect(() => afterBlock('e3', 1, 0, null), 'waits')
    .expect(() => afterBlock('e3', 1, 0, 'cat'), 'done')
    .expect(() => afterBlock('e1', 1, 0, null), 'asks e2'),
  scenario('an extent node does not write a block that it no longer needs')
    .from('replies to earlier reads may arrive at any time')
    .expect(effectsOfLateBlock, 'none'),
  scenario('a reader suspects the nodes that timed out last: one, or as many as there are spares')
    .from('the documentation of `suspects`')
    .expect(() => suspectsAfter(1, 5), 'e1')
    .expect(() => suspectsAfter(2, 5), 'e1 e2')
    .expect(() => suspectsAfter(2, 3), 'e2'),
  scenario('a get fails with a reason when no replica answers')
    .from('the documentation of `attemptsMax`')
    .expect(outcomeWithoutReplicas, 'the extent nodes failed in 1 attempts'),
  scenario('a listing may give `after` as undefined')
    .from('the documentation of `list`')
    .expect(() => `${isListingJson()}`, 'true'),
  scenario('a blob has at most 1,024 blocks')
    .from('the documentation of the options')
    .expect(() => [1024, 1025].map(acceptsValueOf).join(' '), 'true false'),
  documentedDefaults(defaultLimits, {
    copies: 3,
    blockBytes: 65_536,
    extentBlocks: 64,
    attemptsMax: 6,
    storageTicks: 10,
    scanTicks: 20,
    scanExtents: 256,
    deadScans: 5,
    graceScans: 30,
  }),
  refusedOptions<Partial<BlobStoreOptions>>(
    (options) =>
      blobStore({ ...config, custodians: ['custodian'], clients: ['alice'], ...options }),
    [
      [{ copies: 5 }, 'fewer extent nodes than copies'],
      [{ custodians: [] }, 'the number of custodians must be'],
      [{ clients: ['e1'] }, 'the same name'],
      [{ blockBytes: 0 }, 'blockBytes must be a whole number'],
      [{ blockBytes: Infinity }, 'blockBytes must be finite'],
    ],
    [{ copies: 4 }],
  ),
];
