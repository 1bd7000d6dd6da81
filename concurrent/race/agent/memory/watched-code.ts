/** The code whose memory is rolled back: the application's, and that of most of its packages. */
import {
  callerFrame,
  callerFrames,
  fileOf,
  isInApplicationFile,
  sourceOfFrame,
} from '../source-lines.ts';
import { packageOf, type Role, roleOf } from './packages.ts';

/** Whether the code is the application's own, and not a package, even inside a bundle. */
export const isOwnCode = (frame: string): boolean =>
  isInApplicationFile(frame) && packageOf(sourceOfFrame(frame).file) === undefined;

/** The role of a package's code. The application's is `service`. `other` is Node or the agent. */
export function roleAt(frame: string): Role | 'other' {
  const isOwnFile = isInApplicationFile(frame);
  // A bundle's source map tells its parts from each other.
  const file = isOwnFile ? sourceOfFrame(frame).file : fileOf(frame);
  const folder = packageOf(file);
  if (folder === undefined) return isOwnFile ? 'service' : 'other';
  return file.endsWith('/race-agent.cjs') ? 'other' : roleOf(folder);
}

export const isWatched = (role: Role | 'other'): boolean => role === 'service' || role === 'both';

/** Whether the running code, whose role is `both`, works for the database's packages. */
export const isCalledForDatabase = (): boolean =>
  callerFrames()
    // The condition of a breakpoint has a frame of its own.
    .filter((frame) => !frame.includes('(eval at '))
    .map(roleAt)
    .find((role) => role === 'service' || role === 'database') === 'database';

/** Whether the nearest caller besides Node and the agent is watched, and serves the service. */
export const isCalledByWatchedCode = (): boolean =>
  isWatched(
    callerFrames()
      .map(roleAt)
      .find((role) => role !== 'other') ?? 'other',
  ) && !isCalledForDatabase();

/** Whether code of this role may hand control to a worker, as a tool does with a callback. */
export const mayCallService = (role: Role | 'other'): boolean =>
  role !== 'database' && role !== 'other';

/** The role of the code for which a call is made, perhaps through a tool. */
export function clientAt(callersInnermostFirst: readonly string[]): Role | 'other' {
  const roles = callersInnermostFirst.map(roleAt);
  const nearest = roles.find((role) => role === 'service' || role === 'database');
  return nearest ?? (['both', 'unwatched'] as const).find((one) => roles.includes(one)) ?? 'other';
}

export const isWatchedAt = (callers: readonly string[]): boolean => isWatched(clientAt(callers));

/** Whether only Node and the agent are among the callers of the running function. */
export const isCalledDirectlyByNode = (): boolean =>
  callerFrames().every((frame) => roleAt(frame) === 'other');

/** Such a promise calls its listeners later, when the code that has resolved it has returned. */
export const isCalledByPromiseLibrary = (): boolean =>
  callerFrames().some((frame) => /\/(bluebird|core-js)$/.test(packageOf(fileOf(frame)) ?? ''));

/** The functions in which Node, Jest and Vitest run the top level of a module. */
const loaders = /\b(Module\._compile|ModuleJob\.run|_execModule|directRequest) \(/;

export const isLoadingModule = (): boolean => callerFrames().some((frame) => loaders.test(frame));

export type Owner = 'watched' | 'package' | 'other';

/** Whose code has called a patched function. `agentFrames` counts the agent's calls since then. */
export function callerKind(agentFrames: number): Owner {
  const role = roleAt(callerFrame(agentFrames + 1));
  if (role === 'other') return role;
  return role === 'service' || (role === 'both' && !isCalledForDatabase()) ? 'watched' : 'package';
}

/** `url` is the name that V8 has for a script. Lines and columns count from 1. */
export const frameAt = (url: string, line: number, column: number): string =>
  `at ${url}:${line}:${column}`;
