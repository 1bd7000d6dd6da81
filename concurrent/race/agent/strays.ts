/**
 * A *stray* is an outside call that belongs to no unanswered request. For example, a worker that
 * takes a request's job from a queue in memory does not run as part of that request. The agent
 * cannot tell which request has caused a stray. So outside a race, a stray is noted for every
 * request whose answer has not been delivered. During a race, a stray is refused.
 */
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { ofUnknownCause } from '../protocol.ts';
import { releaseWorkers } from './memory/workers.ts';
import { pollMillis, sleep } from './pause.ts';
import { isApplicationOnStack } from './source-lines.ts';
import { agentId, current, patch, registerWork, type Work } from './work.ts';

/** The shortest time that workers get to take their jobs. */
const queueMillis = 300;
/** The time that a periodic worker gets beyond its period. */
const marginMillis = 50;
/** The limit on how often the end of a race waits for the workers. */
const roundsMax = 10;
/** The command with which SMTP begins a mail. */
const mailStart = 'MAIL FROM:';

/**
 * A stand-in for a request, under which HTTP clients use their sockets. http-calls.ts has already
 * handled the call, so the socket's traffic must not count as another outside call.
 */
export const transport = registerWork(`${agentId}.`);
/** The suite's requests whose answers have not been delivered, each with its server. */
export const undelivered = new Map<Work, http.Server>();
/** The HTTP servers of this process that are listening. */
const listening = new Set<http.Server>();
/**
 * The race that is running, from its first repetition to `endRace`. `server` is the trigger's
 * server. `strays` owns the stray calls, and is marked as a repetition so that they are refused.
 */
let race: { readonly server: http.Server; readonly strays: Work } | undefined;
/** The server of the last race. */
let racedServer: http.Server | undefined;
/** Owns all calls after `cutOff`, and is marked as a repetition so that they are refused. */
let lateCalls: Work | undefined;

export const isRaceRunning = (): boolean => race !== undefined;

/** The targets of the stray calls that the running race has refused. */
export const refusedStrays = (): Iterable<string> => race?.strays.outside ?? [];

export function beginRace(server: http.Server): void {
  race ??= { server, strays: registerWork(`${agentId}.r`, transport) };
  racedServer = server;
}

/** Refuses all further outside calls, because the memory may still hold jobs of repetitions. */
export function cutOff(): void {
  lateCalls ??= registerWork(`${agentId}.r`, transport);
}

export const isCutOff = (): boolean => lateCalls !== undefined;

/**
 * Whether the target is a port at which the server's application listens. Servers are compared by
 * their request listener, because supertest gives each request a new server with the same listener.
 */
function isServedAt(target: string, server: http.Server): boolean {
  const [listener] = server.listeners('request');
  return [...listening].some(
    (listeningServer) =>
      listeningServer.listeners('request')[0] === listener &&
      target.endsWith(`:${(listeningServer.address() as AddressInfo | null)?.port}`),
  );
}

/**
 * Returns the work that is responsible for a call which the running code makes to the target. If
 * the call is a stray and no race is running, this also notes it for the undelivered requests. A
 * test's call to its own service is not a stray.
 */
export function attributeCall(target: string): Work | undefined {
  const work = current.getStore();
  if (work === transport) return undefined;
  if (lateCalls !== undefined && !isServedAt(target, racedServer!)) return lateCalls;
  const hasOwner = work !== undefined && (work.isRepetition || !work.isAnswered);
  if (hasOwner) return work;
  if (race !== undefined) return isServedAt(target, race.server) ? work : race.strays;
  for (const [suspect, server] of undelivered)
    if (suspect !== work && !isServedAt(target, server))
      suspect.outside.add(target + ofUnknownCause);
  return work;
}

/**
 * As `attributeCall`, for a write to a file or to an open socket that no request makes. Only the
 * application's own writes count, because test runners write files, and clients of Redis or of a
 * broker poll all the time. Returns undefined for all other writes.
 */
export function attributeBackgroundWrite(target: string): Work | undefined {
  const work = current.getStore();
  const mayMatter =
    lateCalls !== undefined || (!work && (race !== undefined || undelivered.size > 0));
  return mayMatter && isApplicationOnStack() ? attributeCall(target) : undefined;
}

/**
 * As `attributeBackgroundWrite`, for a socket. A package's write counts too if it begins a mail, or
 * if a repetition's job may have reached that package.
 */
export function attributeSocketWrite(target: string, data: unknown): Work | undefined {
  const work = current.getStore();
  const isInBackground = work === undefined || work.isAnswered;
  const start = Buffer.isBuffer(data) ? data.toString('latin1', 0, mailStart.length) : data;
  const isMail = typeof start === 'string' && start.startsWith(mailStart);
  return isInBackground && (isCutOff() || isMail)
    ? attributeCall(target)
    : attributeBackgroundWrite(target);
}

/** Gives workers the time to take the jobs of the original request, before it is repeated. */
export const awaitWorkers = (): Promise<void> =>
  sleep(Math.max(queueMillis, pollMillis() + marginMillis));

/**
 * Ends the race once the workers have made no call for a whole round. If the rollback has missed a
 * job, a worker then takes it while its calls are still refused.
 */
export async function endRace(): Promise<void> {
  const refused = race?.strays.outside;
  let mayHaveJobs = refused !== undefined && (refused.size > 0 || pollMillis() > 0);
  for (let round = 0; mayHaveJobs && round < roundsMax; round++) {
    refused!.clear();
    await awaitWorkers();
    mayHaveJobs = refused!.size > 0;
  }
  race = undefined;
  releaseWorkers('running');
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
