/**
 * Keeps the agent in every Node process of the suite. NODE_OPTIONS loads it, but test scripts often
 * set that variable themselves. A Node program that does so is corrected when it starts its child.
 * A shell that does so gets help: a POSIX shell finds a `node` of ours in PATH, and a command for
 * cmd.exe is rewritten.
 */
import { delimiter } from 'node:path';
import { type Settings, settingsVariable } from './protocol.ts';

/** Holds the option that loads the agent, so that no shell has to quote its path. */
const optionVariable = 'LOCKSTEP_RACE_PRELOAD';

/**
 * A shell script named `node`, which puts the agent back into NODE_OPTIONS and starts the real
 * Node. It removes its own folder from PATH, so that the project's version of Node runs, and a
 * version manager that searches PATH does not come back to this script.
 */
export const nodeLauncher = `#!/bin/sh
case $NODE_OPTIONS in
  *"$${optionVariable}"*) ;;
  *) export NODE_OPTIONS="$${optionVariable} $NODE_OPTIONS" ;;
esac
set -f
IFS=:
rest=
for folder in $PATH; do [ "$folder/node" -ef "$0" ] || rest=$rest:$folder; done
PATH=\${rest#:}
exec node "$@"
`;

/** Whether a shell command sets NODE_OPTIONS and starts Node by its path, past `nodeLauncher`. */
export const dropsAgent = (command: string): boolean =>
  /\bNODE_OPTIONS=.*\/node\b(?![-./])/.test(command);

export const nodeOptionsAdvice =
  'A script sets NODE_OPTIONS, and starts Node by its path. Add $NODE_OPTIONS to the new value.';

/** The environment of a child process, with the agent in it. */
export function withAgent(env: NodeJS.ProcessEnv, settings: Settings): NodeJS.ProcessEnv {
  const { agent, launcherFolder } = settings;
  const { NODE_OPTIONS: nodeOptions = '', PATH: path } = env;
  const option = `--require ${JSON.stringify(agent)}`;
  const folders = path?.split(delimiter).filter((folder) => folder !== launcherFolder);
  const inherited: NodeJS.ProcessEnv = {};
  // Node passes on the variables of a prototype too, as in `Object.create(process.env)`.
  for (const name in env) inherited[name] = env[name];
  return {
    ...inherited,
    ...(launcherFolder && folders && { PATH: [launcherFolder, ...folders].join(delimiter) }),
    NODE_OPTIONS: nodeOptions.includes(option) ? nodeOptions : `${option} ${nodeOptions}`,
    [optionVariable]: option,
    [settingsVariable]: JSON.stringify(settings),
  };
}

/**
 * Rewrites a command for cmd.exe, so that its `set NODE_OPTIONS=` keeps the agent. A `node.cmd` in
 * PATH would not do, because a batch file that runs it never continues.
 */
export const withAgentInCmd = (command: string): string =>
  command.replace(/\bset +"?NODE_OPTIONS=(?!%LOCKSTEP)/gi, `$&%${optionVariable}% `);
