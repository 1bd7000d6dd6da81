/**
 * The mapping to ProposerRetries.tla, for one client of the store. A history of single-decree Paxos
 * stays in the initial state.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import { isSame } from '../../impl/paxos/ballot.ts';
import type { Client } from '../../impl/paxos/client.ts';
import type { Message } from '../../impl/paxos/message.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { isSingleDecree } from './mapping.ts';

const spec = defineSignature({
  module: 'ProposerRetries',
  variables: ['proposer'],
  actions: {
    Call: ['p'],
    TimeOut: ['p'],
    Propose: ['p'],
    Refuse: ['p', 'round', 'priority'],
    End: ['p', 'round'],
    Crash: ['p'],
  },
});
type SpecAction = ActionOf<typeof spec>;

const watched = 'alice';
const { received } = messageReaders<Message>();

const clientIn = (world: World): Client | undefined =>
  isSingleDecree(world) ? undefined : (world.nodes.get(watched)?.state as Client | undefined);

function step(context: MappingContext): SpecAction | typeof stutter {
  const was = clientIn(context.before);
  const is = clientIn(context.after);
  if (context.node !== watched || was === undefined || is === undefined) return stutter;
  if (was.attempt === undefined) return context.event.type === 'call' ? ['Call', watched] : stutter;
  const refusal = received(context, 'Refused');
  const { round, priority = 0 } = refusal?.promised ?? { round: 0 };
  if (is.attempt === undefined) return ['End', watched, round];
  if (refusal !== undefined && isSame(refusal.ballot, was.attempt.ballot))
    return ['Refuse', watched, round, priority];
  if (isTimer(context, 'retry')) return ['TimeOut', watched];
  // Only the promise that completes a quorum leads to a proposal.
  return received(context, 'Promise') === undefined ? stutter : orStutter(['Propose', watched]);
}

const crash = ({ node }: MappingContext): SpecAction | typeof stutter =>
  node === watched ? ['Crash', watched] : stutter;

export const retryMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { round = 0, attempt } = clientIn(world) ?? {};
    const { phase, timeouts = 0, cause = 'call', givesWay = false } = attempt ?? {};
    const proposer = { round, phase: phase?.type ?? 'idle', timeouts, cause, givesWay };
    return { proposer: new Map([[watched, proposer]]) };
  },
  actions: {
    call: step,
    deliver: step,
    timer: step,
    crash,
    loseDisk: crash,
  },
});
