/** The durations of Raft: election timeouts of 20 to 40 ticks, heartbeats, CheckQuorum, and a client's retries. */
import { notBefore, within } from 'lockstep/model';
import type { Client } from '../../impl/raft/client.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import type { Setting } from './scopes.ts';
import { fires, isReady, isServer, leads, received, sent, sets } from './steps.ts';

const isClient = (state: object): boolean => !isServer(state);

export const timedOf = ({ heartbeatTicks = 2 }: Setting) => [
  notBefore<Node>('a server that has heard from the leader, or has voted, waits 20 ticks', {
    appliesTo: isServer,
    opens(step) {
      const { before, after } = step;
      if (before === undefined || after === undefined || !isReady(before)) return false;
      const message = received(step, 'AppendEntriesRequest', 'SnapshotChunk');
      const { currentTerm, votedFor } = after.server;
      return (
        message?.term === currentTerm || (votedFor !== null && votedFor !== before.server.votedFor)
      );
    },
    forbids: (step) => fires(step, 'election'),
    ticks: 20,
  }),
  within<Node>('an election timeout is at most 40 ticks', {
    appliesTo: isServer,
    pending: (node) => node.mode === 'running' && !leads(node),
    closes: (step) => sets(step, 'election'),
    ticks: 40,
  }),
  within<Node>('a leader sends heartbeats, whatever its load', {
    pending: leads,
    closes: (step) => fires(step, 'heartbeat'),
    ticks: heartbeatTicks,
  }),
  within<Node>('a leader checks its quorum every 20 ticks', {
    pending: leads,
    closes: (step) => fires(step, 'quorum') || step.event.type === 'input',
    ticks: 20,
  }),
  notBefore<Node>('a quorum has 20 ticks to answer, and a successor to take over', {
    appliesTo: isServer,
    opens: (step) =>
      leads(step.after) &&
      (!leads(step.before) ||
        fires(step, 'quorum') ||
        step.after?.server.transferee !== step.before?.server.transferee),
    forbids: (step) => fires(step, 'quorum'),
    ticks: 20,
  }),
  within<Client>('a client retries or gives up within 60 ticks', {
    appliesTo: isClient,
    pending: ({ open }) => open !== undefined,
    closes: (step) => sent(step, 'ClientRequest').length > 0,
    ticks: 60,
  }),
  notBefore<Client>('a client waits for longer than an election timeout', {
    appliesTo: isClient,
    opens: (step) => sent(step, 'ClientRequest').length > 0,
    forbids: (step) => fires(step, 'retry'),
    ticks: 41,
  }),
];
