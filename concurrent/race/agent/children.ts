/** Passes the agent on to child processes, whatever environment their parent gives them. */
import childProcess from 'node:child_process';
import { dropsAgent, nodeOptionsAdvice, withAgent, withAgentInCmd } from '../preload.ts';
import type { Settings } from '../protocol.ts';
import { reportBlindSpot } from './blind-spots.ts';
import { patch } from './work.ts';

/**
 * Adjusts a command, or one of its arguments, that may be a shell script which sets NODE_OPTIONS.
 * A script for cmd.exe is rewritten to keep the agent. A script that must lose it is reported.
 */
function keepingAgent(word: string): string {
  if (dropsAgent(word)) reportBlindSpot('agent', nodeOptionsAdvice);
  return process.platform === 'win32' ? withAgentInCmd(word) : word;
}

function childEnvironment(env: NodeJS.ProcessEnv, settings: Settings): NodeJS.ProcessEnv {
  if (env.NODE_OPTIONS !== '') return withAgent(env, settings);
  // The parent has emptied the variable, so it wants a plain Node.
  reportBlindSpot('agent', 'A process was started with an empty NODE_OPTIONS, and is not seen.');
  return env;
}

/** Parses a list of `NAME=value`. On Windows, a name may begin with `=`. */
function parseEnvironment(pairs: readonly string[]): NodeJS.ProcessEnv {
  return Object.fromEntries(pairs.map((pair) => /^(.[^=]*)=(.*)/s.exec(pair)?.slice(1) ?? []));
}

/** Patches the internal method through which `spawn`, `exec`, `execFile` and `fork` all go. */
function followAsyncChildren(settings: Settings): void {
  patch(
    childProcess.ChildProcess.prototype,
    'spawn',
    (spawn) =>
      function (options) {
        const env = childEnvironment(parseEnvironment(options.envPairs ?? []), settings);
        const envPairs = Object.entries(env).map((entry) => entry.join('='));
        return spawn.call(this, { ...options, args: options.args?.map(keepingAgent), envPairs });
      },
  );
}

const isOptions = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Patches the synchronous functions. Each takes a command, optional arguments and options. */
function followSyncChildren(settings: Settings): void {
  for (const name of ['spawnSync', 'execSync', 'execFileSync'])
    patch(childProcess, name, (run) => (command, ...rest) => {
      // This has one list, or none if the caller has left the arguments out.
      const argLists = rest.filter(Array.isArray).map((args) => args.map(String).map(keepingAgent));
      const options = rest.find(isOptions);
      const env = childEnvironment(options?.env ?? process.env, settings);
      const newCommand = typeof command === 'string' ? keepingAgent(command) : command;
      return run(newCommand, ...argLists, { ...options, env });
    });
}

export function followChildren(settings: Settings): void {
  followAsyncChildren(settings);
  followSyncChildren(settings);
}
