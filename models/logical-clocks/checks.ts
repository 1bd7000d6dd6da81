/** A one-line summary of a run with locks, for the expectations of scenarios. */
import { type FinishedRun, type RunCheck, textIs } from 'lockstep/model';
import type { Ticket } from '../../impl/logical-clocks/lamport-clock.ts';
import type { Operation } from '../../impl/logical-clocks/message.ts';

/** `alice acquire 1, bob release true, carol acquire open`: in the order of the calls, with the times of tickets. */
export function summary({ world: { history } }: FinishedRun): string {
  const outcomes = history.map(({ process, operation, outcome }) => {
    const answer = outcome?.type === 'ok' ? outcome.output : outcome?.reason;
    const end = typeof answer === 'object' ? (answer as Ticket).time : answer;
    return `${process} ${(operation as Operation).type} ${end ?? 'open'}`;
  });
  return outcomes.join(', ');
}

/** And so many messages were sent. */
export function costing(messages: number, wanted: string): RunCheck {
  return (run) => {
    const effects = run.steps.flatMap((step) => step.effects);
    const sent = effects.filter(({ kind }) => kind === 'send').length;
    return sent === messages ? textIs(summary, wanted)(run) : `${sent} messages were sent`;
  };
}
