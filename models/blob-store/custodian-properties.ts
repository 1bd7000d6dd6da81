/** The custodian's decisions: when a node is dead, and when an extent is closed, sealed, moved or collected. */
import {
  type NodeStep,
  nodeNames,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Custodian, CustodianInput } from '../../impl/blob-store/custodian.ts';
import type { Command } from '../../impl/blob-store/manager.ts';
import type { Surveyed } from '../../impl/blob-store/message.ts';
import type { Change, Page } from '../../impl/blob-store/stream-manager.ts';
import { isTimer } from '../lib/step-io.ts';
import { type Cluster, isCustodian, received, sent } from './cluster.ts';
import { newCommand } from './front-end-properties.ts';

type CustodianStep = NodeStep<Custodian>;

const isScan = (step: CustodianStep): boolean =>
  (isTimer(step, 'scan') || step.event.type === 'input') &&
  isCustodian(step.node) &&
  step.before.manager.open === undefined;

const beginsSurvey = (step: NodeStep): boolean => sent(step, 'Survey').length > 0;
const pageIn = (step: NodeStep): Page => received(step, 'ClientResponse')?.answer;

function dueChanges(
  { before, after }: CustodianStep,
  extent: Surveyed,
  { deadScans, graceScans }: Cluster,
): readonly Change[] {
  const { id, status, replicas, move } = extent;
  const holdingOf = (node: string) => before.reports.get(node)?.get(id);
  const reporters = replicas.filter(holdingOf);
  const shortest = Math.min(...reporters.map((node) => holdingOf(node)?.stored ?? 0));
  if (status === 'open')
    return replicas.some((node) => after.missed.get(node) === deadScans)
      ? [{ type: 'close', id }]
      : [];
  if (status === 'closing')
    return reporters.length > 0
      ? [{ type: 'seal', id, length: shortest, sealedBy: reporters }]
      : [];
  if ((before.garbage.get(id) ?? 0) >= graceScans) return [{ type: 'collect', id }];
  const isCopied =
    move !== null && (holdingOf(move.to)?.intact ?? -1) >= Math.min(shortest, extent.length);
  return isCopied ? [{ type: 'replace', id, ...move }] : [];
}

function scanProperties(cluster: Cluster): readonly StepProperty[] {
  const { deadScans } = cluster;
  const nodes = nodeNames('e', cluster.nodeCount);
  return [
    stepProperty<Custodian>(
      'a node is dead after `deadScans` surveys without a report, until it reports',
      isScan,
      ({ before, after }) =>
        nodes.every((node) => {
          const missed = (before.missed.get(node) ?? 0) + Number(before.survey !== undefined);
          return (
            (after.missed.get(node) ?? 0) ===
            (before.reports.has(node) ? 0 : Math.min(deadScans, missed))
          );
        }),
    ),
    stepProperty<Custodian>(
      'a report counts exactly for the survey that it answers',
      (step) => received(step, 'Report') !== undefined,
      (step) => {
        const { round, source = '', holdings } = received(step, 'Report') ?? {};
        const { survey, manager } = step.before;
        if (survey === undefined || round !== manager.number) return step.before === step.after;
        return sameData([...(step.after.reports.get(source)?.values() ?? [])], holdings);
      },
    ),
    stepProperty<Custodian>(
      'a scan proposes exactly the changes that the last survey justifies',
      isScan,
      (step) => {
        const { survey = [], next: from } = step.before;
        const input =
          step.event.type === 'input' ? (step.event.input as CustodianInput) : undefined;
        const requested: readonly Change[] =
          input?.type === 'close' ? [{ type: 'close', id: input.extent }] : [];
        const changes = [
          ...survey.flatMap((extent) => dueChanges(step, extent, cluster)),
          ...requested,
        ];
        return (
          sameData(newCommand(step), { type: 'scan', from, changes } satisfies Command) &&
          step.after.survey === undefined
        );
      },
    ),
  ];
}

function surveyProperties({ deadScans, nodeCount }: Cluster): readonly StepProperty[] {
  const nodes = nodeNames('e', nodeCount);
  return [
    stepProperty<Custodian>(
      'a survey goes to all nodes with its page, and begins without reports',
      beginsSurvey,
      (step) => {
        const { from, to, next } = pageIn(step);
        const surveys = sent(step, 'Survey').map((survey) => [survey.dest, survey.from, survey.to]);
        return (
          sameData(
            surveys,
            nodes.map((node) => [node, from, to]),
          ) &&
          step.after.next === next &&
          step.after.reports.size === 0
        );
      },
    ),
    stepProperty<Custodian>(
      'a sealed extent with a dead replica is copied to a live node that has none',
      beginsSurvey,
      ({ after }) =>
        (after.survey ?? []).every(({ status, replicas, move }) => {
          const live = nodes.filter((node) => after.missed.get(node) !== deadScans);
          const [dead, spares] = [
            replicas.filter((node) => !live.includes(node)),
            live.filter((node) => !replicas.includes(node)),
          ];
          if (status !== 'sealed' || dead.length === 0 || spares.length === 0) return move === null;
          return move !== null && dead.includes(move.from) && spares.includes(move.to);
        }),
    ),
    stepProperty<Custodian>(
      'garbage is counted once in each pass, and only while it exists and is garbage',
      beginsSurvey,
      (step) => {
        const { from, to, extents } = pageIn(step);
        const { garbage } = step.before;
        const counted = extents
          .filter(({ status, references }) => status === 'sealed' && references === 0)
          .map(({ id }) => [id, (garbage.get(id) ?? 0) + 1] as const);
        const expected = new Map([
          ...[...garbage].filter(([id]) => id < from || id >= to),
          ...counted,
        ]);
        return (
          expected.size === step.after.garbage.size &&
          [...expected].every(([id, scans]) => step.after.garbage.get(id) === scans)
        );
      },
    ),
  ];
}

export function custodianProperties(cluster: Cluster): readonly StepProperty[] {
  return [...scanProperties(cluster), ...surveyProperties(cluster)];
}
