/**
 * The requirements that the specifications leave out. They cover every extent, and hold on Raft
 * too.
 */
import {
  crashDisk,
  durableBeforeSent,
  filesOf,
  type NodeChecks,
  type NodeInvariant,
  type NodeStep,
  type NodeWorld,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Custodian } from '../../impl/blob-store/custodian.ts';
import type { ExtentNode } from '../../impl/blob-store/extent-node.ts';
import type { FrontEnd } from '../../impl/blob-store/front-end-state.ts';
import type { MessageOf } from '../../impl/blob-store/message.ts';
import type { Replica, ReplicaRecord } from '../../impl/blob-store/replica.ts';
import type { Change, Extent } from '../../impl/blob-store/stream-manager.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { observing } from '../lib/observing.ts';
import { isTimer, outcomeIn } from '../lib/step-io.ts';
import {
  type Cluster,
  clients,
  isCustodian,
  isExtentNode,
  isFrontEnd,
  isManager,
  received,
  sent,
} from './cluster.ts';
import { blobsIn, extentsIn, type Manager, storeOf } from './metadata.ts';

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<ExtentNode>(
    'a node holds only bytes that match their checksum, and none beyond the sealed length',
    (_, node) => isExtentNode(node),
    ({ replicas }) =>
      [...replicas.values()].every(
        ({ blocks, sealedAt }) =>
          blocks.length <= (sealedAt ?? Infinity) &&
          blocks.every(({ bytes, checksum }) => bytes === null || murmur3(bytes) === checksum),
      ),
  ),
];

const blockIn = (step: NodeStep) => received(step, 'Append') ?? received(step, 'Block');

const surveyIn = (step: NodeStep) => received(step, 'Survey') as MessageOf<'Survey'>;

function intactBlocks(replica: Replica | undefined): number {
  return [...(replica?.blocks ?? []), { bytes: null }].findIndex(({ bytes }) => bytes === null);
}

/** The replicas that the step shortens or deletes. */
function shrunk({ node, before, after }: NodeStep<ExtentNode>): readonly number[] {
  if (!isExtentNode(node) || before === after) return [];
  return [...before.replicas].flatMap(([id, { blocks }]) =>
    (after.replicas.get(id)?.blocks.length ?? -1) < blocks.length ? [id] : [],
  );
}

const ofExtentNodes: readonly StepProperty[] = [
  // A request for a block promises nothing.
  durableBeforeSent((step) => isExtentNode(step.node) && sent(step, 'Read').length === 0),
  stepProperty<ExtentNode>(
    'the file of a recorded block survives a power failure',
    ({ node, event, effects }) =>
      isExtentNode(node) && event.type === 'sync' && effects.some(({ kind }) => kind === 'persist'),
    ({ node, after, world }) => {
      const files = filesOf(crashDisk((world.nodes.get(node) as NodeWorld).disk));
      return [...after.replicas].every(
        ([id, replica]) => intactBlocks(replica) === 0 || files.has(`extent-${id}`),
      );
    },
  ),
  stepProperty<ExtentNode>(
    'a node acknowledges only a block that it has intact, and none once it is fenced',
    (step) => sent(step, 'Appended').length > 0,
    (step) =>
      sent(step, 'Appended').every(({ extent, index }) => {
        const replica = step.after.replicas.get(extent);
        return replica?.isFenced === false && typeof replica.blocks[index]?.bytes === 'string';
      }),
  ),
  stepProperty<ExtentNode>(
    'a report has the true lengths of fenced replicas',
    (step) => sent(step, 'Report').length > 0,
    (step) =>
      sent(step, 'Report')
        .flatMap(({ holdings }) => holdings)
        .every(({ extent, stored, intact }) => {
          const replica = step.after.replicas.get(extent);
          return (
            replica?.isFenced &&
            stored === replica.blocks.length &&
            intact === intactBlocks(replica)
          );
        }),
  ),
  stepProperty<ExtentNode>(
    'a node gives up blocks only beyond the sealed length, or of a collected extent',
    (step) => shrunk(step).length > 0,
    (step) =>
      shrunk(step).every((id) => {
        const { from, to, extents } = surveyIn(step);
        const listed = extents.find((extent) => extent.id === id);
        if (listed === undefined) return from <= id && id < to;
        return (
          listed.status === 'sealed' && step.after.replicas.get(id)?.blocks.length === listed.length
        );
      }),
  ),
];

