/** Passes the agent on to child processes, whatever environment their parent gives them. */
import childProcess from 'node:child_process';
import { dropsAgent, nodeOptionsAdvice, withAgent, withAgentInCmd } from '../preload.ts';
import type { Settings } from '../protocol.ts';
import { reportBlindSpot } from './blind-spots.ts';
import { patch } from './work.ts';

function adjusted(word: string): string {
  if (dropsAgent(word)) reportBlindSpot('agent', nodeOptionsAdvice);
  return process.platform === 'win32' ? withAgentInCmd(word) : word;
}

function environmentFor(env: NodeJS.ProcessEnv, settings: Settings): NodeJS.ProcessEnv {
  if (env.NODE_OPTIONS !== '') return withAgent(env, settings);
  // The parent has emptied the variable, so it wants a plain Node.
  reportBlindSpot('agent', 'A process was started with an empty NODE_OPTIONS, and is not seen.');
  return env;
}

export function followChildren(settings: Settings): void {
  patch(
    childProcess.ChildProcess.prototype,
    'spawn',
    (spawn) =>
      function (options) {
        const pairs: readonly string[] = options.envPairs ?? [];
        // On Windows, a name may begin with `=`.
        const given = Object.fromEntries(
          pairs.map((pair) => /^(.[^=]*)=(.*)/s.exec(pair)?.slice(1) ?? []),
        );
        const envPairs = Object.entries(environmentFor(given, settings)).map((pair) =>
          pair.join('='),
        );
        return spawn.call(this, { ...options, args: options.args?.map(adjusted), envPairs });
      },
  );
  for (const name of ['spawnSync', 'execSync', 'execFileSync'])
    patch(childProcess, name, (run) => (command, ...rest) => {
      const words = rest.filter(Array.isArray).map((list) => list.map(String).map(adjusted));
      const options = rest.find((part) => part && typeof part === 'object' && !Array.isArray(part));
      const env = environmentFor(options?.env ?? process.env, settings);
      return run(typeof command === 'string' ? adjusted(command) : command, ...words, {
        ...options,
        env,
      });
    });
}
