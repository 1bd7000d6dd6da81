/**
 * Dialogues: scenarios in which one server or client is driven directly, without Raft and the network. They reach orders of
 * events that a whole cluster rarely has. Shard `a` begins at the empty key, `b` at m, and `c` at t. Each has two servers.
 */
import { type Effect, type NodeId, type Scenario, scenario } from 'lockstep/model';
import { type Client, clientProgram } from '../../impl/newsql/client.ts';
import type { Leader } from '../../impl/newsql/leader.ts';
import type { Body, Message } from '../../impl/newsql/message.ts';
import { type NewSqlOptions, settingsOf } from '../../impl/newsql/options.ts';
import type { Operation } from '../../impl/newsql/plan.ts';
import { type ShardHost, shardHost } from '../../impl/newsql/shard-server.ts';
import { type Command, type ShardState, shardMachine } from '../../impl/newsql/shard-state.ts';
import type { HostStep, RaftRequest, Replica } from '../../impl/raft/embedded-server.ts';
import { shardsOf } from './layout.ts';

type Output = Effect | RaftRequest<Command>;
export type Action<Node> = (node: Node) => readonly Output[];

export const threeShards: NewSqlOptions = {
  shards: shardsOf(['m', 't'], [2, 2, 2]),
  clients: ['alice', 'bob'],
  clock: { timeServers: ['t1'] },
};

function nameOf(message: Message): string {
  if (message.type === 'Refused') return `Refused (${message.reason})`;
  if (message.type === 'Outcome')
    return `Outcome (${message.timestamp === null ? 'abort' : 'commit'})`;
  if (message.type === 'SnapshotReply')
    return `SnapshotReply (${message.isLeader ? 'leader' : 'follower'})`;
  if (message.type === 'SnapshotRead' && message.staleTicks > 0) return 'SnapshotRead (stale)';
  return message.type;
}

/** Messages, proposals and results in sorted order, as `Vote a1 a2, propose commit`. Timers and records are left out. */
function textOf(outputs: readonly Output[]): string {
  const destinations = new Map<string, readonly NodeId[]>();
  const others: string[] = [];
  for (const output of outputs) {
    if (output.kind === 'propose') others.push(`propose ${output.command.type}`);
    if (output.kind === 'complete') {
      const { outcome } = output;
      others.push(outcome.type === 'ok' ? 'ok' : `${outcome.type} (${outcome.reason})`);
    }
    if (output.kind !== 'send') continue;
    const name = nameOf(output.message as Message);
    destinations.set(name, [...(destinations.get(name) ?? []), output.message.dest]);
  }
  const sent = [...destinations].map(([name, nodes]) => `${name} ${nodes.toSorted().join(' ')}`);
  return [...sent, ...others].sort().join(', ');
}

/** An action and the node's expected response. Without one, the node must be silent. */
export type Turn<Node> = readonly [action: Action<Node>, response?: string];

export function dialogue<Node>(
  name: string,
  { from, node: create }: { readonly from: string; readonly node: () => Node },
  turns: readonly Turn<Node>[],
): Scenario {
  return scenario(name)
    .from(from)
    .check(() => {
      const node = create();
      for (const [index, [action, expected = '']] of turns.entries()) {
        const actual = textOf(action(node));
        if (actual !== expected)
          return `turn ${index + 1}: expected '${expected}', but got '${actual}'`;
      }
      return undefined;
    });
}

/** The first server of a shard. Its proposals wait until they are applied or refused. */
export class DrivenServer {
  private readonly self: NodeId;
  private readonly host: ShardHost;
  private readonly machine: ReturnType<typeof shardMachine>;
  private state: ShardState;
  private leader: Leader | null = null;
  private proposals: Command[] = [];
  private readonly timers = new Set<string>();
  private ticks = 0;

  constructor(shard: number, options: Partial<NewSqlOptions> = {}) {
    const settings = settingsOf({ ...threeShards, ...options });
    this.self = settings.shards[shard]?.servers[0] as NodeId;
    this.host = shardHost(settings, shard);
    this.machine = shardMachine({ shard, versionsMax: settings.versionsMax });
    this.state = this.machine.initial;
  }

  /** Becomes the leader, and learns that the true time is 100. */
  elect(): readonly Output[] {
    const { host, self: dest } = this;
    const first = this.take(
      host.onEvent(null, { type: 'startedLeading', term: 1 }, this.replica()),
    );
    const reply = { type: 'TimeReply', source: 't1', dest, epoch: 1, origin: 0 } as const;
    this.take(host.receive(this.leader, { ...reply, time: 100, error: 1 }, this.replica()));
    return first;
  }

  lead(): this {
    this.elect();
    return this;
  }

  receive(source: NodeId, body: Body): readonly Output[] {
    const message = { ...body, source, dest: this.self };
    return this.take(this.host.receive(this.leader, message, this.replica()));
  }

  wait(ticks: number): readonly Output[] {
    this.ticks += ticks;
    return [];
  }

  /** Fires the timer if it is set, whatever its duration. */
  timeout(timer: string): readonly Output[] {
    if (!this.timers.delete(timer)) return [];
    return this.take(this.host.timeout?.(this.leader, timer, this.replica()));
  }

  /** Raft commits the commands together, so the replica's state is ahead of all events but the last. */
  apply(commands: readonly Command[] = this.proposals.splice(0)): readonly Output[] {
    const events = commands.map((command) => {
      const { state, output } = this.machine.apply(this.state, command, { client: '', index: 0 });
      this.state = state;
      return { type: 'applied', index: 0, term: 1, command, output, state } as const;
    });
    return events.flatMap((one) => this.take(this.host.onEvent(this.leader, one, this.replica())));
  }

  refuse(): readonly Output[] {
    return this.proposals.splice(0).flatMap((command) => {
      const event = { type: 'refused', request: { kind: 'propose', command } } as const;
      return this.take(this.host.onEvent(this.leader, event, this.replica()));
    });
  }

  private replica(): Replica<ShardState> {
    const { self, state, ticks } = this;
    const now = { monotonic: ticks, wall: ticks };
    return { self, state, now, applied: 0, leadingTerm: null, leader: null };
  }

  private take(step: HostStep<Leader | null, Command> | undefined): readonly Output[] {
    if (step === undefined) return [];
    this.leader = step.state;
    for (const one of step.effects) {
      if (one.kind === 'propose') this.proposals.push(one.command);
      if (one.kind === 'setTimer') this.timers.add(one.timer);
    }
    return step.effects;
  }
}

const now = { monotonic: 0, wall: 0 };

/** The client `alice`. */
export class DrivenClient {
  private readonly program: ReturnType<typeof clientProgram>;
  private state: Client;

  constructor(options: Partial<NewSqlOptions> = {}) {
    this.program = clientProgram(settingsOf({ ...threeShards, ...options }));
    this.state = this.program.start('alice', [], new Map()).state;
  }

  call(operation: Operation): readonly Output[] {
    return this.take(this.program.call?.(this.state, operation, now));
  }

  receive(source: NodeId, body: Body): readonly Output[] {
    return this.take(this.program.receive(this.state, { ...body, source, dest: 'alice' }));
  }

  retry(): readonly Output[] {
    return this.take(this.program.timeout?.(this.state, 'retry'));
  }

  giveUp(): readonly Output[] {
    return this.take(this.program.input?.(this.state, { type: 'give up' }));
  }

  private take(step: { readonly state: Client; readonly effects: readonly Effect[] } | undefined) {
    this.state = step?.state ?? this.state;
    return step?.effects ?? [];
  }
}
