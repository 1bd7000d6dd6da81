/**
 * The program of a server, which maps messages and timers to actions. A timer is set exactly while
 * its action is enabled, so the timers follow from the state. The guards are in the actions.
 */

import { send } from '../lib/effects.ts';
import { sequence } from '../lib/steps.ts';
import type { Actions, NodeId, Program } from '../protocol.ts';
import { queryVersion, readClean, receiveVersionQuery, receiveVersionReply } from './craq.ts';
import {
  adoptView,
  answerProbe,
  handOver,
  receiveAttach,
  receiveHandOver,
  receiveRetire,
  repeatRetired,
} from './membership.ts';
import type { ChainEffect, Configuration, Durable, Message, RequestMessage } from './message.ts';
import {
  emptyServer,
  isActive,
  predecessorOf,
  type Server,
  type ServerInputs,
  type ServerStep,
  successorOf,
} from './server.ts';
import {
  acceptUpdate,
  acknowledge,
  afterBacklog,
  answerQuery,
  commit,
  forward,
  receiveAck,
  receiveUpdate,
  relayQuery,
  repeatReply,
} from './service.ts';
import type { Operation } from './store.ts';

/** The actions of specs/chain-replication that a server takes. */
export const serverActions = {
  acceptUpdate,
  forward,
  receiveUpdate,
  commit,
  acknowledge,
  receiveAck,
  answerQuery,
  adoptView,
  receiveAttach,
  handOver,
  receiveHandOver,
  receiveRetire,
  readClean,
  queryVersion,
  receiveVersionQuery,
  receiveVersionReply,
} satisfies Actions<ServerInputs, Server, ChainEffect>;

/** In ticks. Work is done at once, and a spare registers with the master periodically. */
const workTicks = 1;
const registerTicks = 20;

/** The updates that one step forwards or commits. A new tail gets a long history in many steps. */
const batchMax = 64;

const timers = ['forward', 'commit', 'acknowledge', 'handOver', 'register'] as const;

/** Whether a timer must be set. Each condition is the guard of the action. */
function isDue(timer: (typeof timers)[number], server: Server): boolean {
  const { role, hist, forwarded, committed, announced } = server;
  switch (timer) {
    case 'forward':
      return isActive(server) && forwarded >= 0 && forwarded < hist.size;
    case 'commit':
      return role === 'Tail' && committed < hist.size;
    case 'acknowledge':
      return isActive(server) && predecessorOf(server) !== undefined && announced < committed;
    case 'handOver':
      return role === 'Tail' && successorOf(server) !== undefined && forwarded === hist.size;
    case 'register':
      return role === 'Spare';
  }
}

/**
 * `was`: the server before the step, undefined at its start; `fired`: the timer that made it take
 * the step.
 */
function withTimers(step: ServerStep, was: Server | undefined, fired?: string): ServerStep {
  const effects: ChainEffect[] = [...step.effects];
  for (const timer of timers) {
    const isSet = was !== undefined && timer !== fired && isDue(timer, was);
    const isWanted = isDue(timer, step.state);
    const ticks = timer === 'register' ? registerTicks : workTicks;
    if (isWanted && !isSet) effects.push({ kind: 'setTimer', timer, ticks });
    if (!isWanted && isSet) effects.push({ kind: 'cancelTimer', timer });
  }
  return { state: step.state, effects };
}

function receiveRequest(server: Server, message: RequestMessage): ServerStep | undefined {
  switch (message.request.operation.type) {
    case 'get':
      return query(server, (now) => answerQuery(now, { message })) ?? relayQuery(server, message);
    case 'read':
      return (
        query(server, (now) => readClean(now, { message })) ??
        queryVersion(server, { message }) ??
        relayQuery(server, message)
      );
    default:
      return acceptUpdate(server, { message }) ?? repeatReply(server, message);
  }
}

/** Answers a query at once if that is possible, and at the tail otherwise after its backlog. */
function query(
  server: Server,
  answer: (server: Server) => ServerStep | undefined,
): ServerStep | undefined {
  return answer(server) ?? afterBacklog(server, answer);
}

function receive(server: Server, message: Message): ServerStep | undefined {
  switch (message.type) {
    case 'Request':
      return receiveRequest(server, message);
    case 'VersionQuery':
      return query(server, (now) => receiveVersionQuery(now, { message }));
    case 'VersionReply':
      return receiveVersionReply(server, { message });
    case 'Update':
      return receiveUpdate(server, { message });
    case 'Ack':
      return receiveAck(server, { message });
    case 'Configure':
      return adoptView(server, message);
    case 'Attach':
      return receiveAttach(server, { message });
    case 'HandOver':
      return receiveHandOver(server, { message });
    case 'Probe':
      return answerProbe(server);
    case 'Ping':
      return {
        state: server,
        effects: [
          send({
            type: 'Pong',
            source: server.self,
            dest: server.master,
            reports: message.reports,
          }),
        ],
      };
    case 'Retire':
      return receiveRetire(server, { message }) ?? repeatRetired(server, message);
    default:
      return undefined;
  }
}

/** Takes the action once for each update that waits for it, up to `batchMax` times. */
function inBatch(
  server: Server,
  action: (server: Server) => ServerStep | undefined,
  waiting: number,
): ServerStep {
  return sequence(server, Array(Math.min(waiting, batchMax)).fill(action));
}

function timeout(server: Server, timer: string): ServerStep | undefined {
  switch (timer) {
    case 'forward':
      return inBatch(server, forward, server.hist.size - server.forwarded);
    case 'commit':
      return inBatch(server, commit, server.hist.size - server.committed);
    case 'acknowledge':
      return acknowledge(server);
    case 'handOver':
      return handOver(server);
    case 'register':
      return register(server);
    default:
      return undefined;
  }
}

/** Registers this incarnation with the master, which implies that the earlier ones have failed. */
function register(server: Server): ServerStep {
  const { self: source, master: dest, incarnation } = server;
  return { state: server, effects: [send({ type: 'Register', source, dest, incarnation })] };
}

export interface ServerOptions {
  readonly master: NodeId;
  /** The options of every server at its first start. */
  readonly firstConfig: Configuration;
}

export function serverProgram({
  master,
  firstConfig,
}: ServerOptions): Program<Server, Message, Durable, Operation, never, ChainEffect> {
  return {
    /** A server of the initial chain that restarts has lost its history, so it is a spare. */
    start(self, records) {
      const incarnation = records.length + 1;
      const persist = { kind: 'persist', record: { incarnation } } as const;
      const empty = emptyServer({ self, master, role: 'Spare', incarnation });
      const state = incarnation === 1 ? asInitialMember(empty, firstConfig) : empty;
      return withTimers({ state, effects: [persist] }, undefined);
    },
    receive(server, message) {
      const step = receive(server, message);
      return step && withTimers(step, server);
    },
    timeout(server, timer) {
      const step = timeout(server, timer);
      return step && withTimers(step, server, timer);
    },
  };
}

function asInitialMember(server: Server, config: Configuration): Server {
  const { self } = server;
  if (!config.chain.includes(self)) return server;
  const isLast = config.chain.at(-1) === self;
  return { ...server, view: config, role: isLast ? 'Tail' : 'Member', forwarded: isLast ? -1 : 0 };
}
