/**
 * Percentage rollout of a feature flag. A hash assigns each user to one of 100 buckets, and a flag
 * at n % is on for the first n. So a user's variant is sticky, and a larger percentage only adds
 * users.
 */
import { murmur3 } from '../lib/hash/murmur3.ts';

/** One number for each flag. It only grows, so the larger of two is the newer. */
export type Table = ReadonlyMap<string, number>;
export type Flag = readonly [name: string, value: number];

/** The evaluation of a flag for a user. The two numbers are the flag's version. */
export interface Decision {
  /** In percent. */
  readonly share: number;
  /** The kill switch: above 0, the feature is off for all users. */
  readonly switch: number;
  readonly shown: boolean;
}

/**
 * From 0 to 99. The flag's name is hashed too, so that the same users do not get every feature
 * first.
 */
export function bucketOf(flag: string, user: string): number {
  return murmur3(user, murmur3(flag)) % 100;
}

export function decide(
  tables: { readonly share: Table; readonly switch: Table },
  { flag, user }: { readonly flag: string; readonly user: string },
): Decision {
  const share = tables.share.get(flag) ?? 0;
  const off = tables.switch.get(flag) ?? 0;
  return { share, switch: off, shown: off === 0 && bucketOf(flag, user) < share };
}

/**
 * For each flag the larger number wins, whichever arrives first. Returns the same table if nothing
 * changes.
 */
export function merged(table: Table, flags: readonly Flag[]): Table {
  const newer = flags.filter(([name, value]) => value > (table.get(name) ?? 0));
  return newer.length === 0 ? table : new Map([...table, ...newer]);
}
