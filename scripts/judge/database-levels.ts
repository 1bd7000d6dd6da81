/**
 * Databases use some of our level names for weaker levels. A history that violates the named level,
 * and satisfies the weaker one, probably shows no bug. docs/consistency-levels.md has the whole
 * table.
 */
import type { Judgement, LevelName } from '../../harness/consistency/api.ts';

/** For each name, the stronger meaning first. */
const meanings: readonly { name: LevelName; means: LevelName; fact: string }[] = [
  {
    name: 'repeatable-read',
    means: 'snapshot-isolation',
    fact: 'PostgreSQL calls snapshot isolation REPEATABLE READ',
  },
  {
    name: 'repeatable-read',
    means: 'read-committed',
    fact: "MySQL's REPEATABLE READ allows lost updates and write skew",
  },
  {
    name: 'serializable',
    means: 'snapshot-isolation',
    fact: 'Oracle calls snapshot isolation SERIALIZABLE',
  },
];

/** A sentence about the level that was asked for, if another meaning of its name holds. */
export function levelNameHint(
  asked: LevelName | undefined,
  { levels }: Judgement,
): string | undefined {
  if (asked === undefined || levels[asked].verdict !== 'violation') return undefined;
  const other = meanings.find(
    ({ name, means }) => name === asked && levels[means].verdict === 'ok',
  );
  return other && `${other.fact}; to test that, use --level ${other.means}.`;
}
