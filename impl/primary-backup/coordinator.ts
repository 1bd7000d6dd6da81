/**
 * The coordinator replaces a primary of which it has not heard for a while. It may be wrong: the old one may be alive, and
 * does no harm, because a new one is promoted only when enough replicas have promised not to follow the old one.
 * It also replaces a primary that cannot reach its backups, if enough of them answer the coordinator.
 */

import { withEntry } from '../lib/collections/sorted-map.ts';
import { withElement } from '../lib/collections/sorted-set.ts';
import { send } from '../lib/effects.ts';
import type { NodeId, Program } from '../protocol.ts';
import { isBehind } from './log.ts';
import type {
  CoordinatorRecord,
  LogEnd,
  Message,
  MessageOf,
  PrimaryBackupEffect,
  StepOf,
} from './message.ts';
import { asked, type Setting } from './setting.ts';

export interface Coordinator {
  readonly self: NodeId;
  /** The last one that has begun. */
  readonly epoch: number;
  /** `null`: replicas are being asked. */
  readonly primary: NodeId | null;
  /** The ends of the logs of those who have answered, until one of them is promoted. */
  readonly fenced: ReadonlyMap<NodeId, LogEnd>;
  /** The backups that have answered since the primary last said that it is stalled. */
  readonly reachable: ReadonlySet<NodeId>;
}

type CoordinatorStep = StepOf<Coordinator>;

/** In ticks; several beats of a primary. */
const patienceTicks = 35;
const watch: PrimaryBackupEffect = { kind: 'setTimer', timer: 'watch', ticks: patienceTicks };

export function coordinatorProgram(
  setting: Setting,
  epochMax: number,
): Program<Coordinator, Message, CoordinatorRecord, never, never, PrimaryBackupEffect> {
  const ask = (coordinator: Coordinator): readonly PrimaryBackupEffect[] => {
    const { self: source, epoch, primary } = coordinator;
    if (primary !== null) return [send({ type: 'Promote', source, dest: primary, epoch })];
    return setting.replicas.map((dest) => send({ type: 'Fence', source, dest, epoch }));
  };

  return {
    start(self, records) {
      const last = records.at(-1);
      const epoch = last?.epoch ?? 1;
      const promoted = last?.type === 'promoted' ? last.primary : null;
      const primary = last === undefined ? setting.founder : promoted;
      return {
        state: { self, epoch, primary, fenced: new Map(), reachable: new Set() },
        effects: [watch],
      };
    },
    compacted: (_self, records) => records.slice(-1),
    receive(coordinator, message) {
      if (message.type === 'Alive')
        return message.epoch === coordinator.epoch
          ? { state: coordinator, effects: [watch] }
          : undefined;
      if (message.type === 'Stalled') return receiveStalled(coordinator, message, setting);
      if (message.type === 'Pong') return receivePong(coordinator, message, { setting, epochMax });
      if (message.type === 'Recover') return receiveRecover(coordinator, message);
      if (message.type !== 'Fenced') return undefined;
      const step = promote(coordinator, { message, enough: asked(setting) });
      return step && { state: step.state, effects: [...step.effects, ...ask(step.state), watch] };
    },
    timeout(coordinator) {
      const step = suspect(coordinator, { epochMax }) ?? { state: coordinator, effects: [] };
      return { state: step.state, effects: [...step.effects, ...ask(step.state), watch] };
    },
  };
}

function receiveStalled(
  coordinator: Coordinator,
  message: MessageOf<'Stalled'>,
  setting: Setting,
): CoordinatorStep | undefined {
  if (message.epoch !== coordinator.epoch) return undefined;
  const state = { ...coordinator, reachable: new Set<NodeId>() };
  return {
    state,
    effects: toBackups(coordinator, setting, { type: 'Ping', epoch: message.epoch }),
  };
}

/** The stalled primary has the longest log, and would be promoted again. So it is asked only if the failover times out. */
function receivePong(
  coordinator: Coordinator,
  { source, epoch }: MessageOf<'Pong'>,
  { setting, epochMax }: { readonly setting: Setting; readonly epochMax: number },
): CoordinatorStep | undefined {
  if (epoch !== coordinator.epoch) return undefined;
  const reachable = withElement(coordinator.reachable, source);
  if (reachable.size < asked(setting)) return { state: { ...coordinator, reachable }, effects: [] };
  const step = suspect(coordinator, { epochMax });
  if (step === undefined) return undefined;
  const fences = toBackups(coordinator, setting, { type: 'Fence', epoch: step.state.epoch });
  return { state: step.state, effects: [...step.effects, ...fences, watch] };
}

function toBackups(
  { self: source, primary }: Coordinator,
  { replicas }: Setting,
  { type, epoch }: { readonly type: 'Ping' | 'Fence'; readonly epoch: number },
): readonly PrimaryBackupEffect[] {
  return replicas
    .filter((dest) => dest !== primary)
    .map((dest) => send({ type, source, dest, epoch }));
}

/** No replica has made a promise for a later epoch than this one, so its primary's log covers all that the lost disk had. */
function receiveRecover(
  coordinator: Coordinator,
  { source: replica, recoveryId }: MessageOf<'Recover'>,
): CoordinatorStep | undefined {
  const { self: source, primary: dest, epoch } = coordinator;
  if (dest === null) return undefined;
  return {
    state: coordinator,
    effects: [send({ type: 'SendState', source, dest, epoch, replica, recoveryId })],
  };
}

/** @spec PrimaryBackup!Suspect */
export function suspect(
  coordinator: Coordinator,
  { epochMax }: { readonly epochMax: number },
): CoordinatorStep | undefined {
  if (coordinator.primary === null) return undefined;
  if (coordinator.epoch >= epochMax) return undefined;
  const epoch = coordinator.epoch + 1;
  return {
    state: { ...coordinator, epoch, primary: null, reachable: new Set() },
    effects: [{ kind: 'persist', record: { type: 'suspected', epoch } }],
  };
}

/** Another replica has answered. When there are enough, the best log wins. Of equal logs it is that of the last answer.
 *  @spec PrimaryBackup!Promote */
export function promote(
  coordinator: Coordinator,
  { message, enough }: { readonly message: MessageOf<'Fenced'>; readonly enough: number },
): CoordinatorStep | undefined {
  const { epoch } = coordinator;
  const { source, last, length } = message;
  if (coordinator.primary !== null) return undefined;
  if (message.epoch !== epoch) return undefined;
  const fenced = withEntry(coordinator.fenced, source, { last, length });
  if (fenced.size < enough) return { state: { ...coordinator, fenced }, effects: [] };
  let best: readonly [NodeId, LogEnd] = [source, { last, length }];
  for (const one of fenced) if (isBehind(best[1], one[1])) best = one;
  const [primary] = best;
  return {
    state: { ...coordinator, primary, fenced: new Map() },
    effects: [{ kind: 'persist', record: { type: 'promoted', epoch, primary } }],
  };
}
