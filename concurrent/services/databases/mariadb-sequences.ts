/**
 * Puts back MariaDB's sequences. The row of a sequence shows only the end of the block of numbers
 * that the server has cached, so the next number must be drawn to be known.
 */
import { sequenceMark } from '../../oracles/generated.ts';
import { type MysqlAdmin, quoted } from './mysql-admin.ts';
import { stringLiteral } from './mysql-values.ts';
import { Refusal } from './server.ts';

export interface Position {
  readonly name: string;
  readonly next: bigint;
  /** The first number of the cached block, or undefined if the cache is empty. */
  readonly blockStart: bigint | undefined;
  readonly fitsMark: boolean;
}

const mark = BigInt(sequenceMark + 1);

export async function readSequence(admin: MysqlAdmin, name: string): Promise<readonly string[]> {
  const columns =
    'next_not_cached_value, minimum_value, maximum_value, increment, cache_size, cycle_count';
  return (await admin.rows(`select ${columns} from ${quoted(name)}`))[0] as string[];
}

export async function setSequence(
  admin: MysqlAdmin,
  { name, next, blockStart, fitsMark }: Position,
  isMarked = false,
): Promise<void> {
  const sequence = quoted(name);
  const restart = (value: bigint): string => `alter sequence ${sequence} restart with ${value}`;
  if (isMarked && fitsMark) await admin.all(restart(mark));
  else if (blockStart === undefined) await admin.all(restart(next));
  else
    await admin.all(
      `${restart(blockStart)}; do nextval(${sequence}); do setval(${sequence}, ${next}, 0)`,
    );
}

/** Nobody else may use the sequence meanwhile. Throws if it could not be put back. */
export async function positionOf(admin: MysqlAdmin, name: string): Promise<Position> {
  const row = (await readSequence(admin, name)).map(BigInt);
  const [end = 0n, minimum = 0n, maximum = 0n, increment = 0n, cache = 0n, cycles] = row;
  const block = increment * (cache > 1n ? cache : 1n);
  const fits = (value: bigint): boolean => minimum <= value && value <= maximum;
  if (cycles !== 0n || !fits(end + block)) throw new Refusal('it has cycled, or is near its end');
  if (increment === 0n) throw new Refusal('it has no increment of its own');
  await admin.all(`prepare rehearsal from ${stringLiteral(`alter table ${quoted(name)}`)}`);
  const next =
    cache > 1n ? BigInt(String(await admin.rows(`select nextval(${quoted(name)})`))) : end;
  const blockStart = next === end ? undefined : end - block;
  const position = { name, next, blockStart, fitsMark: fits(mark + block) && next < mark };
  await setSequence(admin, position);
  return position;
}
