/**
 * A continuous integration (CI) runner. It keeps nothing between builds, so the queue may send a
 * run to any runner.
 */
import { send } from '../lib/effects.ts';
import type { Program } from '../protocol.ts';
import { editsOf } from './commit.ts';
import type { Message } from './message.ts';
import { mergeAndTest } from './tree.ts';

/** Injects a flaky test: the next run with this number has this result, whatever its tree. */
export interface Flake {
  readonly type: 'flake';
  readonly run: number;
  readonly passes: boolean;
}

export interface Runner {
  readonly flake: Flake | null;
}

export type RunnerProgram = Program<Runner, Message, never, never, Flake>;

export const runnerProgram: RunnerProgram = {
  start: () => ({ state: { flake: null }, effects: [] }),
  input: (_, flake) => ({ state: { flake }, effects: [] }),
  receive(runner, message) {
    if (message.type !== 'Build') return undefined;
    const { source, dest, id, run, files, commits } = message;
    const result = (failure: string | null) => [
      send({ type: 'Result', source: dest, dest: source, id, run, failure }),
    ];
    const { flake } = runner;
    if (flake?.run === run)
      return { state: { flake: null }, effects: result(flake.passes ? null : 'a test timed out') };
    const failure = mergeAndTest(new Map(files), commits.flatMap(editsOf));
    return { state: runner, effects: result(failure) };
  },
};
