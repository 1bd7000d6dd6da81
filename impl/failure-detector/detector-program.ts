/**
 * The program of one group member: its handlers for messages, protocol periods (beats) and calls.
 */
import { cancelTimer, complete, send } from '../lib/effects.ts';
import { sequence } from '../lib/steps.ts';
import type { NodeId, Program } from '../protocol.ts';
import { allClaims, claimOf, gossip } from './gossip.ts';
import { type Detector, hear, join, leave, own, refute, type SwimStep } from './membership.ts';
import type {
  Claim,
  IncarnationRecord,
  Message,
  MessageOf,
  Operation,
  Setting,
  SwimEffect,
} from './message.ts';
import { answered, beat, isAliveOrSuspect, nextBeat, ping, reconnect } from './probe.ts';

export type DetectorProgram = Program<
  Detector,
  Message,
  IncarnationRecord,
  Operation,
  never,
  SwimEffect
>;

export function detectorProgram(setting: Setting): DetectorProgram {
  return {
    /** Only the last incarnation matters. */
    compacted: (_self, records) => records.slice(-1),
    start(self, records) {
      const empty: Detector = {
        setting,
        self,
        members: new Map(),
        probe: undefined,
        number: 0,
        probed: self,
        called: self,
        localHealth: 0,
      };
      return sequence(empty, [(state) => join(state, records.at(-1) ?? 0), reconnect, nextBeat]);
    },
    receive: (state, message) =>
      sequence(state, [
        ...credibleClaims(state, message).map(learn),
        (next) => answer(next, message),
      ]),
    timeout: beat,
    call(state, { type }) {
      if (type === 'members') return withReply({ state, effects: [] }, allClaims(state));
      return withReply(sequence(state, [leave, announceLeave]), null);
    },
  };
}

/**
 * A node that was cut off lists all others as dead. So a death in a whole list only makes a live
 * member suspect, as in HashiCorp's memberlist, and that member has time to refute it.
 */
function credibleClaims({ members, self }: Detector, { type, claims }: Message): readonly Claim[] {
  if (type !== 'Join' && type !== 'News') return claims;
  return claims.map((claim) => {
    const member = members.get(claim.node);
    const isLive = claim.node !== self && member !== undefined && isAliveOrSuspect(member);
    return isLive && claim.status === 'dead' ? { ...claim, status: 'suspect' } : claim;
  });
}

const learn = (claim: Claim) => (state: Detector) => refute(state, claim) ?? hear(state, claim);

/** The claims of the message are already learned. So `News` needs no more. */
function answer(state: Detector, message: Message): SwimStep | undefined {
  const { self } = state;
  switch (message.type) {
    case 'Ping':
      return acknowledge(state, message.source, { node: self, ...message });
    case 'PingRequest':
      return sequence(state, [
        // The helper acknowledges at once. So the requester knows that its own links work, even if
        // the probed node is dead.
        (next) =>
          acknowledge(next, message.source, { ...message, node: self, asker: message.source }),
        (next) => ping(next, message.node, { asker: message.source, number: message.number }),
      ]);
    case 'Ack':
      return message.asker === self
        ? answered(state, message.node, message.number)
        : // The answer names the asker, so a helper need not remember it.
          acknowledge(state, message.asker, message);
    case 'Join': {
      const news = { type: 'News', source: self, dest: message.source } as const;
      return { state, effects: [send({ ...news, claims: allClaims(state) })] };
    }
  }
}

type Answer = Pick<MessageOf<'Ack'>, 'node' | 'asker' | 'number'>;

function acknowledge(state: Detector, dest: NodeId, { node, asker, number }: Answer): SwimStep {
  const { state: next, claims } = gossip(state, dest, node);
  const ack = { type: 'Ack', source: state.self, dest, node, asker, number, claims } as const;
  return { state: next, effects: [send(ack)] };
}

/**
 * The announcement goes to every node, once. A node that misses it will probe this one, and learn
 * it from the reply.
 */
function announceLeave(state: Detector): SwimStep {
  const { self: source, members, setting } = state;
  const others = new Set<NodeId>([...members.keys(), ...setting.seeds]);
  others.delete(source);
  const claims = [claimOf(source, own(state))];
  const announcements = [...others].map((dest) => send({ type: 'News', source, dest, claims }));
  return { state, effects: [cancelTimer('beat'), ...announcements] };
}

function withReply({ state, effects }: SwimStep, output: readonly Claim[] | null): SwimStep {
  return { state, effects: [...effects, complete({ type: 'ok', output })] };
}
