/** The outcome of a run in one line, for scenarios to compare. */
import { type FinishedRun, type RunCheck, textIs } from 'lockstep/model';
import type { Operation } from '../../impl/leader-lease/message.ts';
import { jobs } from './mapping.ts';
import { leadersOf } from './steady-clocks.ts';

/** The outcome of each call, in the order of the calls: `alice acquire 1, bob write unknown, carol read open`. */
export function summary({ world: { history } }: FinishedRun): string {
  const results = history.map(({ process, operation, outcome }) => {
    const answer = outcome?.type === 'ok' ? outcome.output : outcome?.reason;
    const end = outcome?.type === 'info' ? 'unknown' : outcome === undefined ? 'open' : answer;
    return `${process} ${(operation as Operation).type} ${end}`;
  });
  return results.join(', ');
}

/** The same, and these clients lead at the end. */
export function leading(wanted: string, ...clients: readonly string[]): RunCheck {
  return (run) => {
    const leaders = leadersOf(run.world, jobs).join();
    return leaders === clients.join()
      ? textIs(summary, wanted)(run)
      : `the leaders are: ${leaders}`;
  };
}
