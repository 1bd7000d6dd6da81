/**
 * Elle's names of levels, and Adya's. Most are other names of levels in levels.ts. Each of the rest
 * lies between two of those, and its verdict follows from theirs, or from one more search for a
 * cycle.
 */
import { type LevelName, transactionalLevels } from '../levels.ts';
import type { AnomalyName } from './anomalies.ts';
import { kinds } from './dependencies.ts';
import { withEvidence } from './evidence.ts';
import type { Judgement, LevelVerdict } from './judge.ts';
import { orderedLevel } from './weak-levels.ts';

export interface ElleLevel {
  readonly name: string;
  /**
   * A level that this one implies, and one that implies it. They are the same if this is only
   * another name.
   */
  readonly weaker: LevelName;
  readonly stronger: LevelName;
  /**
   * Set if the level is `weaker` with session or real-time order among its dependencies, as an edge
   * kind.
   */
  readonly order?: number;
  readonly forbids?: AnomalyName;
}

const between: Readonly<Record<string, Omit<ElleLevel, 'name'>>> = {
  'strong-session-read-uncommitted': {
    weaker: 'read-uncommitted',
    stronger: 'causal',
    order: kinds.session,
  },
  'strong-session-read-committed': {
    weaker: 'read-committed',
    stronger: 'causal',
    order: kinds.session,
  },
  'strong-read-uncommitted': {
    weaker: 'read-uncommitted',
    stronger: 'strong-snapshot-isolation',
    order: kinds.realTime,
  },
  'strong-read-committed': {
    weaker: 'read-committed',
    stronger: 'strong-snapshot-isolation',
    order: kinds.realTime,
  },
  'cursor-stability': {
    weaker: 'read-committed',
    stronger: 'update-atomic',
    forbids: 'lost-update',
  },
  'monotonic-view': { weaker: 'read-committed', stronger: 'consistent-view' },
  'monotonic-snapshot-read': { weaker: 'read-committed', stronger: 'snapshot-isolation' },
  'forward-consistent-view': { weaker: 'consistent-view', stronger: 'snapshot-isolation' },
  'update-serializable': { weaker: 'consistent-view', stronger: 'serializable' },
};

/** In lower case. */
const synonyms: Readonly<Record<string, string>> = {
  'pl-1': 'read-uncommitted',
  'pl-2': 'read-committed',
  'pl-cs': 'cursor-stability',
  'pl-2l': 'monotonic-view',
  'pl-msr': 'monotonic-snapshot-read',
  'pl-2+': 'consistent-view',
  'pl-fcv': 'forward-consistent-view',
  'pl-2.99': 'repeatable-read',
  'pl-si': 'snapshot-isolation',
  'pl-3u': 'update-serializable',
  'pl-3': 'serializable',
  'pl-ss': 'strict-serializable',
  'strong-session-pl-1': 'strong-session-read-uncommitted',
  'strong-session-pl-2': 'strong-session-read-committed',
  'strong-pl-1': 'strong-read-uncommitted',
  'strong-pl-2': 'strong-read-committed',
  rola: 'update-atomic',
  'causal-cerone': 'causal',
  '1sr': 'serializable',
  'conflict-serializable': 'serializable',
  // The checker may choose any version order that the reads allow.
  'view-serializable': 'serializable',
  'session-serializable': 'strong-session-serializable',
  'strong-serializable': 'strict-serializable',
};

/** Accepts any case, and a keyword's colon. */
export function elleLevel(given: string): ElleLevel | undefined {
  const word = given.replace(/^:/, '').toLowerCase();
  const name = Object.hasOwn(synonyms, word) ? synonyms[word]! : word;
  if (Object.hasOwn(between, name)) return { name, ...between[name]! };
  if (!Object.hasOwn(transactionalLevels, name)) return undefined;
  return { name, weaker: name as LevelName, stronger: name as LevelName };
}

/** `isUntimed`: the history does not say when its transactions began. */
export function verdictOn(
  level: ElleLevel,
  { levels, findings, compiled }: Judgement,
  isUntimed = false,
): LevelVerdict {
  const { name, weaker, stronger, order, forbids } = level;
  if (weaker === stronger || levels[weaker].verdict !== 'ok') return levels[weaker];
  if (levels[stronger].verdict === 'ok') return levels[stronger];
  if (order === kinds.realTime && isUntimed)
    return { verdict: 'unknown', reason: 'the real-time order is unknown' };
  const witness =
    order === undefined
      ? findings.find(({ anomaly }) => anomaly === forbids)
      : orderedLevel(compiled!, weaker, order);
  if (witness !== undefined)
    return { verdict: 'violation', witness: withEvidence(compiled!, witness) };
  if (order !== undefined) return { verdict: 'ok' };
  const reason = `${name} is checked only through other levels: ${weaker}, which it implies, holds, but ${stronger}, which implies it, ${levels[stronger].verdict === 'violation' ? 'is violated' : 'is unknown'}`;
  return { verdict: 'unknown', reason };
}
