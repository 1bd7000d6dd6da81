/** What ExtentStream leaves out of an extent node: checksums, reports, and the space on its disk. These cover every extent. */
import {
  crashDisk,
  filesOf,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { ExtentNode } from '../../impl/blob-store/extent-node.ts';
import type { MessageOf } from '../../impl/blob-store/message.ts';
import type { Replica } from '../../impl/blob-store/replica.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { isExtentNode, received, sent } from './cluster.ts';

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
const isSurvey = (step: NodeStep): boolean => surveyIn(step) !== undefined;

/** The surveyed extents that the node has, or is to copy. */
const ownExtents = (step: NodeStep) =>
  surveyIn(step).extents.filter(({ replicas, move }) =>
    [...replicas, move?.to].includes(step.node),
  );

function intactBlocks(replica: Replica | undefined): number {
  return [...(replica?.blocks ?? []), { bytes: null }].findIndex(({ bytes }) => bytes === null);
}

function fileSize({ world, node }: NodeStep, extent: number): number | undefined {
  const disk = world.nodes.get(node)?.disk;
  return disk && filesOf(disk).get(`extent-${extent}`)?.length;
}

/** The replicas that the step shortens or deletes. */
function shrunk({ node, before, after }: NodeStep<ExtentNode>): readonly number[] {
  if (!isExtentNode(node) || before === after) return [];
  return [...before.replicas].flatMap(([id, { blocks }]) =>
    (after.replicas.get(id)?.blocks.length ?? -1) < blocks.length ? [id] : [],
  );
}

/** The extent whose first block the step stores. */
function firstStored({ node, event, before, after }: NodeStep<ExtentNode>): number | undefined {
  if (!isExtentNode(node) || event.type !== 'sync') return undefined;
  const id = Number(event.tag);
  const [old, next] = [before, after].map(({ replicas }) => replicas.get(id)?.blocks.length);
  return old === 0 && next === 1 ? id : undefined;
}

export const nodeProperties: readonly StepProperty[] = [
  stepProperty<ExtentNode>(
    'the file of an extent is durable when its first block is recorded',
    (step) => firstStored(step) !== undefined,
    (step) => {
      const disk = step.world.nodes.get(step.node)?.disk;
      return disk !== undefined && filesOf(crashDisk(disk)).has(`extent-${firstStored(step)}`);
    },
  ),
  stepProperty(
    'a node ignores a block that was changed in transit',
    (step) => isExtentNode(step.node) && typeof blockIn(step)?.bytes === 'string',
    (step) =>
      step.world.protocol
        .program(step.node)
        .receive(step.before, { ...blockIn(step), bytes: `${blockIn(step)?.bytes}!` }) ===
      undefined,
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
    'an append to a fenced or collected replica is refused at once, and a repeated one is acknowledged again',
    (step) => received(step, 'Append') !== undefined,
    (step) => {
      const { extent, index } = received(step, 'Append') as MessageOf<'Append'>;
      const { isFenced = false, blocks = [] } = step.before.replicas.get(extent) ?? {};
      const replies = sent(step, 'Appended', 'Refused').map((reply) => [
        reply.type,
        reply.extent,
        reply.index,
      ]);
      if (isFenced || index > blocks.length)
        return sameData(replies, [['Refused', extent, index]]) && step.before === step.after;
      return sameData(
        replies,
        typeof blocks[index]?.bytes === 'string' ? [['Appended', extent, index]] : [],
      );
    },
  ),
  stepProperty<ExtentNode>(
    'a replica has one write in flight at a time',
    ({ node, effects }) => isExtentNode(node) && effects.some(({ kind }) => kind === 'write'),
    (step) => (step.before.replicas.get(blockIn(step)?.extent ?? 0)?.writing ?? null) === null,
  ),
  stepProperty<ExtentNode>(
    'a report has the true lengths of the fenced replicas, and an open extent is not fenced',
    isSurvey,
    (step) => {
      const replicaOf = (id: number) => step.after.replicas.get(id);
      const expected = ownExtents(step)
        .filter(({ status }) => status !== 'open')
        .map(({ id }) => ({
          extent: id,
          stored: replicaOf(id)?.blocks.length,
          intact: intactBlocks(replicaOf(id)),
        }));
      const isFenced = ({ id, status }: { id: number; status: string }): boolean =>
        status !== 'open' || (step.before.replicas.get(id)?.isFenced ?? false);
      return (
        sameData(
          sent(step, 'Report').map(({ round, holdings }) => [round, holdings]),
          [[surveyIn(step).round, expected]],
        ) &&
        ownExtents(step).every(
          (extent) => (replicaOf(extent.id)?.isFenced ?? false) === isFenced(extent),
        )
      );
    },
  ),
  stepProperty<ExtentNode>(
    'a repeated survey writes nothing, and asks the other replicas for exactly the first block that each replica lacks',
    isSurvey,
    (step) => {
      const again = step.world.protocol.program(step.node).receive(step.after, surveyIn(step));
      const expected = ownExtents(step).flatMap(({ id, replicas }) => {
        const replica = step.after.replicas.get(id);
        const index = intactBlocks(replica);
        const isWhole = index === (replica?.sealedAt ?? replica?.blocks.length ?? 0);
        return isWhole
          ? []
          : replicas.filter((peer) => peer !== step.node).map((peer) => [peer, id, index]);
      });
      const reads = sent(step, 'Read').map(({ dest, extent, index }) => [dest, extent, index]);
      return (
        again?.effects.every(({ kind }) => kind === 'send') === true && sameData(reads, expected)
      );
    },
  ),
  stepProperty<ExtentNode>(
    'a copy continues with the next block without waiting for a survey',
    ({ node, event, before }) =>
      isExtentNode(node) &&
      event.type === 'sync' &&
      before.replicas.get(Number(event.tag))?.writing?.writer === null,
    (step) => {
      const id = step.event.type === 'sync' ? Number(step.event.tag) : 0;
      const [old, replica] = [step.before.replicas.get(id), step.after.replicas.get(id)];
      const index = intactBlocks(replica);
      // A block may answer a request from before a restart. The node then knows no other replica until the next survey.
      const hasForgotten =
        step.world.nodes.get(step.node)?.crashes !== 0 && old?.peers.length === 0;
      const isDue =
        !hasForgotten &&
        index > intactBlocks(old) &&
        index < (replica?.sealedAt ?? replica?.blocks.length ?? 0);
      return (
        sent(step, 'Read').some((read) => read.extent === id && read.index === index) === isDue
      );
    },
  ),
  stepProperty<ExtentNode>(
    'a node gives up blocks only beyond the sealed length or of a collected extent, and frees their space',
    (step) => shrunk(step).length > 0,
    (step) =>
      isSurvey(step) &&
      shrunk(step).every((id) => {
        const { from, to, extents } = surveyIn(step);
        const [listed, blocks] = [
          extents.find((extent) => extent.id === id),
          step.after.replicas.get(id)?.blocks,
        ];
        if (blocks === undefined)
          return from <= id && id < to && listed === undefined && fileSize(step, id) === undefined;
        const size = blocks.reduce((sum, block) => sum + block.size, 0);
        return (
          listed?.status === 'sealed' &&
          blocks.length === listed.length &&
          fileSize(step, id) === size
        );
      }),
  ),
];
