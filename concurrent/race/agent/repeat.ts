/** Sends a recorded request again, through a socket in memory, so its server need not listen. */
import https from 'node:https';
import type { Repetition, Reply } from '../protocol.ts';
import { isSecretName } from '../secrets.ts';
import { messageOf } from './http-calls.ts';
import { memorySocket } from './memory-socket.ts';
import { afterEnd, recorded, repetitions } from './requests.ts';
import { trace } from './source-lines.ts';
import { beginRace } from './strays.ts';
import { current, patch, registerWork } from './work.ts';

let isOutputPatched = false;

/** The logs of hundreds of repetitions would bury the findings. */
function dropOutputOfRepetitions(): void {
  for (const stream of isOutputPatched ? [] : [process.stdout, process.stderr])
    patch(stream, 'write', (write) => (...args) => {
      if (!current.getStore()?.isRepetition) return write.apply(stream, args);
      if (typeof args.at(-1) === 'function') process.nextTick(args.at(-1));
      return true;
    });
  isOutputPatched = true;
}

export function repeat(repetition: Repetition): Promise<Reply> {
  const { id, originalId, triggerId, path, isTraced, run } = repetition;
  const request = recorded.get(originalId)!;
  const trigger = recorded.get(triggerId)!;
  const work = registerWork(id, request.work);
  const headers =
    path === undefined
      ? request.headers
      : [
          ...request.headers.filter(([name]) => !isSecretName(name)),
          ...trigger.headers.filter(([name]) => isSecretName(name)),
        ];
  // Each run comes from a loopback address of its own, and so does not use up the suite's quota.
  const remoteAddress = `127.1.${(run >> 8) & 255}.${run & 255}`;
  const other = (request.isLimited || trigger.isLimited) && { remoteAddress, remoteFamily: 'IPv4' };
  let hasErrors = false;
  const socket = memorySocket({ ...trigger.connection, ...other }, (chunk) => {
    hasErrors ||= chunk.includes('"errors":[{');
  });
  dropOutputOfRepetitions();
  beginRace(trigger.server);
  const endTracing = isTraced ? trace(work) : undefined;
  return new Promise<Reply>((resolve) => {
    work.onCrash = () => resolve({ status: 0, isError: true });
    socket.once('close', work.onCrash).once('finish', () => socket.destroy());
    repetitions.set(socket, (response) => {
      afterEnd(response, () => {
        const status = response.statusCode;
        resolve({ status, isError: status >= 400 || hasErrors });
      });
      return work;
    });
    trigger.server.emit(
      trigger.server instanceof https.Server ? 'secureConnection' : 'connection',
      socket,
    );
    const first = `${request.method} ${path ?? request.url} HTTP/1.1`;
    const sent = headers.filter(([name]) => !/^expect$/i.test(name));
    socket.push(messageOf(first, sent, Buffer.concat(request.body)));
  }).finally(endTracing);
}
