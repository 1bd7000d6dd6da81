/**
 * Requirements for moments that histories rarely have: a refused proposal, a late `Read` at a
 * re-elected leader, a read at exactly a prepare timestamp, and a caller who gives up in a short
 * phase. Each is tried on the states that histories do reach, and the result is discarded.
 */
import { type NodeStep, nodeInvariant, stepProperty, timeOf } from 'lockstep/model';
import { type Client, clientProgram } from '../../impl/newsql/client.ts';
import type { Leader } from '../../impl/newsql/leader.ts';
import type { Message } from '../../impl/newsql/message.ts';
import { txOf } from '../../impl/newsql/message.ts';
import { settingsOf } from '../../impl/newsql/options.ts';
import { release } from '../../impl/newsql/participant.ts';
import { shardOfServer } from '../../impl/newsql/routing.ts';
import { shardHost } from '../../impl/newsql/shard-server.ts';
import type { Command, ShardState } from '../../impl/newsql/shard-state.ts';
import { snapshotRead } from '../../impl/newsql/snapshot-reads.ts';
import { type Hosted, replicaOf } from '../../impl/raft/embedded-server.ts';
import { messageReaders } from '../lib/step-io.ts';
import { isServer, layoutOf, type Server, shardStateOf } from './layout.ts';

type RaftServer = Hosted<Leader | null>;

const { received, sent } = messageReaders<Message>();

const leadsOnRaft = (state: unknown): boolean =>
  isServer(state) && 'raft' in state && state.host !== null;

/**
 * A commit and an abort have one name, since a participant does not remember which it has proposed.
 */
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

/**
 * The commands in the log that the host has yet to see applied. Undefined if a snapshot already
 * covers some of them.
 */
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

export const readsWaitForSafeTime = stepProperty<Server>(
  'a read of a prepared write would wait from the prepare timestamp on, and any read beyond the closed timestamp',
  ({ before, after }) =>
    isServer(after) && shardStateOf(after).prepared !== shardStateOf(before).prepared,
  ({ world, node, after }) => {
    const settings = settingsOf(layoutOf(world).options);
    const shard = shardStateOf(after);
    const waits = (key: string, timestamp: number, closed: number): boolean => {
      const context = { settings, shard: 0, state: { ...shard, closed }, now: timeOf(world, node) };
      const reads = [{ from: key, to: `${key}\0` }];
      const request = { source: 'probe', dest: node, tx: txOf('probe', 1), staleTicks: 0 };
      const message = { ...request, type: 'SnapshotRead', reads, timestamp } as const;
      return snapshotRead(context, { self: node, isLeader: false }, message) === undefined;
    };
    return [...shard.prepared.values()].every(({ writes, timestamp: at }) =>
      writes.every(([key]) => waits(key, at, at) && waits(key, at - 1, at - 2)),
    );
  },
);

export const outcomeIsUnknownAfterPrepare = stepProperty<Client>(
  'after a Prepare, a caller who gave up would get an unknown outcome, also after a refusal',
  (step) => sent(step, 'Prepare').length > 0,
  (step) => {
    const program = clientProgram(settingsOf(layoutOf(step.world).options));
    const now = timeOf(step.world, step.node);
    const refused = sent(step, 'Prepare').map(({ source, dest, tx }) => {
      const refusal = {
        type: 'Refused',
        source: dest,
        dest: source,
        tx,
        reason: 'wounded',
      } as const;
      return program.receive(step.after, refusal, now)?.state ?? step.after;
    });
    return [step.after, ...refused].every((client) =>
      program
        .input?.(client, { type: 'give up' }, now)
        ?.effects.some((effect) => effect.kind === 'complete' && effect.outcome.type === 'info'),
    );
  },
);
