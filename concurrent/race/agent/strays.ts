/**
 * A worker that takes a request's job from a queue in memory does not run as part of that request.
 * So its outside calls are charged to every open request, and are refused during a race.
 */
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { pollMillis, sleep } from './pause.ts';
import { agentId, current, patch, registerWork, type Work } from './work.ts';

/** The time that a worker gets if its period is not known, and its margin if that is. */
const queueMillis = 300;
const marginMillis = 50;
const roundsMax = 10;

/** The context of an HTTP client's connections, whose calls have been dealt with. */
export const transport = registerWork(`${agentId}.`);
/** The suite's requests whose answers have not been delivered. */
export const undelivered = new Map<Work, http.Server>();
const listening = new Set<http.Server>();
/** From the first repetition to the end of the race: the owner of what has no request. */
let race: { readonly server: http.Server; readonly strays: Work } | undefined;

export const raceStrays = (): Work | undefined => race?.strays;

export function beginRace(server: http.Server): void {
  race ??= { server, strays: registerWork(`${agentId}.r`, transport) };
}

/** supertest gives each request a server of its own, with the same listener. */
function isServedAt(target: string, server: http.Server): boolean {
  const [listener] = server.listeners('request');
  return [...listening].some(
    (listeningServer) =>
      listeningServer.listeners('request')[0] === listener &&
      target.endsWith(`:${(listeningServer.address() as AddressInfo | null)?.port}`),
  );
}

/** The work that is calling this target. A test that calls its own service does not count. */
export function callerOf(target: string): Work | undefined {
  const work = current.getStore();
  if (work === transport) return undefined;
  if (work !== undefined && (work.isRepetition || !work.isAnswered)) return work;
  if (race !== undefined) return isServedAt(target, race.server) ? work : race.strays;
  for (const [open, server] of undelivered)
    if (open !== work && !isServedAt(target, server))
      open.outside.add(`${target}, or a background task does`);
  return work;
}

/** Gives workers the time to take the jobs of the first request, before it is repeated. */
export const awaitWorkers = (): Promise<void> =>
  sleep(Math.max(queueMillis, pollMillis() + marginMillis));

/** The jobs of the repetitions must be taken while their calls are still refused. */
export async function endRace(): Promise<void> {
  const refused = race?.strays.outside;
  let isBusy = refused !== undefined && (refused.size > 0 || pollMillis() > 0);
  for (let round = 0; isBusy && round < roundsMax; round++) {
    refused!.clear();
    await awaitWorkers();
    isBusy = refused!.size > 0;
  }
  race = undefined;
}

export function watchServers(): void {
  for (const { prototype } of [http.Server, https.Server])
    patch(
      prototype,
      'listen',
      (listen) =>
        function (this: http.Server, ...args) {
          listening.add(this.once('close', () => listening.delete(this)));
          return listen.apply(this, args);
        },
    );
}
