/** Checks of a client that makes a single attempt (impl/lib/client/single-attempt.ts). */
import {
  type NodeId,
  type NodeStep,
  type Outcome,
  type StepProperty,
  stepProperty,
  type TimedProperty,
} from 'lockstep/model';
import type { SingleAttemptClient } from '../../impl/lib/client/single-attempt.ts';
import { exactly } from './exact-duration.ts';
import { outcomeIn } from './step-io.ts';

export const isClientStep = ({ node, world }: NodeStep): boolean =>
  world.protocol.clients.includes(node);

/** A call without a reply times out after exactly `ticks`. */
export function timesOutAfter(ticks: number, clients: readonly NodeId[]): readonly TimedProperty[] {
  return exactly('a client times out after its timeout', {
    appliesTo: (_, node) => clients.includes(node),
    opens: ({ event }) => event.type === 'call',
    closes: (step) => step.event.type === 'timer' && outcomeIn(step) !== undefined,
    cancels: (step) => step.event.type === 'deliver' && outcomeIn(step) !== undefined,
    ticks,
  });
}

/** The reply to the open call completes it with the outcome that `typeOf` gives. Other replies are ignored, and a timeout is `info`. */
export function reportsReplies<Reply extends { readonly number: number }>(
  typeOf: (reply: Reply) => Outcome['type'],
): StepProperty {
  return stepProperty<SingleAttemptClient>(
    'a client reports the reply to its open call, or an unknown outcome after a timeout',
    (step) => isClientStep(step) && step.event.type !== 'call',
    (step) => {
      const { event, before, after, effects } = step;
      const reply = event.type === 'deliver' ? (event.message as unknown as Reply) : undefined;
      const isStale = reply !== undefined && reply.number !== before.number;
      const wanted = isStale ? undefined : reply === undefined ? 'info' : typeOf(reply);
      const type = outcomeIn(step)?.type;
      if (type !== wanted) return `the outcome is ${type ?? 'missing'} instead of ${wanted}`;
      if (isStale) return true;
      if (after.number <= before.number) return 'the request number will be used again';
      const isCancelled = effects.some(({ kind }) => kind === 'cancelTimer');
      return reply === undefined || isCancelled || 'the timeout is left running';
    },
  );
}
