/**
 * Why Maelstrom may pass a node whose run did not pass here. Maelstrom is not run, so each remark
 * names a check or a fault that it lacks, and promises no verdict.
 */
import type { Verdict } from '../../../harness/conformance/api.ts';
import type { History, Operation } from '../../../harness/consistency/api.ts';
import type { SystemInput } from '../../../harness/system.ts';
import type { NamedPlan } from '../system/plan.ts';
import type { SystemRun } from '../system/run.ts';

const maelstrom = { recoveryMillis: 10_000, timeoutMillis: 5_000 };

/** `passes`: checks a part of the history at the level of the run. */
export async function differencesFromMaelstrom(
  run: Pick<SystemRun, 'history' | 'faults' | 'exits'> & { readonly verdict: Verdict },
  plan: Pick<NamedPlan, 'workloadName' | 'level' | 'recoveryMillis' | 'timeoutMillis'>,
  passes: (part: History) => Promise<boolean>,
): Promise<readonly string[]> {
  const { verdict, history, faults, exits } = run;
  const { workloadName: name, level } = plan;
  if (verdict === 'ok') return [];
  const reasons: string[] = [];
  if (faults.some(({ kind }) => kind !== 'cutOff')) reasons.push('it never kills or pauses a node');
  if (verdict === 'vacuous') {
    const hasTimeouts = history.some(({ outcome }) => outcome === 'info');
    if (hasTimeouts && name !== 'lin-kv' && plan.timeoutMillis < maelstrom.timeoutMillis)
      reasons.push(`it waits longer for a reply (--timeout ${maelstrom.timeoutMillis})`);
  } else if (exits.length === 0 && /^(lin-kv|txn-)/.test(name)) {
    const load = history.filter(({ isFinal }) => isFinal !== true);
    if (await passes(load))
      reasons.push('it makes no final reads in this workload, and the history passes without them');
    else if (
      name === 'lin-kv' &&
      load.some(isNullRead) &&
      (await passes(load.filter((one) => !isNullRead(one))))
    )
      reasons.push(
        'its checker accepts a read of null at any time, and the history passes without those',
      );
    else if (name === 'txn-rw-register' && verdict === 'violation')
      reasons.push(
        'its checker, Elle, misses an anomaly if it cannot infer the order of the writes',
      );
  } else if (exits.length === 0 && /^(broadcast|g-set|\w+-counter)$/.test(name)) {
    if (level !== 'eventual') reasons.push('it requires only --level eventual');
    else if (plan.recoveryMillis < maelstrom.recoveryMillis)
      reasons.push(
        `it waits longer before the final reads (--recovery ${maelstrom.recoveryMillis / 1000})`,
      );
    if (verdict === 'unknown' && (await passes(history)))
      reasons.push('it ignores a final read that gets no answer');
    if (
      verdict === 'violation' &&
      level === 'eventual' &&
      !name.endsWith('counter') &&
      isEachElementSomewhere(history)
    )
      reasons.push(
        'it requires only that the very last read has each element, and each is in some final read',
      );
  }
  return reasons.map((reason) => `Maelstrom may pass this node: ${reason}.`);
}

function isNullRead({ input, outcome, output }: Operation): boolean {
  return (input as SystemInput).type === 'get' && outcome === 'ok' && output === null;
}

function isEachElementSomewhere(history: History): boolean {
  const seen = new Set(
    history.flatMap(({ isFinal, output }) => (isFinal && Array.isArray(output) ? output : [])),
  );
  return (history as History<SystemInput>).every(
    ({ input, outcome }) => input.type !== 'add' || outcome !== 'ok' || seen.has(input.value),
  );
}
