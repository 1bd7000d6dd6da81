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

type Run = Pick<SystemRun, 'history' | 'faults' | 'exits'> & { readonly verdict: Verdict };
type Plan = Pick<NamedPlan, 'workloadName' | 'level' | 'recoveryMillis' | 'timeoutMillis'>;
/** Checks a part of the history at the level of the run. */
type Passes = (part: History) => Promise<boolean>;

export async function differencesFromMaelstrom(
  run: Run,
  plan: Plan,
  passes: Passes,
): Promise<readonly string[]> {
  if (run.verdict === 'ok') return [];
  const hasProcessFaults = run.faults.some(({ kind }) => kind !== 'cutOff');
  const reasons = [
    ...(hasProcessFaults ? ['it never kills or pauses a node'] : []),
    ...(await checkDifferences(run, plan, passes)),
  ];
  return reasons.map((reason) => `Maelstrom may pass this node: ${reason}.`);
}

async function checkDifferences(run: Run, plan: Plan, passes: Passes): Promise<string[]> {
  const { workloadName } = plan;
  if (run.verdict === 'vacuous') return timeoutDifferences(run, plan);
  if (run.exits.length > 0) return [];
  if (/^(lin-kv|txn-)/.test(workloadName)) return storeDifferences(run, plan, passes);
  if (/^(broadcast|g-set|\w+-counter)$/.test(workloadName))
    return convergenceDifferences(run, plan, passes);
  return [];
}

function timeoutDifferences({ history }: Run, { workloadName, timeoutMillis }: Plan): string[] {
  const hasTimeouts = history.some(({ outcome }) => outcome === 'info');
  return hasTimeouts && workloadName !== 'lin-kv' && timeoutMillis < maelstrom.timeoutMillis
    ? [`it waits longer for a reply (--timeout ${maelstrom.timeoutMillis})`]
    : [];
}

/** For the key-value store and for transactions. Only the first reason that applies is given. */
async function storeDifferences(
  { history, verdict }: Run,
  { workloadName }: Plan,
  passes: Passes,
): Promise<string[]> {
  const load = history.filter(({ isFinal }) => isFinal !== true);
  if (await passes(load))
    return ['it makes no final reads in this workload, and the history passes without them'];
  const hasNullReads = workloadName === 'lin-kv' && load.some(isNullRead);
  if (hasNullReads && (await passes(load.filter((operation) => !isNullRead(operation)))))
    return ['its checker accepts a read of null at any time, and the history passes without those'];
  if (workloadName === 'txn-rw-register' && verdict === 'violation')
    return ['its checker, Elle, misses an anomaly if it cannot infer the order of the writes'];
  return [];
}

/** For the workloads in which replicas must converge: broadcast, sets and counters. */
async function convergenceDifferences(
  { history, verdict }: Run,
  { workloadName, level, recoveryMillis }: Plan,
  passes: Passes,
): Promise<string[]> {
  const reasons: string[] = [];
  if (level !== 'eventual') reasons.push('it requires only --level eventual');
  else if (recoveryMillis < maelstrom.recoveryMillis)
    reasons.push(
      `it waits longer before the final reads (--recovery ${maelstrom.recoveryMillis / 1000})`,
    );
  if (verdict === 'unknown' && (await passes(history)))
    reasons.push('it ignores a final read that gets no answer');
  const lacksElements =
    verdict === 'violation' && level === 'eventual' && !workloadName.endsWith('counter');
  if (lacksElements && isEachElementSomewhere(history))
    reasons.push(
      'it requires only that the very last read has each element, and each is in some final read',
    );
  return reasons;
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