/**
 * The simulated network changes no message, so the node is offered a changed copy of each block.
 */
const verifiesChecksums = stepProperty<Partial<FrontEnd>>(
  'a block that was changed in transit is neither stored nor returned',
  (step) => typeof blockIn(step)?.bytes === 'string',
  (step) => {
    const changed = { ...blockIn(step), bytes: '!'.repeat(blockIn(step)?.bytes?.length ?? 0) };
    const { state, effects = [] } =
      step.world.protocol.program(step.node).receive(step.before, changed) ?? {};
    return (
      !state?.download?.bytes.includes('!') &&
      outcomeIn({ ...step, effects })?.type !== 'ok' &&
      effects.every(({ kind }) => kind !== 'write')
    );
  },
);

const writtenIn = ({ before, after }: Record<'before' | 'after', FrontEnd | undefined>) =>
  after?.upload?.written.slice(before?.upload?.written.length) ?? [];

function durability({ copies }: Cluster): StepProperty {
  return stepProperty<FrontEnd>(
    'a block that an upload counts as written has a durable record on `copies` nodes, unless it was collected',
    (step) => isFrontEnd(step.node) && writtenIn(step).length > 0,
    (step) =>
      writtenIn(step).every(({ extent, checksum }) => {
        const records = [...step.world.nodes]
          .filter(([name]) => isExtentNode(name))
          .map(([, node]) =>
            (node.records as readonly ReplicaRecord[]).filter((record) => record.extent === extent),
          );
        const holders = records.filter((own) =>
          own.some((record) => record.type === 'block' && record.checksum === checksum),
        );
        return holders.length >= copies || records.flat().some(({ type }) => type === 'drop');
      }),
  );
}

function ofFrontEnds({ blockBytes, extentBlocks, attemptsMax }: Cluster): readonly StepProperty[] {
  return [
    stepProperty(
      'blocks and extents stay within their sizes',
      (step) => sent(step, 'Append').length > 0,
      (step) =>
        sent(step, 'Append').every(
          ({ bytes, index }) => bytes.length <= blockBytes && index < extentBlocks,
        ),
    ),
    stepProperty<FrontEnd>(
      'each operation has `attemptsMax` attempts of its own',
      ({ node }) => isFrontEnd(node),
      ({ event, after }) => after.failures < (event.type === 'call' ? 1 : attemptsMax),
    ),
    stepProperty<FrontEnd>(
      'a commit or a delete that the manager does not answer has an unknown outcome',
      (step) => isFrontEnd(step.node) && isTimer(step, 'retry') && outcomeIn(step) !== undefined,
      (step) =>
        outcomeIn(step)?.type === 'info' ||
        !['commit', 'delete'].includes(step.before.manager.open?.operation.type),
    ),
  ];
}

const isChange = ({ node, before, after }: NodeStep<Manager>): boolean =>
  isManager(node) && storeOf(before) !== storeOf(after);

const stages = ['open', 'closing', 'sealed'];

function mayBecome(old: Extent, extent: Extent | undefined): boolean {
  if (extent === undefined) return true;
  if (old.status === 'sealed') return extent.status === 'sealed' && extent.length === old.length;
  return stages.indexOf(extent.status) >= stages.indexOf(old.status);
}

function ofManagers({ copies }: Cluster): readonly StepProperty[] {
  return [
    stepProperty<Manager>(
      'the reference count of an extent is the number of its blocks in the index',
      isChange,
      ({ after }) => {
        const blocks = blobsIn(storeOf(after)).flatMap((blob) => blob.blocks);
        const extents = extentsIn(storeOf(after));
        return (
          blocks.every(({ extent }) => extents.some(({ id }) => id === extent)) &&
          extents.every(
            ({ id, references }) =>
              references === blocks.filter(({ extent }) => extent === id).length,
          )
        );
      },
    ),
    stepProperty<Manager>(
      'an extent has distinct replicas, never reopens, and keeps its sealed length',
      isChange,
      ({ before, after }) => {
        const extents = extentsIn(storeOf(after));
        return (
          extents.every(
            ({ replicas }) => replicas.length === copies && new Set(replicas).size === copies,
          ) &&
          extentsIn(storeOf(before)).every((old) =>
            mayBecome(
              old,
              extents.find(({ id }) => id === old.id),
            ),
          )
        );
      },
    ),
    stepProperty<Manager>(
      'at most one extent is open for each front end',
      isChange,
      ({ after }) =>
        extentsIn(storeOf(after)).filter(({ status }) => status === 'open').length <=
        clients.length,
    ),
  ];
}

