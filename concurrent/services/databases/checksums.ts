/** Compares two states of a database by checksums, and names what differs. */
import { Refusal } from './server.ts';

/** Each checksum is under the name that a message uses, such as `the rows of users`. */
export type Checksums = ReadonlyMap<string, string>;

/** Stands for the checksum of rows that the server has never held together. It equals no other. */
export const unknownChecksum = 'unknown';

export const differing = (one: Checksums, other: Checksums): readonly string[] =>
  [...new Set([...one.keys(), ...other.keys()])].filter((key) => one.get(key) !== other.get(key));

export function requireSame(before: Checksums, after: Checksums): void {
  const names = differing(before, after);
  if (names.length > 0)
    throw new Refusal(`the restore left a difference in ${names.join(', ')}`, 'database-setup');
}

/** Why a request that has changed this cannot be repeated. */
export const lasting = (name: string | undefined): string | undefined =>
  name && `it changes ${name}, which cannot be put back`;
