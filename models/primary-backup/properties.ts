/** What the specification omits: the state in memory, the order of effects, catch-up, and the detection of a stalled primary. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import { divergencePoint, endOf, lengthOf } from '../../impl/primary-backup/log.ts';
import type { Entry, Message } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import type { Serving } from '../../impl/primary-backup/serving.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { coordinator, diskOf, isServer } from './disk.ts';

const { sent, received } = messageReaders<Message>();

type Primary = Replica & { readonly serving: Serving };

/** A step of a replica that is the primary before and after it. */
const ofPrimary = ({ node, before, after }: NodeStep<Replica>): boolean =>
  isServer(node) && before.serving !== null && after.serving !== null;

const destinations = (messages: readonly Message[]) => messages.map(({ dest }) => dest).sort();

const backupsOf = ({ self, membership: { assigned, inSync } }: Replica): readonly string[] =>
  [...new Set([...assigned, ...inSync])].filter((server) => server !== self).sort();

const writeQuorum = ({ setting }: Replica | Coordinator, { length }: readonly string[]): number =>
  setting.mode === 'synchronous' ? length : Math.floor(length / 2) + 1;

/** The plain definition of the store: the values after these entries, and the answer to the last one. */
function executed(entries: readonly Entry[]) {
  const values = new Map<string, Value>();
  let answer: unknown;
  for (const { operation } of entries.flatMap(({ request }) => request ?? [])) {
    const old = values.get(operation.key) ?? null;
    if (operation.type === 'get') answer = old;
    else answer = operation.type === 'put' ? null : old === operation.from;
    if (operation.type === 'put') values.set(operation.key, operation.value);
    if (operation.type === 'cas' && answer) values.set(operation.key, operation.to);
  }
  return { values, answer };
}

/** These read all records, which the soak does not keep. */
export const diskProperties: readonly StepProperty[] = [
  stepProperty<Replica>(
    'the log and the snapshot in memory are those on disk',
    ({ node, before, after }) =>
      isServer(node) && after.recoveryId === undefined && before.log !== after.log,
    ({ node, after, world }) => {
      const [{ epoch, log }, { start, entries }] = [diskOf(world, node), after.log];
      const { values } = executed(log.slice(0, start.length));
      return (
        sameData([epoch, log[start.length - 1]?.epoch], [after.epoch, start.last]) &&
        sameData(log.slice(start.length), entries) &&
        [...values].every(([key, value]) => start.store.versions.get(key)?.value === value)
      );
    },
  ),
  stepProperty<Replica>(
    "a reply has the result of executing the primary's log up to its request",
    (step) => sent(step, 'Reply').length > 0,
    (step) =>
      sent(step, 'Reply').every(({ dest, number, position, answer }) => {
        const prefix = diskOf(step.world, step.node).log.slice(0, position);
        const request = prefix.at(-1)?.request;
        const expected = [request?.client, request?.number, executed(prefix).answer];
        return sameData([dest, number, answer.value], expected);
      }),
  ),
];

