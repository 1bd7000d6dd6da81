/**
 * The threads of `--workers`. Each runs this command line's hidden command `search-thread`. They
 * start on first use, serve one search after another, and never keep the process alive.
 */
import { join } from 'node:path';
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  Worker,
} from 'node:worker_threads';
import type { Channel, SpecificationFiles, Threads } from '../../harness/tla/api.ts';
import { heapLimit } from '../command/heap-limit.ts';
import { root } from '../repository.ts';

/**
 * The files of a specification as the main thread read them, so that an edit during the search
 * changes nothing.
 */
export interface RecordedFiles
  extends Pick<SpecificationFiles, 'specPath' | 'config' | 'constants' | 'keepsTranslation'> {
  readonly texts: Map<string, string | undefined>;
  /** By `lookupKey`. */
  readonly paths: Map<string, string | undefined>;
}

/** The message that starts a search in a thread. */
export interface Connection {
  readonly files: RecordedFiles;
  readonly opening: unknown;
  readonly port: MessagePort;
}

export function lookupKey(name: string, from: string): string {
  return `${name} ${from}`;
}

export function channelOf(port: MessagePort): Channel {
  return {
    send: (message) => port.postMessage(message),
    receive: () => receiveMessageOnPort(port)?.message,
  };
}

/** Load the specification from the returned files, and check it with the returned threads. */
export function withThreads(
  { resolver, specPath, config, constants, keepsTranslation }: SpecificationFiles,
  settings: Omit<Threads, 'connect' | 'dismiss'>,
): { readonly files: SpecificationFiles; readonly threads: Threads } {
  const given = {
    specPath,
    keepsTranslation,
    ...(config && { config }),
    ...(constants && { constants }),
  };
  const recorded: RecordedFiles = { ...given, texts: new Map(), paths: new Map() };
  const noted = (into: RecordedFiles['texts'], key: string, answer: string | undefined) => {
    into.set(key, answer);
    return answer;
  };
  const recording: SpecificationFiles['resolver'] = {
    ...resolver,
    read: (path) => noted(recorded.texts, path, resolver.read(path)),
    find: (name, from) => noted(recorded.paths, lookupKey(name, from), resolver.find(name, from)),
  };
  const connect = (thread: number, opening: unknown): Channel => {
    const { port1, port2 } = new MessageChannel();
    const connection: Connection = { files: recorded, opening, port: port2 };
    threadOf(thread).postMessage(connection, [port2]);
    return channelOf(port1);
  };
  return { files: { ...given, resolver: recording }, threads: { ...settings, connect, dismiss } };
}

const running = new Map<number, Worker>();

function dismiss(): void {
  for (const worker of running.values()) void worker.terminate();
  running.clear();
}

function threadOf(number: number): Worker {
  const known = running.get(number);
  if (known !== undefined) return known;
  const worker = new Worker(join(root, 'bin', 'lockstep.js'), {
    argv: ['search-thread'],
    execArgv: [],
    // No more than the main thread has, so that a recursion that is too deep there does not succeed
    // here.
    resourceLimits: { stackSizeMb: 1, maxOldGenerationSizeMb: Math.round(heapLimit / 2 ** 20) },
  });
  // The search does the batches of a dead thread itself, and reports one that never started.
  worker
    .on('error', () => undefined)
    .on('exit', () => {
      if (running.get(number) === worker) running.delete(number);
    });
  worker.unref();
  running.set(number, worker);
  return worker;
}
