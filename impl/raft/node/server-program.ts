/**
 * A server as its driver sees it. This file only decides which timers run: heartbeat and
 * CheckQuorum on a leader, and the election timer on the others. A server that has no leader and
 * may not campaign needs no timer.
 */
import { cancelTimer } from '../../lib/effects.ts';
import type { NodeId, Program } from '../../protocol.ts';
import { mayCampaign } from '../membership/configuration.ts';
import type { Message, RaftEffect } from '../message.ts';
import { electionTicks, resetElectionTimer } from '../server.ts';
import { start } from '../storage/startup.ts';
import type { Transfer } from '../transfer.ts';
import { advance } from './node.ts';
import type { Advance, Node, NodeOptions } from './node-state.ts';

export function serverProgram(
  options: NodeOptions,
): Program<Node, Message, never, never, Transfer, RaftEffect> {
  const step = (before: Node | undefined, taken: Advance | undefined) =>
    taken && { state: taken.node, effects: withTimers(options, before, taken) };
  return {
    start: (self: NodeId, _records, files) => {
      const { node, effects } = start(options, self, files);
      return { state: node, effects };
    },
    receive: (node, message) => step(node, advance(options, node, { type: 'message', message })),
    timeout(node, timer) {
      // A timer that is ignored, because the disk is behind, is set again.
      const taken = advance(options, node, { type: 'timer', timer });
      return step(node, taken) ?? { state: node, effects: [setTimer(options, node, timer)] };
    },
    input: (node, order) => step(node, advance(options, node, order)),
    synced: (node, tag, outcome) => {
      return step(node, advance(options, node, { type: 'synced', tag, outcome }));
    },
  };
}

/** The effects of a step, and then those that start and stop the timers of the server's role. */
export function withTimers(
  options: NodeOptions,
  before: Node | undefined,
  taken: Advance,
): readonly RaftEffect[] {
  return [...taken.effects, ...retime(options, before, taken)];
}

function retime(
  options: NodeOptions,
  before: Node | undefined,
  { node }: Advance,
): readonly RaftEffect[] {
  const was = timersOf(before);
  const is = timersOf(node);
  const cancels = was.filter((timer) => !is.includes(timer));
  const sets = is.filter((timer) => !was.includes(timer));
  return [
    ...cancels.map((timer): RaftEffect => cancelTimer(timer)),
    ...sets.map((timer) => setTimer(options, node, timer)),
  ];
}

function timersOf(node: Node | undefined): readonly string[] {
  if (node?.mode !== 'running') return [];
  const { server } = node;
  if (server.role === 'Leader') return ['heartbeat', 'quorum'];
  return server.leader !== null || mayCampaign(server) ? ['election'] : [];
}

function setTimer({ heartbeatTicks }: NodeOptions, { server }: Node, timer: string): RaftEffect {
  if (timer === 'election') return resetElectionTimer(server);
  return { kind: 'setTimer', timer, ticks: timer === 'heartbeat' ? heartbeatTicks : electionTicks };
}
