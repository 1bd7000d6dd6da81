/** The membership operations of clients, and the configuration that each one asks for. */
import { list, oneOf, refined, type Shape, variants } from '../lib/validation/shape.ts';
import type { NodeId } from '../protocol.ts';
import type { Configuration } from '../raft/command.ts';
import { isJoint, isMember } from '../raft/membership/configuration.ts';

export type Change =
  /** Adds a server as a learner. */
  | { readonly type: 'add'; readonly server: NodeId }
  /** Makes a learner a voter, once it has caught up. */
  | { readonly type: 'promote'; readonly server: NodeId }
  /** Removes a voter or a learner. */
  | { readonly type: 'remove'; readonly server: NodeId }
  /**
   * Replaces all voters by joint consensus. The new voters must be members; the other old voters
   * are removed.
   */
  | { readonly type: 'voters'; readonly servers: readonly NodeId[] };

/** `members` is a linearizable read. */
export type MembershipOperation = Change | { readonly type: 'members' };

/** The answer to `members`, in alphabetical order. */
export interface Members {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

const changeTypes: readonly unknown[] = ['add', 'promote', 'remove', 'voters'];

function typeOf(operation: unknown): unknown {
  return (operation as { readonly type?: unknown } | null | undefined)?.type;
}

export function isChange(operation: unknown): operation is Change {
  return changeTypes.includes(typeOf(operation));
}

export function isMembersRead(operation: unknown): operation is { readonly type: 'members' } {
  return typeOf(operation) === 'members';
}

export function membershipShape(all: readonly NodeId[]): Shape<MembershipOperation> {
  const server = oneOf(all);
  const servers = refined(list(server, 1, all.length), (names) =>
    new Set(names).size < names.length ? 'must not name a server twice' : undefined,
  );
  return variants<MembershipOperation>({
    add: { server },
    promote: { server },
    remove: { server },
    voters: { servers },
    members: {},
  });
}

/** Why the change does not apply to this configuration, or undefined if it does. */
export function objection(configuration: Configuration, change: Change): string | undefined {
  const { voters, learners } = configuration;
  if (change.type === 'voters') {
    const unknown = change.servers.find((server) => !isMember(configuration, server));
    return unknown === undefined ? undefined : `${unknown} is not a member`;
  }
  const { type, server } = change;
  if (type === 'add')
    return isMember(configuration, server) ? `${server} is already a member` : undefined;
  if (type === 'promote')
    return learners.includes(server) ? undefined : `${server} is not a learner`;
  if (!isMember(configuration, server)) return `${server} is not a member`;
  return voters.length === 1 && voters[0] === server ? `${server} is the last voter` : undefined;
}

export function without(servers: readonly NodeId[], ...removed: readonly NodeId[]): NodeId[] {
  return servers.filter((server) => !removed.includes(server));
}

/**
 * Clients see a change by joint consensus when it is complete, so a joint configuration reads as
 * the old one.
 */
export function membersOf(configuration: Configuration): Members {
  const { voters, learners, outgoing } = configuration;
  if (!isJoint(configuration)) return { voters: voters.toSorted(), learners: learners.toSorted() };
  return {
    voters: outgoing.toSorted(),
    learners: [...learners, ...without(voters, ...outgoing)].toSorted(),
  };
}
