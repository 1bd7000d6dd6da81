/** The clients' requests, and what must hold when a run has come to rest. */
import {
  call,
  type Event,
  freeClients,
  type NodeId,
  openOperations,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Request } from '../../impl/overload-control/message.ts';
import { type Setup, shedderOf, stageOf, stagesIn } from './scopes.ts';

/** `u1` is urgent, and `o1` is not. */
export const request = (client: NodeId, body: string): Event =>
  call(client, { body, urgent: body.startsWith('u') } satisfies Request);

/** Free clients send a new request of either priority. */
export function workload(world: World): readonly Event[] {
  const used = world.history.map(({ operation }) => (operation as Request).body);
  const left = setupOf<Setup>(world).requests.filter((body) => !used.includes(body));
  const next = ['u', 'o'].flatMap((kind) => left.find((body) => body.startsWith(kind)) ?? []);
  return freeClients(world).flatMap((client) => next.map((body) => request(client, body)));
}

/** The first client sends the first request, and so on. */
export function oneRequestEach(world: World): readonly Event[] {
  const { clients, requests } = setupOf<Setup>(world);
  return freeClients(world, 1).map((client) =>
    request(client, requests[clients.indexOf(client)] as string),
  );
}

/** Endless requests with distinct bodies, for a real cluster. */
export function load(world: World): readonly Event[] {
  const { length } = world.history;
  return freeClients(world).flatMap((client) =>
    ['u', 'o'].map((kind) => request(client, `${kind}${length}`)),
  );
}

/** After the faults, every request has ended and every sender has a credit. */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} still waits for an answer`;
  const senders = [shedderOf(world), ...stagesIn(world).map((s) => stageOf(world, s))];
  for (const [index, s] of stagesIn(world).entries()) {
    if (stageOf(world, s)?.jobs.length !== 0) return `${s} has unfinished jobs`;
    if ((senders[index]?.credits.count ?? 0) === 0)
      return `the sender of ${s} has no credit: NoDeadlockOfStagesProp`;
  }
  return undefined;
}
