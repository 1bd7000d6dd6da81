/**
 * A lock that lives in a folder on Linux, so that it holds between containers that share the
 * folder. Each contender listens on a socket file with a random name, and then connects to all
 * others. It has the lock if none of them accepts. Of two contenders, the one that listens later
 * finds the earlier one. No name is used twice, so removing the socket of a dead process can never
 * remove that of a new holder.
 */
import { spawnSync } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { connect, createServer, type ListenOptions, type Server } from 'node:net';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { codeOf, messageOf } from './file-calls.ts';
import { DataFolderError } from './identity.ts';

/** The size of `sun_path`. Node cuts a longer path short, without an error. */
export const socketPathBytes = 108;

const socketName = /^lock\.[0-9a-f]{16}$/;

/** Contenders that find each other both withdraw, and try again after a random pause. */
const attemptsMax = 6;
const pauseMillisMax = 50;

/** The errors of a file system without sockets, such as a folder that a virtual machine shares. */
const unsupported = ['EPERM', 'ENOTSUP', 'ENOSYS', 'EINVAL', 'EIO'];

/** A server that only accepts connections, and keeps no process alive. */
export async function holdSocket(options: ListenOptions): Promise<Server> {
  const server = createServer((socket) => socket.destroy()).unref();
  server.on('error', () => {}).listen({ ...options, exclusive: true });
  await once(server, 'listening');
  return server;
}

/**
 * Returns what to call before `file`, the open folder, is closed. Undefined if the folder is locked
 * already.
 */
export async function lockInFolder(
  folder: string,
  file: number,
): Promise<(() => void) | undefined> {
  const isShort = Buffer.byteLength(resolve(folder, newName())) < socketPathBytes;
  const path = isShort ? resolve(folder) : `/proc/self/fd/${file}`;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    if (attempt > 0) await pause(randomInt(pauseMillisMax));
    const name = newName();
    let server: Server;
    try {
      // A container of another user must be able to connect too.
      server = await holdSocket({ path: join(path, name), writableAll: true });
    } catch (error) {
      if (unsupported.includes(codeOf(error) ?? '')) return lockWithFlock(folder, file);
      // The holder has removed the socket before its permissions were set.
      if (codeOf(error) === 'ENOENT' && existsSync(path)) continue;
      throw error;
    }
    let isHolder = false;
    try {
      isHolder = await isAlone(path, name);
    } finally {
      // Closing removes the socket's file.
      if (!isHolder) server.close();
    }
    if (isHolder) return () => void server.close();
  }
  return undefined;
}

function newName(): string {
  return `lock.${randomBytes(8).toString('hex')}`;
}

/** Whether only this socket listens. If so, the sockets of dead processes are removed. */
async function isAlone(folder: string, own: string): Promise<boolean> {
  const others = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isSocket() && socketName.test(entry.name) && entry.name !== own)
    .map(({ name }) => join(folder, name));
  for (const path of others) if (await isListening(path)) return false;
  // A socket looks dead between bind and listen, so an earlier holder may have removed this one.
  if (!existsSync(join(folder, own))) return false;
  for (const path of others) rmSync(path, { force: true });
  return true;
}

/** A paused holder counts as listening, even if its backlog is full. */
async function isListening(path: string): Promise<boolean> {
  const socket = connect({ path });
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    return !['ECONNREFUSED', 'ENOENT'].includes(codeOf(error) ?? '');
  } finally {
    socket.destroy();
  }
}

/** The lock of the command `flock` belongs to the open folder, so it outlasts the command. */
function lockWithFlock(folder: string, file: number): (() => void) | undefined {
  const { status, stderr, error } = spawnSync('flock', ['-n', '3'], {
    stdio: ['ignore', 'ignore', 'pipe', file],
    encoding: 'utf8',
  });
  if (status === 0) return () => {};
  if (status === 1 && stderr === '') return undefined;
  throw new DataFolderError(
    `cannot lock ${folder}: its file system has no sockets, and flock failed: ${messageOf(error ?? stderr.trim())}`,
  );
}
