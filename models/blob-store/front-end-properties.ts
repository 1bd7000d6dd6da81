/** What the specifications leave out of a front end: sizes, stale replies, suspects, retries and its timer. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { FrontEnd } from '../../impl/blob-store/front-end-state.ts';
import type { Command } from '../../impl/blob-store/manager.ts';
import type { MessageOf } from '../../impl/blob-store/message.ts';
import { isTimer, outcomeIn } from '../lib/step-io.ts';
import { type Cluster, isFrontEnd, received, sent } from './cluster.ts';

type FrontEndStep = NodeStep<FrontEnd>;

/** The command that the step sends to the manager for the first time. */
export function newCommand(step: NodeStep<Pick<FrontEnd, 'manager'>>): Command | undefined {
  return step.after.manager.number === step.before.manager.number
    ? undefined
    : sent(step, 'ClientRequest')[0]?.request.operation;
}

export const awaitsStorage = ({ upload, download }: FrontEnd): boolean =>
  download !== undefined || (upload?.awaited.length ?? 0) > 0;

const ofFrontEnd = ({ node }: NodeStep): boolean => isFrontEnd(node);
const replyIn = (step: NodeStep) => received(step, 'Appended') ?? received(step, 'Refused');

/** Whether the step is the failure of an attempt: of an extent, of a commit, or of the last replica of a block. */
function failsAttempt(step: FrontEndStep): boolean {
  const { before, after } = step;
  if (before === after) return false;
  if (before.download !== undefined)
    return (
      sent(step, 'Read').length === 0 &&
      after.download === undefined &&
      outcomeIn(step)?.type !== 'ok'
    );
  if (isTimer(step, 'storage')) return before.upload?.isResent === true;
  const { answer, request } = received(step, 'ClientResponse') ?? {};
  return (
    received(step, 'Refused') !== undefined ||
    (request?.operation.type === 'commit' && answer === 'collected')
  );
}

function uploadProperties({ blockBytes, extentBlocks }: Cluster): readonly StepProperty[] {
  return [
    stepProperty<FrontEnd>(
      'a reply counts only for the block in flight, and the upload continues only after those of all replicas',
      (step) => replyIn(step) !== undefined,
      (step) => {
        const { type, source, extent, index } = replyIn(step) as
          | MessageOf<'Appended'>
          | MessageOf<'Refused'>;
        const { stream, upload } = step.before;
        const isAwaited =
          stream?.extent === extent &&
          stream.length === index &&
          upload?.awaited.includes(source) === true;
        if (!isAwaited) return step.before === step.after;
        if (type === 'Refused') return step.after.stream === undefined;
        const others = upload.awaited.filter((node) => node !== source);
        const hasContinued = step.after.upload?.written.length === upload.written.length + 1;
        return others.length === 0
          ? hasContinued
          : !hasContinued && sameData(step.after.upload?.awaited, others);
      },
    ),
    stepProperty<FrontEnd>(
      'blocks and extents stay within their sizes, and a new block goes to every replica',
      (step) => sent(step, 'Append').length > 0,
      (step) =>
        sent(step, 'Append').every(
          ({ bytes, index }) =>
            bytes.length > 0 && bytes.length <= blockBytes && index < extentBlocks,
        ) &&
        (isTimer(step, 'storage') ||
          (step.after.upload?.isResent === false &&
            sameData(
              sent(step, 'Append').map(({ dest }) => dest),
              step.after.stream?.replicas,
            ))),
    ),
    stepProperty<FrontEnd>(
      'an extent is left only if it is full or has failed, and the suspects are named and pinged',
      (step) => ofFrontEnd(step) && newCommand(step)?.type === 'allocate',
      (step) => {
        const { stream } = step.before;
        const length = (stream?.length ?? 0) + Number(received(step, 'Appended') !== undefined);
        return (
          (stream === undefined || length === extentBlocks || failsAttempt(step)) &&
          sameData(newCommand(step), { type: 'allocate', suspects: step.after.suspects }) &&
          sameData(
            sent(step, 'Ping').map(({ dest }) => dest),
            step.after.suspects,
          )
        );
      },
    ),
  ];
}

