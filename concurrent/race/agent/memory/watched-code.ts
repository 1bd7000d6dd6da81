/**
 * The code whose memory is rolled back: the application's, and that of packages which hold its jobs
 * and counts. Other packages are left alone, because their memory may mirror something that no
 * rollback reaches, as a driver's mirrors its connection.
 */
import { callerFrame, fileOf, isInApplicationFile, sourceOfFrame } from '../source-lines.ts';

/** The packages, or their files, that keep jobs or counts in memory and own no connection. */
const holders = [
  '@segment/analytics-core/',
  '@segment/analytics-node/',
  'async/',
  'bottleneck/',
  'express-rate-limit/',
  'express-session/session/memory.js',
  'fastq/',
  'lodash/debounce.js',
  'lodash.debounce/',
  'lodash.throttle/',
  'p-limit/',
  'p-queue/',
  'p-retry/',
  'p-throttle/',
  'prom-client/',
  'retry/',
  'reusify/',
  'yocto-queue/',
];

/** `other` is Node or the agent. */
export type Owner = 'watched' | 'package' | 'other';

/** Whose code a line of a stack is in. A bundle's source map tells its parts from each other. */
export function ownerOf(frame: string): Owner {
  const isOwnFile = isInApplicationFile(frame);
  const file = isOwnFile ? sourceOfFrame(frame).file : fileOf(frame);
  const [, inPackage] = /.*\/node_modules\/(.*)/.exec(file) ?? [];
  if (inPackage === undefined) return isOwnFile ? 'watched' : 'other';
  if (inPackage.endsWith('/race-agent.cjs')) return 'other';
  return holders.some((start) => inPackage.startsWith(start)) ? 'watched' : 'package';
}

/** Whose code has called a patched function. `agentFrames` counts the agent's calls since then. */
export const callerKind = (agentFrames: number): Owner => ownerOf(callerFrame(agentFrames + 1));

/** `url` is the name that V8 has for a script. Lines and columns count from 1. */
export const frameAt = (url: string, line: number, column: number): string =>
  `at ${url}:${line}:${column}`;

/** Whether any part of a script may be watched. */
export function isWatchedScript(url: string): boolean {
  const frame = frameAt(url, 1, 1);
  return isInApplicationFile(frame) || ownerOf(frame) === 'watched';
}
