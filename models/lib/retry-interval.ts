/** The timing of a client that retries at a fixed interval (impl/lib/client/retrying-client.ts). */
import { type NodeId, notBefore, type TimedProperty, within } from 'lockstep/model';
import type { ClientState } from '../../impl/lib/client/retrying-client.ts';
import { isTimer } from './step-io.ts';

/** An open request is sent again every `ticks`: no later, and no earlier. */
export function retriesEvery(
  ticks: number,
  isClient: (node: NodeId) => boolean,
): readonly TimedProperty[] {
  return [
    within<ClientState<unknown>>(`an open request is retried within ${ticks} ticks`, {
      appliesTo: (_, node) => isClient(node),
      pending: ({ open, number }) => open !== undefined && number,
      closes: (step) =>
        isTimer(step, 'retry') &&
        step.effects.some(({ kind }) => kind === 'send') &&
        step.before?.number,
      ticks,
    }),
    notBefore<ClientState<unknown>>(`a request is not retried before ${ticks} ticks`, {
      appliesTo: (_, node) => isClient(node),
      opens: (step) => step.event.type === 'call' || isTimer(step, 'retry'),
      forbids: (step) => isTimer(step, 'retry'),
      ticks,
    }),
  ];
}