const downloadProperties: readonly StepProperty[] = [
  stepProperty<FrontEnd>(
    'a download takes only the awaited block, unchanged, and leaves a replica only for its own bad reply',
    (step) => ofFrontEnd(step) && received(step, 'Block') !== undefined,
    (step) => {
      const reply = received(step, 'Block') as MessageOf<'Block'>;
      const { blocks = [], candidates = [], bytes } = step.before.download ?? {};
      if (blocks[0]?.extent !== reply.extent || blocks[0].index !== reply.index)
        return step.before === step.after;
      const bad = step.world.protocol
        .program(step.node)
        .receive(step.before, { ...reply, bytes: `${reply.bytes}!` });
      if (reply.source !== candidates[0]) return bad === undefined;
      const { download } = (bad?.state ?? step.before) as FrontEnd;
      return candidates.length === 1
        ? download === undefined && outcomeIn({ ...step, ...bad })?.type !== 'ok'
        : download?.bytes === bytes && sameData(download?.candidates, candidates.slice(1));
    },
  ),
  stepProperty<FrontEnd>(
    'a download may try every replica of a block, and the suspects last',
    (step) =>
      ofFrontEnd(step) &&
      step.after.download !== undefined &&
      step.after.download.blocks !== step.before.download?.blocks,
    (step) => {
      const { candidates = [], blocks = [] } = step.after.download ?? {};
      const ranks = candidates.map((node) => step.after.suspects.includes(node));
      return (
        sameData(new Set(candidates), new Set(blocks[0]?.replicas)) &&
        sameData(ranks, ranks.toSorted()) &&
        sent(step, 'Read')[0]?.dest === candidates[0]
      );
    },
  ),
];

function timeoutProperties({ copies, nodeCount }: Cluster): readonly StepProperty[] {
  const suspectsMax = Math.max(1, nodeCount - copies);
  return [
    stepProperty<FrontEnd>(
      'the storage timer runs exactly while a front end waits for extent nodes',
      ofFrontEnd,
      ({ world, node, after }) =>
        world.nodes.get(node)?.timers.has('storage') === awaitsStorage(after),
    ),
    stepProperty<FrontEnd>(
      'a storage timeout repeats an append once, and otherwise suspects the silent nodes',
      (step) => isTimer(step, 'storage'),
      (step) => {
        const { upload, download, suspects } = step.before;
        if (upload?.isResent === false)
          return (
            sameData(
              sent(step, 'Append').map(({ dest }) => dest),
              upload.awaited,
            ) && step.after.upload?.isResent === true
          );
        const silent = upload?.awaited ?? download?.candidates.slice(0, 1) ?? [];
        const expected = [...silent, ...suspects.filter((node) => !silent.includes(node))].slice(
          0,
          suspectsMax,
        );
        const others = download?.candidates.slice(1, 2) ?? [];
        return (
          sameData(step.after.suspects, expected) &&
          sameData(
            sent(step, 'Append', 'Read').map(({ dest }) => dest),
            others,
          )
        );
      },
    ),
    stepProperty<FrontEnd>(
      'a pong clears the suspicion of its sender only',
      (step) => received(step, 'Pong') !== undefined,
      (step) =>
        sameData(
          step.after.suspects,
          step.before.suspects.filter((node) => node !== received(step, 'Pong')?.source),
        ),
    ),
  ];
}

function outcomeProperties({ attemptsMax }: Cluster): readonly StepProperty[] {
  return [
    stepProperty<FrontEnd>(
      'an operation has `attemptsMax` attempts, and leaves no state behind',
      ofFrontEnd,
      (step) => {
        const { upload, download, failures: counted } = step.after;
        const failures = step.before.failures + Number(failsAttempt(step));
        const outcome = outcomeIn(step);
        if (outcome === undefined) return counted === failures && failures < attemptsMax;
        const isClean = counted === 0 && upload === undefined && download === undefined;
        return (
          isClean && (!failsAttempt(step) || (outcome.type === 'fail' && failures === attemptsMax))
        );
      },
    ),
    stepProperty<FrontEnd>(
      'if the manager does not answer, the outcome is unknown for a commit or a delete, and a failure otherwise',
      (step) => ofFrontEnd(step) && isTimer(step, 'retry') && outcomeIn(step) !== undefined,
      (step) =>
        outcomeIn(step)?.type ===
        (['commit', 'delete'].includes(step.before.manager.open?.operation.type) ? 'info' : 'fail'),
    ),
  ];
}

export function frontEndProperties(cluster: Cluster): readonly StepProperty[] {
  return [
    ...uploadProperties(cluster),
    ...downloadProperties,
    ...timeoutProperties(cluster),
    ...outcomeProperties(cluster),
  ];
}