const ofReplicas: readonly StepProperty[] = [
  stepProperty(
    'a record is durable before any message reveals it',
    ({ node, effects }) =>
      (isServer(node) || node === coordinator) && effects.some(({ kind }) => kind === 'persist'),
    ({ effects }) =>
      effects.every((effect, at) => {
        if (effect.kind !== 'persist') return true;
        const earlier = effects
          .slice(0, at)
          .flatMap((one) => (one.kind === 'send' ? one.message : []));
        const isProposal = (effect.record as { type: string }).type === 'proposed';
        return earlier.every(({ type }) => isProposal && type !== 'Propose');
      }),
  ),
  stepProperty<Replica>(
    'a log retains logMax entries, and more only while they are unacknowledged',
    ({ node, before, after }) => isServer(node) && before.log !== after.log,
    (step) => {
      const { log, serving, setting } = step.after;
      const limit = Math.max(setting.logMax, lengthOf(log) - (serving?.acked ?? lengthOf(log)));
      if (received(step, 'Promote') !== undefined) return true;
      const isCompacted = log.start.length > step.before.log.start.length;
      const isInstalled = (received(step, 'Append') ?? received(step, 'State'))?.store != null;
      return isCompacted && !isInstalled
        ? log.entries.length === limit
        : log.entries.length <= limit;
    },
  ),
  stepProperty<Replica>(
    'a backup answers every message of its primary, and confirms what it can append',
    (step) => received(step, 'Append') !== undefined && step.before.recoveryId === undefined,
    (step) => {
      const {
        epoch = 0,
        position = 0,
        entries = [],
        store,
        after,
      } = received(step, 'Append') ?? {};
      const [answer, ...more] = sent(step, 'Have', 'Parted');
      if (epoch < step.before.epoch) return answer === undefined;
      const { start, entries: own } = step.before.log;
      const previous =
        position === start.length ? start.last : own[position - start.length - 1]?.epoch;
      if (answer === undefined || answer.epoch !== epoch || more.length > 0) return false;
      if (answer.type === 'Have')
        return answer.length === position + entries.length && endOf(step.after.log).last === epoch;
      return store === null && previous !== after && answer.start === start.length;
    },
  ),
  stepProperty<Replica>(
    'a fenced replica reports the true end of its log',
    (step) => sent(step, 'Fenced').length > 0,
    (step) =>
      sent(step, 'Fenced').every(
        ({ epoch, last, length }) =>
          epoch <= step.after.epoch && sameData({ last, length }, endOf(step.after.log)),
      ),
  ),
];

/** The plain definition of the safe length, from the confirmations that the primary has received. */
function safeOf(primary: Primary): number {
  const { self, log, serving, membership, proposed } = primary;
  const has = (server: string) =>
    server === self ? lengthOf(log) : (serving.held.get(server) ?? 0);
  const safeIn = (set: readonly string[]) =>
    set.map(has).sort((one, other) => other - one)[writeQuorum(primary, set) - 1] ?? 0;
  return Math.min(safeIn(membership.inSync), safeIn(proposed ?? membership.inSync));
}

const isSilent = ({ serving }: Primary, backup: string) => serving.silentBeats.get(backup) === 3;

const ofWrites: readonly StepProperty[] = [
  stepProperty<Primary>(
    'a new entry and every heartbeat go to all assigned and in-sync backups',
    (step) =>
      ofPrimary(step) &&
      (isTimer(step, 'beat') || lengthOf(step.after.log) > lengthOf(step.before.log)),
    (step) =>
      sameData(destinations(sent(step, 'Append')), backupsOf(step.before)) &&
      sent(step, 'Append').every(
        ({ position, entries, store }) =>
          store === null &&
          entries.length <= 1 &&
          position + entries.length === lengthOf(step.after.log),
      ),
  ),
  stepProperty<Primary>(
    'a request is answered as soon as it is within the allowed lag, with its true lag',
    (step) => ofPrimary(step) && step.event.type === 'deliver',
    (step) => {
      const { before, after } = step;
      const lagMax = after.setting.mode === 'asynchronous' ? after.setting.lagMax : 0;
      const safe = safeOf({ ...after, proposed: before.proposed && after.proposed });
      const isProgress = after.log !== before.log;
      if (isProgress && after.serving.acked < Math.min(lengthOf(after.log), safe + lagMax))
        return false;
      const request = received(step, 'Request')?.request;
      const due = [...after.serving.store.sessions]
        .filter(
          ([client, { number, position }]) =>
            position > before.serving.acked ||
            (request?.client === client && request.number === number),
        )
        .map(([client, { position }]) => [client, Math.max(0, position - safe)] as const)
        .filter(([, lag]) => lag <= lagMax);
      const replies = sent(step, 'Reply').map(({ dest, answer }) => [dest, answer.lag]);
      return after.serving.highWatermark >= safe && sameData(replies.sort(), due.sort());
    },
  ),
  stepProperty<Primary>(
    'a backup is sent only what it lacks, and one large message at a time with exponential backoff',
    (step) => ofPrimary(step) && received(step, 'Parted') !== undefined,
    (step) => {
      const { source = '', start = 0, ends = [] } = received(step, 'Parted') ?? {};
      const [{ log, serving }, [append]] = [step.before, sent(step, 'Append')];
      const common = divergencePoint(log, ends);
      const needsSnapshot = common < Math.max(start, log.start.length);
      const isLarge = needsSnapshot || lengthOf(log) - common > 32;
      const last = serving.transfers.get(source);
      if (isLarge && last !== undefined && last.left > 0) return append === undefined;
      const timeout = Math.min(24, last === undefined ? 3 : 2 * last.timeout);
      return sameData(
        [append?.position, append?.store !== null, step.after.serving.transfers.get(source)],
        [
          needsSnapshot ? log.start.length : common,
          needsSnapshot,
          isLarge ? { timeout, left: timeout } : last,
        ],
      );
    },
  ),
];

