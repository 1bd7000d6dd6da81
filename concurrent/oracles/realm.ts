/**
 * Under Jest, data from the test may belong to another realm than the TLA+ engine, so it is rebuilt
 * first.
 */
import { types } from 'node:util';

export function inThisRealm(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Array.from(value, inThisRealm);
  if (types.isSet(value)) return new Set(Array.from(value, inThisRealm));
  if (types.isMap(value)) return new Map(inThisRealm([...value]) as [unknown, unknown][]);
  return Object.fromEntries(inThisRealm(Object.entries(value)) as [string, unknown][]);
}
