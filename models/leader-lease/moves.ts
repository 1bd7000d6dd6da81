/** Short names for the moves of scenarios with leases. */
import { arrive, type Event, type Move, type Moves, timer } from 'lockstep/model';
import { beatOf } from '../../impl/leader-lease/session.ts';
import { jobs } from './mapping.ts';
import { acquire, read, write } from './workload.ts';

/** All messages arrive, and each receiver fails after this number of effects. */
export function failAt(effects: number): Move {
  return ({ network }) =>
    network.inFlight.map((message) => ({ type: 'deliver', message, crashAfter: effects }));
}

export const retry = (node: string): Event => timer(node, 'retry');

/** Time passes on the clock of the store. */
export const leaseEnds = { type: 'timer', node: 'store', timer: jobs } as const;

/** Time passes on the clock of a client. */
export const beats = (node: string, count = 1): Moves =>
  Array.from({ length: count }, () => ({ type: 'timer', node, timer: beatOf(jobs) }) as const);

/** The lock is free, and this client gets it. */
export function becomeLeader(client: string, call = acquire(client)): Moves {
  return [call, ...arrive('Look', 'Free', 'Claim', 'Granted')];
}

export const writeInTime = (client: string, token: number, value: string): Moves => [
  write(client, token, value),
  ...arrive(`Write ${client}`, `Written ${client}`),
];

export const refusedAcquire = (client: string): Moves => [
  acquire(client),
  ...arrive('Look', 'Held'),
];

/** Carol reads what is stored, without being the leader. */
export const look: Moves = [read('carol'), ...arrive('Peek', 'Value')];
