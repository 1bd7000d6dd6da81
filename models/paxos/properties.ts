/** Properties of what CasPaxos.tla leaves out: answers, retries, the memory of registers, and all keys but one. */
import { type Effect, type NodeStep, nodeInvariant, sameData, stepProperty } from 'lockstep/model';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { type Acceptor, isRequest } from '../../impl/paxos/acceptor.ts';
import { type Ballot, isBelow, isSame } from '../../impl/paxos/ballot.ts';
import type { Attempt, Client } from '../../impl/paxos/client.ts';
import type { Message, MessageOf, Proposal } from '../../impl/paxos/message.ts';
import type { Register } from '../../impl/paxos/register.ts';
import { isTimer } from '../lib/step-io.ts';

type WithEffects = { readonly effects: readonly Effect[] };

export const isClient = (state: object): boolean => 'removals' in state;

export const isRemovalTimer = ({ event }: Pick<NodeStep, 'event'>): boolean =>
  event.type === 'timer' && event.timer === 'removal';

function sent<Type extends Message['type']>({ effects }: WithEffects, type: Type) {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type
      ? [effect.message as MessageOf<Type>]
      : [],
  );
}

const sends = (type: Message['type']) => (step: WithEffects) => sent(step, type).length > 0;

function received({ event }: Pick<NodeStep, 'event'>): Message | undefined {
  return event.type === 'deliver' ? (event.message as Message) : undefined;
}

function outcomeOf({ effects }: WithEffects) {
  return effects.find((effect) => effect.kind === 'complete')?.outcome;
}

/** The replies of one phase to the client's ballot, with the one of this step. */
function repliers(step: NodeStep<Client>, type: 'Promise' | 'Accepted'): number {
  const { attempt } = step.before;
  const message = received(step);
  if (!attempt || message?.type !== type || !isSame(message.ballot, attempt.ballot)) return 0;
  const { phase } = attempt;
  if ((phase.type === 'preparing') !== (type === 'Promise')) return 0;
  const earlier = phase.type === 'preparing' ? phase.promises : phase.acceptances;
  return new Set([...earlier.keys(), message.source]).size;
}

/** The higher ballot for which an acceptor refuses the client's ballot in this step. */
function refusedFor(step: NodeStep<Client>): Ballot | undefined {
  const { attempt } = step.before;
  const message = received(step);
  const isOwn = attempt && message?.type === 'Refused' && isSame(message.ballot, attempt.ballot);
  return isOwn ? message.promised : undefined;
}

/** The reported states with the highest ballot. */
function latestReported(step: NodeStep<Client>): readonly Register[] {
  const phase = step.before.attempt?.phase;
  const { last } = received(step) as MessageOf<'Promise'>;
  const all: Proposal[] = [...(phase?.type === 'preparing' ? phase.promises.values() : []), last];
  return all
    .filter(({ ballot }) => !all.some((other) => isBelow(ballot, other.ballot)))
    .map(({ register }) => register);
}

/** Whether the proposed state is the found one after this request, executed exactly once. */
function follows(found: Register, proposed: Register, { attempt, setting }: Client): boolean {
  if (attempt?.first === undefined) return false;
  const { operation, ballot, first } = attempt;
  const isOwn = (other: Ballot) => other.client === ballot.client && other.number === ballot.number;
  if (found.recent.some((executed) => isOwn(executed.ballot))) return sameData(found, proposed);
  const tookPlace = operation.type !== 'cas' || operation.from === found.value;
  const all = [...found.recent, { ballot, tookPlace }];
  const written =
    'to' in operation ? operation.to : 'value' in operation ? operation.value : found.value;
  return (
    isBelow(found.forgotten, first) &&
    sameData(proposed, {
      value: tookPlace ? written : found.value,
      recent: all.slice(-setting.remembered),
      forgotten: all.at(-setting.remembered - 1)?.ballot ?? found.forgotten,
    })
  );
}

/** The key whose register this step has chosen to be empty. */
function emptied(step: NodeStep<Client>): string | undefined {
  const { operation, phase } = step.before.attempt ?? {};
  const isEmpty = phase?.type === 'accepting' && phase.empty !== undefined;
  return isEmpty && outcomeOf(step)?.type === 'ok' ? operation?.key : undefined;
}

/** The key whose removal needs no retransmission after this step. */
function finishedRemoval(step: NodeStep<Client>): string | undefined {
  const { removals, setting } = step.before;
  if (!Number.isFinite(setting.removalTicks)) return sent(step, 'Remove')[0]?.key;
  const message = received(step);
  const removal = message && removals.find(({ ballot }) => isSame(ballot, message.ballot));
  const isFinished =
    removal?.phase === 'removing'
      ? message?.type === 'Removed' && sameData(removal.waiting, [message.source])
      : message?.type === 'Superseded';
  return isFinished ? removal?.key : undefined;
}

