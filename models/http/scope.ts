/**
 * The nodes of the model, and the documented defaults. These are stated here again, so that a
 * change in the code is noticed.
 */
import type { World } from 'lockstep/model';
import type { Tuning } from '../../impl/http/options.ts';
import type { Server } from '../../impl/http/server.ts';

export const server = 'server';
export const clients = ['alice', 'bob', 'carol'];

export const documented: Tuning = {
  timeoutTicks: 40,
  workTicks: 2,
  limitTicks: 10,
  idleTicks: 100,
  hasLifecycle: false,
};

/** Undefined while the server is down. */
export function serverIn({ nodes }: World): Server | undefined {
  return nodes.get(server)?.state as Server | undefined;
}