/** The changes that a custodian proposes for the first time. */
function proposed(step: NodeStep<Custodian>): readonly Change[] {
  if (!isCustodian(step.node) || step.after.manager.number === step.before.manager.number)
    return [];
  return sent(step, 'ClientRequest').flatMap(({ request }) => request.operation.changes ?? []);
}

function isJustified(
  change: Change,
  { survey, reports, garbage }: Custodian,
  cluster: Cluster,
): boolean {
  const { replicas = [], length = 0 } = survey?.find(({ id }) => id === change.id) ?? {};
  const holdingOf = (node: string) => reports.get(node)?.get(change.id);
  const shortest = Math.min(...replicas.map((node) => holdingOf(node)?.stored ?? Infinity));
  if (change.type === 'seal') return change.length === shortest;
  if (change.type === 'replace')
    return (holdingOf(change.to)?.intact ?? -1) >= Math.min(shortest, length);
  return change.type === 'close' || (garbage.get(change.id) ?? 0) >= cluster.graceScans;
}

function ofCustodians(cluster: Cluster): readonly StepProperty[] {
  return [
    stepProperty<Custodian>(
      'a seal takes the shortest report, a replacement waits for its copy, and a collection for `graceScans`',
      (step) => proposed(step).length > 0,
      (step) => proposed(step).every((change) => isJustified(change, step.before, cluster)),
    ),
    stepProperty<Custodian>(
      'a report counts only for the survey that it answers',
      (step) => received(step, 'Report') !== undefined,
      (step) =>
        received(step, 'Report')?.round === step.before.manager.number ||
        sameData(step.before.reports, step.after.reports),
    ),
  ];
}

/** A survey lasts until the custodian's next request to the manager. */
function replacesOnlyDeadNodes({ deadScans }: Cluster): TimedProperty {
  return observing(
    'a replica moves only from a node that has missed `deadScans` surveys in a row, to one that has not',
    () => {
      const detectors = new Map<string, { round?: number; missed: Map<string, number> }>();
      return (step) => {
        if (!isCustodian(step.node)) return undefined;
        const { round, missed = new Map<string, number>() } = detectors.get(step.node) ?? {};
        const report = received(step, 'Report');
        const surveys = sent(step, 'Survey');
        if (report !== undefined && report.round === round) missed.delete(report.source);
        const isDead = (node: string): boolean => (missed.get(node) ?? 0) >= deadScans;
        const moves = surveys.flatMap(({ extents }) => extents.flatMap(({ move }) => move ?? []));
        const wrong = moves.find(({ from, to }) => !isDead(from) || isDead(to));
        for (const { dest } of surveys) missed.set(dest, (missed.get(dest) ?? 0) + 1);
        if (sent(step, 'ClientRequest').length > 0) detectors.set(step.node, { missed });
        if (surveys[0]) detectors.set(step.node, { round: surveys[0].round, missed });
        if (step.after === undefined) detectors.delete(step.node);
        if (moves.length === 0) return undefined;
        return wrong === undefined || `one moves from ${wrong.from} to ${wrong.to}`;
      };
    },
  );
}

export const checks = (cluster: Cluster): NodeChecks => ({
  stepProperties: [
    verifiesChecksums,
    durability(cluster),
    ...ofExtentNodes,
    ...ofFrontEnds(cluster),
    ...ofManagers(cluster),
    ...ofCustodians(cluster),
    timerBounds({ storage: cluster.storageTicks, scan: cluster.scanTicks }),
  ],
  timed: [
    replacesOnlyDeadNodes(cluster),
    within<FrontEnd>('a front end waits for extent nodes at most `storageTicks`', {
      appliesTo: (_, node) => isFrontEnd(node),
      pending: ({ upload, download }) =>
        download !== undefined || (upload?.awaited.length ?? 0) > 0,
      closes: (step) => sent(step, 'Append', 'Read').length > 0 || writtenIn(step).length > 0,
      ticks: cluster.storageTicks,
    }),
  ],
});