/** Without a cell, the highest removed ballot stands for the promise. */
function promiseFor({ cells, removed }: Acceptor, key: string): Ballot {
  return valueAt(cells, key)?.promised ?? removed;
}

function isAcceptorStep(step: NodeStep<Acceptor>): boolean {
  const message = received(step);
  return 'cells' in step.before && message !== undefined && isRequest(message);
}

export const invariants = [
  nodeInvariant<Client>(
    'a request begins at most attemptsMax ballots',
    isClient,
    ({ attempt, setting }) => (attempt?.count ?? 0) <= setting.attemptsMax,
  ),
  nodeInvariant<Client>(
    'a client tracks at most one unfinished removal for each key',
    isClient,
    ({ removals }) =>
      new Set(removals.map(({ key }) => key)).size === removals.length &&
      removals.every(({ waiting }) => waiting.length > 0),
  ),
];

const ofClients = [
  stepProperty<Client>(
    'a client proposes exactly when it has the promises of a phase 1 quorum',
    (step) => isClient(step.before) && (sends('Accept')(step) || repliers(step, 'Promise') > 0),
    (step) =>
      (repliers(step, 'Promise') === step.before.setting.prepareQuorum) ===
      (sends('Accept')(step) || outcomeOf(step)?.type === 'info'),
  ),
  stepProperty<Client>(
    'a client answers ok exactly when a phase 2 quorum has accepted its ballot',
    (step) =>
      isClient(step.before) && (outcomeOf(step)?.type === 'ok' || repliers(step, 'Accepted') > 0),
    (step) =>
      (repliers(step, 'Accepted') === step.before.setting.acceptQuorum) ===
      (outcomeOf(step)?.type === 'ok'),
  ),
  stepProperty<Client>(
    'a proposal is the latest reported state, with the request executed once',
    (step) => isClient(step.before) && sends('Accept')(step),
    (step) =>
      sent(step, 'Accept').every(({ register }) =>
        latestReported(step).some((found) => follows(found, register, step.after)),
      ),
  ),
  stepProperty<Client>(
    'a request remembers the first ballot that it proposed in',
    ({ before, after }) => before.attempt !== undefined && after.attempt !== undefined,
    (step) =>
      sameData(
        step.after.attempt?.first,
        step.before.attempt?.first ?? sent(step, 'Accept')[0]?.ballot,
      ),
  ),
  stepProperty<Client>(
    'a request gives up after attemptsMax ballots, and fails only if it has proposed nothing',
    (step) =>
      isClient(step.before) &&
      (outcomeOf(step)?.type ?? 'ok') !== 'ok' &&
      received(step)?.type !== 'Promise',
    (step) =>
      step.before.attempt?.count === step.before.setting.attemptsMax &&
      (outcomeOf(step)?.type === 'fail') === (step.before.attempt.first === undefined),
  ),
  stepProperty<Client>(
    'a new ballot is above every round that the client has seen, and counts as an attempt',
    (step) => isClient(step.before) && sends('Prepare')(step),
    (step) => {
      const { before, after } = step;
      const message = received(step);
      const seen = Math.max(before.round, message?.type === 'Refused' ? message.promised.round : 0);
      return (
        sent(step, 'Prepare').every(
          ({ ballot }) =>
            seen < ballot.round &&
            ballot.round === after.round &&
            (ballot.priority ?? 0) === (message ? before.attempt?.timeouts : 0),
        ) &&
        after.attempt?.count === (before.attempt?.count ?? 0) + 1 &&
        after.attempt.timeouts === (before.attempt?.timeouts ?? 0) + Number(isTimer(step, 'retry'))
      );
    },
  ),
  stepProperty<Client>(
    'a refusal begins a new ballot only in phase 1, and never twice in a row',
    (step) => isClient(step.before) && received(step)?.type === 'Refused' && sends('Prepare')(step),
    ({ before: { attempt }, after }) =>
      attempt?.phase.type === 'preparing' &&
      attempt.cause !== 'refusal' &&
      after.attempt?.cause === 'refusal',
  ),
  stepProperty<Client>(
    'a ballot that is refused in phase 1 is replaced at once, unless it gives way or follows a refusal',
    (step) => refusedFor(step) !== undefined && step.before.attempt?.phase.type === 'preparing',
    (step) =>
      step.before.attempt?.cause === 'refusal' ||
      step.after.attempt?.givesWay === true ||
      sends('Prepare')(step) ||
      outcomeOf(step) !== undefined,
  ),
  stepProperty<Client>(
    'a request gives way exactly to the ballots with priority of requests with more timeouts',
    (step) => refusedFor(step) !== undefined,
    (step) => {
      const { givesWay, timeouts } = step.before.attempt as Attempt;
      const mustGiveWay = givesWay || timeouts < (refusedFor(step)?.priority ?? 0);
      if (!mustGiveWay) return !step.after.attempt?.givesWay;
      return step.after.attempt?.givesWay === true && !sends('Prepare')(step);
    },
  ),
  stepProperty<Client>(
    'a client first sends each message to all acceptors',
    (step) =>
      isClient(step.before) &&
      !isRemovalTimer(step) &&
      step.effects.some(({ kind }) => kind === 'send'),
    ({ before, effects }) =>
      sameData(
        effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message.dest] : [])),
        before.setting.acceptors,
      ),
  ),
  stepProperty<Client>(
    'only a register that was chosen to be empty is removed',
    (step) => isClient(step.before) && sends('Remove')(step) && !isRemovalTimer(step),
    (step) => {
      const { attempt, removals } = step.before;
      const [{ ballot }] = sent(step, 'Remove') as [MessageOf<'Remove'>];
      if (removals.some((removal) => isSame(removal.ballot, ballot))) return true;
      return attempt?.phase.type === 'accepting' && attempt.phase.empty?.value === null;
    },
  ),
  stepProperty<Client>(
    'a removal is tracked until it is acknowledged or superseded, up to 256 of them',
    (step) =>
      isClient(step.before) && (step.before.removals.length > 0 || emptied(step) !== undefined),
    (step) => {
      const { before, after } = step;
      const keys = [...before.removals.map(({ key }) => key), emptied(step) ?? []].flat();
      const due = new Set(keys.filter((key) => key !== finishedRemoval(step)));
      return after.removals.length === Math.min(due.size, 256);
    },
  ),
  stepProperty<Client>(
    'the oldest removals are retransmitted to exactly the acceptors that have not answered',
    (step) => isClient(step.before) && isRemovalTimer(step),
    (step) =>
      step.before.removals.length > 0 &&
      sameData(
        step.effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])),
        step.before.removals.slice(0, 16).flatMap(({ phase, waiting, key, ballot, register }) =>
          waiting.map((dest) => ({
            ...(phase === 'removing' ? { type: 'Remove' } : { type: 'Confirm', register }),
            source: step.node,
            dest,
            key,
            ballot,
          })),
        ),
      ),
  ),
];

