/**
 * Renames the field `old` of a stored message to `new` by expand and contract, while two versions
 * of a program read and write it. Version 2 also adds the field `mail`, which version 1 must
 * preserve. A deployment is admitted only if the schemas are compatible in both directions, so
 * every step can be rolled back.
 */
import type { Data } from '../../lib/codec/cbor.ts';
import type { Bytes } from '../../protocol.ts';
import { type Field, type MessageSchema, readMessage, writeMessage } from './codec.ts';
import { brokenBy, type Renaming, renaming } from './compatibility.ts';

export interface Deployment {
  readonly newest: number;
  /** The previous version, or `newest` once that has been retired. */
  readonly older: number;
  /** Whether both fields of the stored message are current. */
  readonly isMigrated: boolean;
  readonly message: Bytes;
}

type Version = Renaming & { readonly schema: MessageSchema };

const versions: readonly Version[] = renaming('old', 'new').map(({ reads, writes }, index) => {
  const schema = new Map<string, Field>();
  for (const name of writes) {
    const presence = name === reads ? 'needed' : 'written';
    schema.set(name, { number: name === 'old' ? 1 : 2, type: 'text', presence });
  }
  if (index > 0) schema.set('mail', { number: 3, type: 'text', presence: 'optional' });
  return { reads, writes, schema };
});

/** Versions are numbered from 1. */
const versionOf = (number: number): Version => versions[number - 1] as Version;
const writesBoth = (number: number): boolean => versionOf(number).writes.length === 2;

export function firstDeployment(name: string): Deployment {
  const message = writeMessage(versionOf(1).schema, {
    known: new Map([['old', name]]),
    unknown: new Map(),
  });
  return { newest: 1, older: 1, isMigrated: false, message };
}

/** A running version reads the message, changes it and writes it back. */
function rewrite(
  deployment: Deployment,
  version: number,
  { name, mail }: { readonly name?: string; readonly mail?: string },
): Deployment | undefined {
  if (version !== deployment.newest && version !== deployment.older) return undefined;
  const { schema, reads, writes } = versionOf(version);
  const decoded = readMessage(schema, deployment.message);
  if (decoded === undefined) return undefined;
  const known = new Map(decoded.known);
  for (const field of writes) known.set(field, name ?? (decoded.known.get(reads) as Data));
  if (mail !== undefined) known.set('mail', mail);
  return { ...deployment, message: writeMessage(schema, { known, unknown: decoded.unknown }) };
}

/** @spec MessageEvolution!SetName */
export function setName(
  deployment: Deployment,
  version: number,
  name: string,
): Deployment | undefined {
  return rewrite(deployment, version, { name });
}

/** @spec MessageEvolution!SetMail */
export function setMail(
  deployment: Deployment,
  version: number,
  mail: string,
): Deployment | undefined {
  return version > 1 ? rewrite(deployment, version, { mail }) : undefined;
}

/**
 * The backfill. It counts only while every running version writes both fields.
 * @spec MessageEvolution!Migrate
 */
export function migrate(deployment: Deployment): Deployment | undefined {
  const { older, newest } = deployment;
  if (older !== newest || !writesBoth(newest)) return undefined;
  return rewrite({ ...deployment, isMigrated: true }, newest, {});
}

/** @spec MessageEvolution!Deploy */
export function deploy(deployment: Deployment, version: number): Deployment | undefined {
  const { older, newest, isMigrated } = deployment;
  const current = versionOf(newest);
  const next = versions[version - 1];
  if (older !== newest || version === newest || next === undefined) return undefined;
  const { newReaders, oldReaders } = brokenBy(current.schema, next.schema);
  if (newReaders.length > 0 || oldReaders.length > 0) return undefined;
  if (next.reads !== current.reads && !isMigrated) return undefined;
  return { ...deployment, newest: version, isMigrated: isMigrated && writesBoth(version) };
}

/** @spec MessageEvolution!Retire */
export function retire(deployment: Deployment): Deployment {
  return { ...deployment, older: deployment.newest };
}
