/** The servers of a zone as a resolver knows them, and the order in which it tries them. */
import type { NodeId } from '../protocol.ts';

export interface NameServer {
  /** Its host name, or its address if it has none. */
  readonly name: string;
  /** Undefined if the referral had no glue: the resolver must look the name up. */
  readonly address: NodeId | undefined;
}

export interface Delegation {
  readonly zone: string;
  readonly servers: readonly NameServer[];
}

/** The names of servers that have failed to answer, the latest last. */
export type Failures = readonly string[];

export function withFailure(
  failures: Failures,
  { name }: NameServer,
  failuresMax: number,
): Failures {
  return [...failures.filter((other) => other !== name), name].slice(-failuresMax);
}

/**
 * Servers without a failure come first, then those whose failure is oldest. So a dead server delays
 * one lookup, not all.
 */
export function byPreference(
  servers: readonly NameServer[],
  failures: Failures,
): readonly NameServer[] {
  return servers.toSorted(
    (one, other) => failures.indexOf(one.name) - failures.indexOf(other.name),
  );
}
