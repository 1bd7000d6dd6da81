/** The program of a server: it passes messages and timers to the actions. */
import type { Program } from '../protocol.ts';
import {
  awaitLeader,
  electionTimeout,
  promise,
  receivePromise,
  receiveRefused,
} from './election.ts';
import { accept, receiveCatchUp, receiveHeartbeat } from './follower.ts';
import { heartbeatTimeout, receiveAccepted, receiveAlive, receiveRequest } from './leader.ts';
import type { Message, ServerEffect, ServerRecord, Setting } from './message.ts';
import { recordsOf, recover, type Server, type ServerStep } from './server.ts';

function receive(server: Server, message: Message): ServerStep | undefined {
  switch (message.type) {
    case 'Request':
      return receiveRequest(server, message);
    case 'Prepare':
      return promise(server, message);
    case 'Promise':
      return receivePromise(server, message);
    case 'Accept':
      return accept(server, message);
    case 'Accepted':
      return receiveAccepted(server, message);
    case 'Refused':
      return receiveRefused(server, message);
    case 'Heartbeat':
      return receiveHeartbeat(server, message);
    case 'Alive':
      return receiveAlive(server, message);
    case 'CatchUp':
      return receiveCatchUp(server, message);
    default:
      return undefined;
  }
}

export function serverProgram(
  setting: Setting,
): Program<Server, Message, ServerRecord, never, never, ServerEffect> {
  return {
    start(self, records) {
      const state = recover(self, setting, records);
      return { state, effects: [awaitLeader(state)] };
    },
    receive,
    timeout: (server, timer) =>
      timer === 'heartbeat' ? heartbeatTimeout(server) : electionTimeout(server),
    compacted: (self, records) => recordsOf(recover(self, setting, records)),
  };
}
