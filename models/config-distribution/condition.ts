/**
 * What clients can check from their history alone: each proxy is a monotone register of whole,
 * good, published versions.
 */
import type { Condition, ConditionVerdict, RecordedOperation } from 'lockstep/model';
import type { Publish, Read, ReadOutput } from '../../impl/config-distribution/message.ts';
import { type Cluster, isGood } from './scopes.ts';

/** A configuration that a version may have, with the position of the call that published it. */
interface Candidate {
  readonly version: number;
  readonly entries: ReadonlyMap<string, string>;
  readonly invoke: number;
}

function successor(before: Candidate, { operation, invoke }: RecordedOperation): Candidate {
  const entries = new Map(before.entries);
  for (const [key, value] of (operation as Publish).changes) {
    if (value === null) entries.delete(key);
    else entries.set(key, value);
  }
  return { version: before.version + 1, entries, invoke };
}

/**
 * A publication of unknown outcome may or may not have taken a version. Returns a text if an
 * acknowledged one is impossible.
 */
function candidatesOf(publications: readonly RecordedOperation[]): readonly Candidate[] | string {
  let latest: readonly Candidate[] = [{ version: 0, entries: new Map(), invoke: 0 }];
  const all: Candidate[] = [];
  for (const publication of publications) {
    const { outcome } = publication;
    if (outcome?.type === 'fail') continue;
    const next = latest
      .map((before) => successor(before, publication))
      .filter(({ version }) => outcome?.type !== 'ok' || version === outcome.output);
    if (next.length === 0) return `a publication returned ${JSON.stringify(outcome)}`;
    all.push(...next);
    const possible = outcome?.type === 'ok' ? next : [...latest, ...next];
    const byContent = possible.map((one) => [JSON.stringify([one.version, ...one.entries]), one]);
    latest = [...new Map(byContent as [string, Candidate][]).values()];
  }
  return all;
}

function brokenBy(
  read: RecordedOperation,
  context: { candidates: readonly Candidate[]; served: number; cluster: Cluster },
): string | undefined {
  const { candidates, served, cluster } = context;
  if (read.outcome?.type !== 'ok') return served > 0 ? 'StaticStability' : undefined;
  const { version, values } = read.outcome.output as ReadOutput;
  if (version < served) return 'VersionMonotone';
  const { keys } = read.operation as Read;
  const matching = candidates.filter(
    (one) =>
      one.version === version &&
      one.invoke < (read.return as number) &&
      keys.length === values.length &&
      keys.every((key, at) => (one.entries.get(key) ?? null) === values[at]),
  );
  if (matching.length === 0) return 'NoTornSnapshot';
  const isAnyGood = matching.some(({ entries }) => isGood(entries, cluster));
  return isAnyGood ? undefined : 'BadConfigNeverApplied';
}

function judge(history: readonly RecordedOperation[], cluster: Cluster): ConditionVerdict {
  const candidates = candidatesOf(history.filter(({ process }) => process === cluster.control));
  if (typeof candidates === 'string')
    return { verdict: 'violation', broken: 'ConsecutiveVersions', words: candidates };
  const servedBy = new Map<string, number>();
  for (const read of history) {
    const { process, outcome } = read;
    if (process === cluster.control || outcome === undefined || outcome.type === 'info') continue;
    const served = servedBy.get(process) ?? 0;
    const broken = brokenBy(read, { candidates, served, cluster });
    if (broken !== undefined) {
      const words = `${process} answered ${JSON.stringify(outcome)} after version ${served}`;
      return { verdict: 'violation', broken, words };
    }
    if (outcome.type === 'ok') servedBy.set(process, (outcome.output as ReadOutput).version);
  }
  return { verdict: 'ok' };
}

export function effectiveConfigs(cluster: Cluster): Condition {
  return {
    name: 'monotonic reads of valid published versions',
    judge: ({ world }) => judge(world.history, cluster),
  };
}
