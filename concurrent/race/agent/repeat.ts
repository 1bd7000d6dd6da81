/** Sends a recorded request again, through a socket in memory, so its server need not listen. */

import https from 'node:https';
import type { Socket } from 'node:net';
import type { Repetition, Reply, WaitEnding } from '../protocol.ts';
import { isSecretName } from '../secrets.ts';
import { copiesFor } from './files.ts';
import { messageOf } from './http-calls.ts';
import { settlePromises } from './memory/resolvers.ts';
import { watchMemory } from './memory/rollback.ts';
import { isWorkerKeptAsleep } from './memory/workers.ts';
import { memorySocket } from './memory-socket.ts';
import { afterEnd, type Recorded, recorded, repetitions } from './requests.ts';
import { hideCallsFromVitest } from './runners.ts';
import { trace } from './source-lines.ts';
import { beginRace } from './strays.ts';
import { current, dropWrite, isRepeating, patch, registerWork, type Work } from './work.ts';

/** The sockets of the repetitions that have not been answered. */
const unanswered = new Map<Work, Socket>();
let isOutputPatched = false;

/** Drops what repetitions print, since hundreds of their logs would bury the findings. */
function dropOutputOfRepetitions(): void {
  if (isOutputPatched) return;
  for (const stream of [process.stdout, process.stderr])
    patch(stream, 'write', (write) => (...args) => {
      return isRepeating() ? dropWrite(args) : write.apply(stream, args);
    });
  isOutputPatched = true;
}

/** The original's headers, with the trigger's credentials in place of its own. */
function withCredentialsOf(trigger: Recorded, original: Recorded): [string, string][] {
  return [
    ...original.headers.filter(([name]) => !isSecretName(name)),
    ...trigger.headers.filter(([name]) => isSecretName(name)),
  ];
}

/** The bytes of the repeated request. A new path comes from the trigger, with its credentials. */
function bytesOf(original: Recorded, trigger: Recorded, newPath: string | undefined): Buffer {
  const requestLine = `${original.method} ${newPath ?? original.url} HTTP/1.1`;
  const headers = newPath === undefined ? original.headers : withCredentialsOf(trigger, original);
  const withoutExpect = headers.filter(([name]) => !/^expect$/i.test(name));
  return messageOf(requestLine, withoutExpect, Buffer.concat(original.body));
}

/**
 * The addresses of a repetition's socket. Under a rate limit, each run comes from a loopback
 * address of its own, so that it does not use up the suite's quota.
 */
function addressesOf(original: Recorded, trigger: Recorded, run: number): object {
  if (!original.isLimited && !trigger.isLimited) return trigger.connection;
  const remoteAddress = `127.1.${(run >> 8) & 255}.${run & 255}`;
  return { ...trigger.connection, remoteAddress, remoteFamily: 'IPv4' };
}

export function repeat(repetition: Repetition): Promise<Reply> {
  const { id, originalId, triggerId, path, isTraced, run } = repetition;
  const original = recorded.get(originalId)!;
  const trigger = recorded.get(triggerId)!;
  const work = registerWork(id, original.work);
  work.files = copiesFor(run);
  // GraphQL lists its errors in the body, even with the status 200.
  let hasErrors = false;
  const socket = memorySocket(addressesOf(original, trigger, run), (chunk) => {
    hasErrors ||= chunk.includes('"errors":[{');
  });
  dropOutputOfRepetitions();
  hideCallsFromVitest();
  watchMemory(trigger.server, run);
  beginRace(trigger.server);
  const endTracing = isTraced ? trace(work) : undefined;
  unanswered.set(work, socket);
  return new Promise<Reply>((resolve) => {
    const endWithoutAnswer = (): void => resolve({ status: 0, isError: true });
    work.onCrash = endWithoutAnswer;
    socket.once('close', endWithoutAnswer).once('finish', () => socket.destroy());
    repetitions.set(socket, (response) => {
      afterEnd(response, () => {
        const status = response.statusCode;
        const mayHaveTimedOut = isWorkerKeptAsleep() && work.hasSlept === true;
        resolve({ status, isError: status >= 400 || hasErrors, mayHaveTimedOut });
      });
      return work;
    });
    const event = trigger.server instanceof https.Server ? 'secureConnection' : 'connection';
    // The service may keep a list of its sockets.
    current.run(work, () => trigger.server.emit(event, socket));
    socket.push(bytesOf(original, trigger, path));
  }).finally(() => {
    unanswered.delete(work);
    endTracing?.();
  });
}

export function endWaits(way: WaitEnding): void {
  if (way !== 'close') return settlePromises(way);
  for (const [work, socket] of unanswered) current.run(work, () => socket.destroy());
}
