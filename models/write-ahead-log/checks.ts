/** One-line summaries of a finished run, for the expectations of scenarios. */
import type { FinishedRun, RunCheck } from 'lockstep/model';

/** The messages, writes, syncs and outcomes of a run: `Put 2, ...; write 3, sync 1; a null`. */
export function summaryOf({ world, steps }: FinishedRun): string {
  const count = new Map<string, number>();
  for (const { effects } of steps) {
    for (const effect of effects) {
      const what = effect.kind === 'send' ? effect.message.type : effect.kind;
      if (!/Timer|complete|persist/.test(what)) count.set(what, (count.get(what) ?? 0) + 1);
    }
  }
  return `${[...count].map(([what, n]) => `${what} ${n}`).join(' ')}; ${outcomes({ world })}`;
}

export function outcomes({ world }: Pick<FinishedRun, 'world'>): string {
  return world.history
    .map(({ process, outcome }) => {
      if (outcome === undefined) return `${process} waits`;
      if (outcome.type === 'ok') return `${process} ${JSON.stringify(outcome.output)}`;
      return `${process} ${outcome.type} ${outcome.reason}`;
    })
    .join(', ');
}

export const expecting =
  (of: (run: FinishedRun) => string, wanted: string): RunCheck =>
  (run) =>
    of(run) === wanted ? undefined : `it came to: ${of(run)}; wanted: ${wanted}`;
