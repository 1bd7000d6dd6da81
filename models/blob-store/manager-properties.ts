/** What BlobIndex leaves out of the manager: reference counts, placement, sealed lengths and pages. These hold on Raft too. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Command } from '../../impl/blob-store/manager.ts';
import { type Extent, nextId, type Page } from '../../impl/blob-store/stream-manager.ts';
import { type Cluster, clients, isManager, sent } from './cluster.ts';
import { blobsIn, extentsIn, type Manager, storeOf } from './metadata.ts';

const isChange = ({ node, before, after }: NodeStep<Manager>): boolean =>
  isManager(node) && storeOf(before) !== storeOf(after);

/** The commands of this type that the step answers, with their answers. */
function answered<Type extends Command['type'], Answer>(step: NodeStep, type: Type) {
  return sent(step, 'ClientResponse')
    .filter(({ request }) => request.operation.type === type)
    .map(({ request, answer }) => ({
      command: request.operation as Extract<Command, { type: Type }>,
      answer: answer as Answer,
    }));
}

const stages = ['open', 'closing', 'sealed'];

function mayBecome(old: Extent, extent: Extent | undefined): boolean {
  if (extent === undefined) return true;
  if (old.status === 'sealed') return extent.status === 'sealed' && extent.length === old.length;
  return stages.indexOf(extent.status) >= stages.indexOf(old.status);
}

function stateProperties({ copies }: Cluster): readonly StepProperty[] {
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

function answerProperties({ copies, nodeCount, scanExtents }: Cluster): readonly StepProperty[] {
  return [
    stepProperty(
      'a new extent avoids as many suspects as it can',
      (step) => answered(step, 'allocate').length > 0,
      (step) =>
        answered<'allocate', Extent>(step, 'allocate').every(
          ({ command: { suspects }, answer: { replicas } }) =>
            replicas.filter((node) => suspects.includes(node)).length ===
            Math.max(0, copies + suspects.length - nodeCount),
        ),
    ),
    stepProperty<Manager>(
      'a page lists every extent of its range, and the range has no id that is still to be allocated',
      (step) => answered(step, 'scan').length > 0,
      (step) =>
        answered<'scan', Page>(step, 'scan').every(
          ({ command, answer: { from, to, next, extents } }) => {
            const store = storeOf(step.after);
            // A repeated answer may list extents that have been collected since.
            const existing = extentsIn(store).filter(({ id }) => from <= id && id < to);
            return (
              from === command.from &&
              to <= nextId(store) &&
              (next === 1
                ? extents.length <= scanExtents
                : sameData([next, extents.length], [to, scanExtents])) &&
              existing.every(({ id }) => extents.some((listed) => listed.id === id))
            );
          },
        ),
    ),
  ];
}

export function managerProperties(cluster: Cluster): readonly StepProperty[] {
  return [...stateProperties(cluster), ...answerProperties(cluster)];
}
