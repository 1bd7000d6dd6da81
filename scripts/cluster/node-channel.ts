/**
 * Where a node runs: in a child process, or in this process, which is cheaper but cannot be paused.
 */
import { fork } from 'node:child_process';
import { join } from 'node:path';
import { workerFlags } from '../../bin/v8-flags.js';
import { root } from '../repository.ts';
import { inheritedFlags } from '../verify/inherited-flags.ts';
import { hostNode, type NodeCommand, type Report } from './node-process.ts';

export interface NodeChannel {
  readonly pid: number | undefined;
  /** Resolves with the cause when the host has ended. */
  readonly exit: Promise<string>;
  send(command: NodeCommand): void;
  kill(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void;
}

export type OpenChannel = (onReport: (report: Report) => void) => NodeChannel;

export const inChildProcess: OpenChannel = (onReport) => {
  const child = fork(join(root, 'bin', 'lockstep.js'), ['node-process'], {
    execArgv: [...inheritedFlags(), ...workerFlags],
    // States contain Maps, which JSON cannot represent.
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  child.on('message', onReport);
  child.on('error', () => {});
  return {
    pid: child.pid,
    exit: new Promise((resolve) => {
      child.once('exit', (code, signal) => resolve(signal ?? `exit code ${code}`));
    }),
    // A send error is ignored: a process that has just died is reported by its exit event.
    send: (command) => void child.send(command, () => {}),
    kill: (signal) => void child.kill(signal),
  };
};

export const inThisProcess: OpenChannel = (onReport) => {
  let isKilled = false;
  let onExit = (_: string): void => {};
  const execute = hostNode((report) => {
    if (!isKilled) onReport(report);
  });
  return {
    pid: process.pid,
    exit: new Promise((resolve) => {
      onExit = resolve;
    }),
    send(command) {
      if (!isKilled) void execute(command);
    },
    kill(signal) {
      if (signal !== 'SIGKILL') throw new Error('a node in this process cannot be paused');
      isKilled = true;
      void execute({ kind: 'close' }).then(() => onExit(signal));
    },
  };
};