const ofSilence: readonly StepProperty[] = [
  stepProperty<Primary>(
    "a backup's answer ends its silence, and a confirmation ends its transfer",
    (step) =>
      ofPrimary(step) &&
      (received(step, 'Have') ?? received(step, 'Parted'))?.epoch === step.before.epoch,
    (step) => {
      const [have, { silentBeats, transfers }] = [received(step, 'Have'), step.after.serving];
      const { source = '' } = have ?? received(step, 'Parted') ?? {};
      return !silentBeats.has(source) && !(have && transfers.has(source));
    },
  ),
  stepProperty<Primary>(
    'the primary reports a stall exactly if requests wait and too few backups answered three heartbeats',
    (step) => ofPrimary(step) && isTimer(step, 'beat'),
    (step) => {
      const { before, after } = step;
      const [{ setting, membership, serving }, backups] = [before, backupsOf(before)];
      const needed = setting.minInSync ?? writeQuorum(before, membership.inSync);
      const checks = setting.checksQuorum && needed <= backups.length;
      const responsive = membership.inSync.filter((server) => !isSilent(before, server));
      const isStalled =
        checks && serving.acked < lengthOf(before.log) && responsive.length < needed;
      const isCounted = (backup: string) =>
        after.serving.silentBeats.get(backup) ===
        Math.min(3, (serving.silentBeats.get(backup) ?? 0) + 1);
      return (
        sent(step, 'Stalled').length === Number(isStalled) &&
        (!(checks || setting.minInSync) || backups.every(isCounted)) &&
        [...serving.transfers].every(
          ([backup, { left }]) =>
            after.serving.transfers.get(backup)?.left === Math.max(0, left - 1),
        )
      );
    },
  ),
  stepProperty<Primary>(
    'a proposal adds only assigned replicas that have caught up, and removes only silent or replaced ones',
    (step) =>
      ofPrimary(step) &&
      step.after.proposed !== null &&
      step.after.proposed !== step.before.proposed,
    ({ after }) => {
      const {
        self,
        setting,
        serving,
        membership: { assigned, inSync },
      } = after;
      const proposed = after.proposed ?? [];
      const isComplete = assigned.every((server) => proposed.includes(server));
      const mayJoin = (server: string) =>
        assigned.includes(server) &&
        !isSilent(after, server) &&
        (server === self || (serving.held.get(server) ?? 0) >= serving.highWatermark);
      const mayLeave = (server: string) =>
        isComplete || (setting.minInSync !== undefined && isSilent(after, server));
      return (
        proposed.length >= (setting.minInSync ?? 1) &&
        safeOf({ ...after, membership: { ...after.membership, inSync: proposed } }) >=
          serving.highWatermark &&
        proposed.every((server) => inSync.includes(server) || mayJoin(server)) &&
        inSync.every((server) => proposed.includes(server) || mayLeave(server))
      );
    },
  ),
];

