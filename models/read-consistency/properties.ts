/** Checks of mechanisms below the specification: flow control, and the durations of leases, promises and bounds. */
import { type Effect, notBefore, stepProperty, within } from 'lockstep/model';
import { endOf, lengthOf } from '../../impl/read-consistency/log.ts';
import type { Message, MessageOf } from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/replica.ts';

const isReplica = (state: object): boolean => 'log' in state;

function sent<Type extends Message['type']>(
  effects: readonly Effect[],
  type: Type,
): readonly MessageOf<Type>[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type
      ? [effect.message as MessageOf<Type>]
      : [],
  );
}

export const stepProperties = [
  stepProperty<Replica>(
    'more than inFlightMax entries go only to a follower that has answered, one transfer at a time',
    ({ effects }) => sent(effects, 'Append').length > 0,
    ({ before, after, event, effects }) => {
      const message = event.type === 'deliver' ? (event.message as Message) : undefined;
      return sent(effects, 'Append').every(({ dest, piece }) => {
        const has = after.peers.get(dest)?.length ?? after.log.commit;
        const isProbe = piece.snapshot === undefined && piece.from === lengthOf(after.log);
        if (isProbe || endOf(piece) - has <= after.setting.inFlightMax) return true;
        const hasAnswered = message?.type === 'Appended' && message.source === dest;
        return hasAnswered && has >= (before.transfers.get(dest) ?? 0);
      });
    },
  ),
];

export const timed = [
  within<Replica>('a lease ends leaseTicks after it was requested', {
    appliesTo: isReplica,
    pending: ({ lease }) => lease !== undefined && String(lease.number),
    ticks: ({ setting }) => setting.leaseTicks,
  }),
  within<Replica>('a bound ends boundTicks after it was requested', {
    appliesTo: isReplica,
    pending: ({ bound }) => bound !== undefined && String(bound.number),
    ticks: ({ setting }) => setting.boundTicks,
  }),
  notBefore<Replica>('a promise is kept a third longer than a lease, even across a crash', {
    appliesTo: isReplica,
    opens: ({ effects }) => sent(effects, 'Promised').length > 0,
    forbids: ({ before, after }) => before?.hasPromised === true && after?.hasPromised === false,
    survivesCrash: true,
    ticks: ({ setting }) => (setting.leaseTicks * 4) / 3,
  }),
];