const ofAcceptors = [
  stepProperty<Acceptor>('a promise is never revoked, for any key', isAcceptorStep, (step) => {
    const { before, after } = step;
    const { key } = received(step) as Message;
    const isKept = !isBelow(promiseFor(after, key), promiseFor(before, key));
    return isKept && !isBelow(after.removed, before.removed);
  }),
  stepProperty<Acceptor>(
    'an acceptor writes a change of its state before it replies',
    (step) => isAcceptorStep(step) && step.before !== step.after,
    ({ effects }) => effects[0]?.kind === 'persist',
  ),
  stepProperty<Acceptor>(
    'an acceptor answers every ballot other than the one that it has promised',
    (step) =>
      isAcceptorStep(step) &&
      step.before.formatted &&
      ['Prepare', 'Accept'].includes(received(step)?.type ?? ''),
    (step) => {
      const { type, key, ballot } = received(step) as Message;
      const promised = promiseFor(step.before, key);
      if (isSame(ballot, promised)) return true;
      if (isBelow(ballot, promised)) return sends('Refused')(step);
      return sends(type === 'Prepare' ? 'Promise' : 'Accepted')(step);
    },
  ),
  stepProperty<Acceptor>(
    'an acceptor answers both steps of a removal, and reports Absent exactly if it holds nothing',
    (step) => isAcceptorStep(step) && step.before.formatted && received(step)?.type !== 'Prepare',
    (step) => {
      const message = received(step) as MessageOf<'Accept' | 'Confirm' | 'Remove'>;
      if (message.type === 'Remove') return sends('Removed')(step);
      const { key, ballot, register, type } = message;
      const cell = valueAt(step.after.cells, key);
      const isAbsent = !cell && register.value === null && isBelow(ballot, step.after.removed);
      if (sends('Absent')(step) !== isAbsent) return false;
      if (type === 'Accept' || cell === undefined) return true;
      return sends(
        isSame(cell.accepted.ballot, ballot) && isSame(cell.promised, ballot)
          ? 'Accepted'
          : 'Superseded',
      )(step);
    },
  ),
  stepProperty<Acceptor>(
    'a dropped cell held no value',
    (step) =>
      isAcceptorStep(step) && received(step)?.type === 'Remove' && step.before !== step.after,
    (step) =>
      valueAt(step.before.cells, (received(step) as Message).key)?.accepted.register.value === null,
  ),
  stepProperty<Acceptor>(
    'a register without a cell is reported to have forgotten all that was removed',
    (step) =>
      isAcceptorStep(step) &&
      sent(step, 'Promise').some(({ key }) => !valueAt(step.before.cells, key)),
    (step) =>
      sent(step, 'Promise').every(
        ({ last }) => !isBelow(last.register.forgotten, step.before.removed),
      ),
  ),
];

export const stepProperties = [...ofClients, ...ofAcceptors];