const shrinksPromptly = stepProperty<Primary>(
  'a silent backup is proposed for removal as soon as enough others have every safe entry',
  (step) => ofPrimary(step) && isTimer(step, 'beat') && step.before.proposed === null,
  ({ after }) => {
    const { membership, setting, serving, proposed } = after;
    const inSync = membership.inSync.filter((server) => !isSilent(after, server));
    const isPossible =
      inSync.length < membership.inSync.length &&
      inSync.length >= (setting.minInSync ?? Number.POSITIVE_INFINITY);
    const safe = safeOf({ ...after, proposed: null, membership: { ...membership, inSync } });
    return !isPossible || safe < serving.highWatermark || proposed !== null;
  },
);

const ofCoordinator: readonly StepProperty[] = [
  stepProperty<Coordinator>(
    'a stall causes a failover exactly when a failover quorum of backups has answered since',
    (step) => (received(step, 'Pong') ?? received(step, 'Stalled')) !== undefined,
    (step) => {
      const { before, after } = step;
      const { source = '', epoch } = received(step, 'Pong') ?? received(step, 'Stalled') ?? {};
      const { inSync } = before.membership;
      const backups = inSync.filter((server) => server !== before.primary);
      if (epoch !== before.epoch) return sameData(before, after) && step.effects.length === 0;
      if (received(step, 'Stalled') !== undefined)
        return after.reachable.size === 0 && sameData(destinations(sent(step, 'Ping')), backups);
      const answers = backups.filter((one) => one === source || before.reachable.has(one)).length;
      const failsOver =
        answers > inSync.length - writeQuorum(before, inSync) && epoch < before.epochMax;
      return sameData(destinations(sent(step, 'Fence')), failsOver ? backups : []);
    },
  ),
  stepProperty<Coordinator>(
    'the primary is notified at once of its promotion and of a new membership',
    ({ node, before, after }) =>
      node === coordinator &&
      after.primary !== null &&
      (before.primary === null || before.membership !== after.membership),
    (step) => {
      const { primary, membership } = step.after;
      const notices = sent(step, 'Promote', 'Membership');
      const versions = notices.map((one) => [one.dest, one.membership?.version ?? 0]);
      return sameData(versions, [[primary, membership.version]]);
    },
  ),
  stepProperty<Coordinator>(
    'a failover repeats its fences only after a timeout',
    (step) => sent(step, 'Fence').length > 0,
    (step) =>
      isTimer(step, 'watch') ||
      step.after.epoch > step.before.epoch ||
      received(step, 'Alive') !== undefined,
  ),
  stepProperty<Coordinator>(
    'a timeout during a failover fences the whole in-sync set',
    (step) => isTimer(step, 'watch') && step.after.primary === null,
    (step) => sameData(destinations(sent(step, 'Fence')), step.after.membership.inSync),
  ),
];

/** These need a replica with a new disk. */
const ofRecovery: readonly StepProperty[] = [
  stepProperty<Replica>(
    'a replica with a new disk takes part only after the answer that it asked for: its admission, or the state',
    ({ node, event, before }) =>
      isServer(node) && event.type === 'deliver' && before.recoveryId !== undefined,
    (step) => {
      const [state, { before, after }] = [received(step, 'State'), step];
      const issued = before.recoveryId === null ? received(step, 'DiskId') : undefined;
      if (issued !== undefined)
        return sameData(after, { ...before, recoveryId: issued.recoveryId });
      return (state ?? received(step, 'Admit'))?.recoveryId === before.recoveryId
        ? after.recoveryId === undefined && after.epoch === (state?.epoch ?? 1)
        : step.effects.length === 0 &&
            sameData({ ...before, deferred: 0 }, { ...after, deferred: 0 });
    },
  ),
  stepProperty<Replica>(
    'only the primary of the epoch that the coordinator named sends its state',
    (step) => sent(step, 'State').length > 0,
    (step) =>
      step.before.serving !== null && received(step, 'SendState')?.epoch === step.before.epoch,
  ),
];

export const stepProperties: readonly StepProperty[] = [
  ofReplicas,
  ofWrites,
  ofSilence,
  shrinksPromptly,
  ofCoordinator,
  ofRecovery,
].flat();
