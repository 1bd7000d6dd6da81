/**
 * Verdicts for a history without invocation times. Levels that do not involve real time are checked
 * as usual. A real-time level can only be shown violated, through a weaker level.
 */
import { type LevelName, transactionalLevels } from '../levels.ts';
import { kinds } from './dependencies.ts';
import { shapes } from './shapes.ts';

const names = Object.keys(transactionalLevels) as LevelName[];
const isTimed = (name: LevelName) => (shapes[name].edges & kinds.realTime) !== 0;

const reason =
  'the history does not say when its transactions began, so the real-time order is unknown';

interface Verdict {
  readonly verdict: 'ok' | 'violation' | 'unknown';
  readonly by?: LevelName;
}
type Levels<V> = Readonly<Record<LevelName, V>>;
type Untimed = { verdict: 'violation'; by: LevelName } | { verdict: 'unknown'; reason: string };

export function withoutRealTime<V extends Verdict>(levels: Levels<V>): Levels<V | Untimed> {
  const known: Record<LevelName, V | Untimed> = { ...levels };
  for (const name of names) {
    if (!isTimed(name)) continue;
    const broken = transactionalLevels[name].implies.find(
      (weaker) => known[weaker].verdict === 'violation',
    );
    if (broken === undefined) known[name] = { verdict: 'unknown', reason };
    else known[name] = { verdict: 'violation', by: (known[broken] as Verdict).by ?? broken };
  }
  return known;
}
