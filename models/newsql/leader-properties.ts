/**
 * What a leader's memory must satisfy across refused proposals and repeated elections. Histories rarely contain these at the
 * moment that matters, so the step properties apply them to the states that histories do reach, and discard the result.
 */
import { type NodeStep, nodeInvariant, stepProperty, timeOf } from 'lockstep/model';
import type { Leader } from '../../impl/newsql/leader.ts';
import type { Message } from '../../impl/newsql/message.ts';
import { settingsOf } from '../../impl/newsql/options.ts';
import { release } from '../../impl/newsql/participant.ts';
import { shardOfServer } from '../../impl/newsql/routing.ts';
import { shardHost } from '../../impl/newsql/shard-server.ts';
import type { Command, ShardState } from '../../impl/newsql/shard-state.ts';
import { type Hosted, replicaOf } from '../../impl/raft/embedded-server.ts';
import { messageReaders } from '../lib/step-io.ts';
import { isServer, layoutOf, shardStateOf } from './layout.ts';

type RaftServer = Hosted<Leader | null>;

const { received } = messageReaders<Message>();

const leadsOnRaft = (state: unknown): boolean =>
  isServer(state) && 'raft' in state && state.host !== null;

/** A commit and an abort have one name, since a participant does not remember which it has proposed. */
function nameOf(command: Command): string {
  if (command.type === 'close') return `close ${command.timestamp}`;
  const isOutcome = command.type === 'commit' || command.type === 'abort';
  return `${isOutcome ? 'outcome' : command.type} ${command.tx}`;
}

/** The names of the commands that the leader waits for, and will not propose again. */
function awaited({ raft, host }: RaftServer): readonly string[] {
  if (host === null) return [];
  const { closed, committed } = shardStateOf({ raft, host });
  const names = host.closing > closed ? [`close ${host.closing}`] : [];
  for (const [tx, { stage }] of host.transactions) {
    if (stage === 'preparing') names.push(`prepare ${tx}`);
    if (stage === 'resolving') names.push(`outcome ${tx}`);
  }
  for (const [tx, { phase }] of host.coordinations)
    if (phase === 'deciding') names.push(`outcome ${tx}`);
  for (const [tx, acks] of host.acks) {
    const participants = committed.get(tx)?.shards.slice(1);
    if (participants?.every((shard) => acks.includes(shard))) names.push(`forget ${tx}`);
  }
  return names;
}

/** The commands in the log that the host has yet to see applied. Undefined if a snapshot already covers some of them. */
function unapplied({ raft: { server, stable } }: RaftServer): readonly Command[] | undefined {
  if (server.snapshot.index > stable.applied) return undefined;
  return server.log
    .slice(stable.applied - server.snapshot.index)
    .flatMap(({ command }) =>
      typeof command === 'object' && 'operation' in command ? [command.operation as Command] : [],
    );
}

export const awaitedIsLogged = nodeInvariant<RaftServer>(
  'a leader waits only for commands that are in its log',
  leadsOnRaft,
  (server) => {
    const isLogged = (name: string): boolean =>
      unapplied(server)?.some((command) => nameOf(command) === name) ?? true;
    const missing = awaited(server).find((name) => !isLogged(name));
    return missing === undefined || `it waits for ${missing}`;
  },
);

/** The handlers of the step's server, and their last argument just after the step. */
function handlersAfter({ world, node, after }: NodeStep<RaftServer>) {
  const settings = settingsOf(layoutOf(world).options);
  return {
    host: shardHost(settings, shardOfServer(settings.shards, node)),
    replica: replicaOf<ShardState>(after.raft, timeOf(world, node)),
  };
}

function proposedIn({ before, after }: NodeStep<RaftServer>): readonly Command[] {
  if (!leadsOnRaft(after) || after.host === before.host) return [];
  const known = awaited(before);
  const names = awaited(after).filter((name) => !known.includes(name));
  return unapplied(after)?.filter((command) => names.includes(nameOf(command))) ?? [];
}

export const refusalEndsWait = stepProperty<RaftServer>(
  'a leader would not wait for a command that Raft had refused',
  (step) => proposedIn(step).length > 0,
  (step) => {
    const { host, replica } = handlersAfter(step);
    const { raft, host: leader } = step.after;
    const stuck = proposedIn(step).find((command) => {
      const event = { type: 'refused', request: { kind: 'propose', command } } as const;
      const next = host.onEvent(leader, event, replica)?.state ?? leader;
      return awaited({ raft, host: next }).includes(nameOf(command));
    });
    return stuck === undefined || `it would still wait for ${nameOf(stuck)}`;
  },
);

/** Enough for two digits, where a term and a count without a separator would be ambiguous. */
const admissionsPerTerm = 11;

export const grantsDiffer = stepProperty<RaftServer>(
  'copies of a Read would get a different grant at each admission, in this term and in later ones',
  (step) =>
    received(step, 'Read') !== undefined &&
    leadsOnRaft(step.after) &&
    step.before.host?.admitted === 0 &&
    step.after.host?.admitted === 1,
  (step) => {
    const { host, replica } = handlersAfter(step);
    const read = received(step, 'Read') as Message;
    const current = step.before.host as Leader;
    const { epoch } = current.clock;
    const elected = [epoch + 1, epoch * 10 + 1].map(
      (term) => host.onEvent(null, { type: 'startedLeading', term }, replica)?.state as Leader,
    );
    const grants: string[] = [];
    for (let leader of [current, ...elected]) {
      for (let count = 0; count < admissionsPerTerm; count++) {
        const next = host.receive(leader, read, replica)?.state ?? leader;
        const grant = next.transactions.get(read.tx)?.grant;
        if (grant === undefined) break;
        if (grants.includes(grant)) return `${read.tx} would get the grant ${grant} twice`;
        grants.push(grant);
        leader = release(next, read.tx);
      }
    }
    return true;
  },
);
