/**
 * Strict linearizability (Aguilera and Froelund 2003): a request without an answer took effect
 * before its client crashed or gave up, or never will. Linearizability alone would let an old write
 * show up at any later time.
 */

import {
  type Condition,
  checkLinearizable,
  type FinishedRun,
  type History,
  type Operation as Judged,
  kv,
  toHistory,
} from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';

export const strictlyLinearizable: Condition = {
  name: 'strictly linearizable',
  needsSteps: true,
  judge(run) {
    const keys = new Set(run.world.history.map(({ operation }) => (operation as Operation).key));
    for (const key of keys) {
      const isPossible = completions(run, key).some(
        (history) => checkLinearizable(history, kv).verdict !== 'violation',
      );
      if (isPossible) continue;
      const words = `a request for ${JSON.stringify(key)} took effect after its client had gone`;
      return { verdict: 'violation', broken: 'strict linearizability', words };
    }
    return { verdict: 'ok' };
  },
};

/** Each request without an answer was done in time, or is left out. */
function completions({ world, steps }: FinishedRun, key: string): readonly History[] {
  let histories: History[] = [[]];
  for (const [index, operation] of toHistory(world.history).entries()) {
    const { type, key: own } = operation.input as Operation;
    if (own !== key || (operation.outcome === 'info' && type === 'get')) continue;
    const { invoke, process } = world.history[index]!;
    const isGone = ({ node, after }: FinishedRun['steps'][number], time: number) =>
      time >= invoke && node === process && after.history[index]?.outcome !== undefined;
    const end = steps.findIndex(isGone);
    const inTime: Judged = {
      ...operation,
      outcome: 'ok',
      output: type === 'cas' ? true : null,
      return: 2 * end + 1,
    };
    // Or its client is still there.
    const isKnown = operation.outcome !== 'info' || end < 0;
    histories = histories.flatMap((before) =>
      isKnown ? [[...before, operation]] : [before, [...before, inTime]],
    );
  }
  return histories;
}
