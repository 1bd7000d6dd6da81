/**
 * The anomalies, named as in Adya (1999), Kingsbury and Alvaro (VLDB 2020) and Bailis et al. (VLDB
 * 2014), each with the weakest levels that forbid it. Levels are checked by their definitions
 * (levels.ts); this table only names the findings.
 */
import type { LevelName } from '../levels.ts';

export interface Anomaly {
  /** The weakest levels that forbid it. */
  readonly forbiddenBy: readonly LevelName[];
  readonly meaning: string;
}

export const anomalies = {
  'garbage-read': {
    forbiddenBy: ['read-uncommitted'],
    meaning: 'a read returned a value that was never written',
  },
  'duplicate-elements': {
    forbiddenBy: ['read-uncommitted'],
    meaning: 'a list holds one element twice, though it was appended once',
  },
  // There is one version order (Adya 1999), so one of the reads saw a version that never committed.
  // Read committed forbids that; read uncommitted does not constrain reads. Elle counts it as a
  // kind of G1a.
  'incompatible-order': {
    forbiddenBy: ['read-committed'],
    meaning:
      'two reads of one list fit no single version order, so one observed a version that never committed',
  },
  G0: {
    forbiddenBy: ['read-uncommitted'],
    meaning: 'dirty write: a cycle of write dependencies',
  },
  G1a: {
    forbiddenBy: ['read-committed'],
    meaning: 'aborted read: a write of an aborted transaction was read',
  },
  'dirty-update': {
    forbiddenBy: ['read-committed'],
    meaning: 'a committed write was based on a version written by an aborted transaction',
  },
  G1b: {
    forbiddenBy: ['read-committed'],
    meaning: 'intermediate read: a version was read that its writer replaced before it committed',
  },
  internal: {
    forbiddenBy: ['read-committed'],
    meaning: 'a transaction did not observe its own write',
  },
  'future-read': {
    forbiddenBy: ['read-committed'],
    meaning: 'a transaction observed its own later write',
  },
  G1c: {
    forbiddenBy: ['read-committed'],
    meaning: 'circular information flow: a cycle of write and read dependencies',
  },
  'G-monotonic': {
    forbiddenBy: ['monotonic-atomic-view'],
    meaning: 'one write of a transaction was seen, and then another one was not',
  },
  'missed-own-write': {
    forbiddenBy: ['read-your-writes'],
    meaning: 'a session missed its own earlier write',
  },
  'non-monotonic-read': {
    forbiddenBy: ['monotonic-reads'],
    meaning: 'a session missed a write that it had already seen',
  },
  'non-monotonic-write': {
    forbiddenBy: ['monotonic-writes'],
    meaning: 'a write was seen without, or before, an earlier write of its session',
  },
  'write-before-its-cause': {
    forbiddenBy: ['writes-follow-reads'],
    meaning: 'a write was seen without, or before, a write that its session had read',
  },
  'session-violation': {
    forbiddenBy: ['pram'],
    meaning: "a session's reads fit no order of writes that is consistent with session order",
  },
  'non-repeatable-read': {
    forbiddenBy: ['read-atomic'],
    meaning: 'a transaction read one key twice and got different values',
  },
  'fractured-read': {
    forbiddenBy: ['read-atomic'],
    meaning: 'one write of a transaction was seen, and another one was not',
  },
  'lost-update': {
    forbiddenBy: ['update-atomic'],
    meaning: 'two transactions read one version of a key, and both replaced it',
  },
  'causality-violation': {
    forbiddenBy: ['causal'],
    meaning: 'a write was missed that causally precedes an observed write',
  },
  'G-single': {
    forbiddenBy: ['consistent-view'],
    meaning: 'read skew: a cycle with exactly one anti-dependency',
  },
  'long-fork': {
    forbiddenBy: ['prefix'],
    meaning: 'two transactions saw two writes in opposite orders',
  },
  'G-nonadjacent': {
    forbiddenBy: ['snapshot-isolation'],
    meaning: 'a cycle in which no two anti-dependencies are adjacent',
  },
  'write-skew': {
    forbiddenBy: ['repeatable-read'],
    meaning: 'two transactions each read what the other one overwrote',
  },
  'G2-item': {
    forbiddenBy: ['repeatable-read'],
    meaning: 'a cycle with anti-dependencies',
  },
  'G0-process': { forbiddenBy: ['causal'], meaning: 'G0, with session order' },
  'G1c-process': { forbiddenBy: ['causal'], meaning: 'G1c, with session order' },
  'G0-realtime': {
    forbiddenBy: ['strong-snapshot-isolation'],
    meaning: 'G0, with real-time order',
  },
  'G1c-realtime': {
    forbiddenBy: ['strong-snapshot-isolation'],
    meaning: 'G1c, with real-time order',
  },
  'G-single-realtime': {
    forbiddenBy: ['strong-snapshot-isolation'],
    meaning: 'G-single, with real-time order: a stale read',
  },
  'G-single-process': {
    forbiddenBy: ['strong-session-snapshot-isolation'],
    meaning: 'G-single, with session order',
  },
  'G-nonadjacent-process': {
    forbiddenBy: ['strong-session-snapshot-isolation'],
    meaning: 'G-nonadjacent, with session order',
  },
  'G2-item-process': {
    forbiddenBy: ['strong-session-serializable'],
    meaning: 'G2-item, with session order',
  },
  'G-nonadjacent-realtime': {
    forbiddenBy: ['strong-snapshot-isolation'],
    meaning: 'G-nonadjacent, with real-time order',
  },
  'G2-item-realtime': {
    forbiddenBy: ['strict-serializable'],
    meaning: 'G2-item, with real-time order',
  },
} as const satisfies Record<string, Anomaly>;

export type AnomalyName = keyof typeof anomalies;
