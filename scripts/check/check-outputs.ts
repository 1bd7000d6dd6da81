/**
 * The files that `lockstep check` writes beside its result: traces, graphs and states, in our
 * formats and in TLC's.
 */

import { appendFileSync } from 'node:fs';
import { basename } from 'node:path';
import {
  behaviourModule,
  counterexampleGraph,
  counterexampleModule,
  dotGraph,
  type NamedState,
  type Specification,
  stateList,
  writeGraph,
  writeTrace,
} from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import {
  behaviour,
  checkPage,
  counterexample,
  printedValues,
  stateGraph,
} from '../command/output-kinds.ts';
import { refuseForeign, removeOwned, writeOwned } from '../command/owned-path.ts';
import { before, tooLate } from '../engine/deadline.ts';
import type { EngineRun } from '../engine/engine.ts';
import { refuseMissingFolders } from '../repository.ts';
import { refuseTlcOutputs, type TlcFile } from './check-flags.ts';
import { engineOptions } from './check-input.ts';
import type { CheckOptions } from './check-options.ts';

type Finished = Extract<EngineRun, { specification: Specification }>;

/** Messages about output files that were not written. */
export interface Unwritten {
  /** The time limit was reached. */
  readonly late: readonly string[];
  /** The write failed. The verdict stands, but the command fails. */
  readonly refused: readonly string[];
}

export function writeFiles(run: EngineRun, options: CheckOptions): Unwritten {
  if ('diagnostics' in run) return { late: [], refused: [] };
  const refused: string[] = [];
  const late = [
    () => dumpOurTrace(run, options),
    () => dumpOurGraph(run, options),
    ...(options.tlc?.files ?? []).map((file) => () => writeTlcFile(run, file, options)),
  ].flatMap((write) => {
    try {
      return write();
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      refused.push(error.message);
      return [];
    }
  });
  return { late, refused };
}

function dumpOurTrace(
  { specification, outcome }: Finished,
  { dumpTrace }: CheckOptions,
): readonly string[] {
  if (dumpTrace !== undefined && outcome.trace.length > 0)
    writeOwned(dumpTrace, writeTrace(dumpTrace, specification, outcome), counterexample);
  return [];
}

// Writing a graph repeats the search, so a terminated run would hit the same evaluation again.
function dumpOurGraph(
  { specification, isStopped }: Finished,
  { dumpGraph, seconds }: CheckOptions,
): readonly string[] {
  if (dumpGraph === undefined) return [];
  const kind = dumpGraph.endsWith('.dot') ? 'dot' : 'jsonl';
  const graph = isStopped ? tooLate : before(seconds, () => writeGraph(specification, kind));
  if (graph === tooLate) return [unwritten('graph', dumpGraph)];
  writeOwned(dumpGraph, graph, stateGraph);
  return [];
}

function writeTlcFile(run: Finished, file: TlcFile, options: CheckOptions): readonly string[] {
  const { specification, outcome, isStopped } = run;
  if (file.kind === 'trace') {
    if (outcome.trace.length > 0) writeOwned(file.file, traceText(run, file), counterexample);
    return [];
  }
  const { seconds } = options;
  const { mode, statesMax, depthMax, seed = 0 } = engineOptions(options);
  const limits = {
    keepGoing: options.continue === true,
    isDepthFirst: mode === 'depthFirst',
    seed,
    ...(statesMax === undefined ? {} : { statesMax }),
    ...(depthMax === undefined ? {} : { depthMax }),
  };
  const pieces =
    file.kind === 'states'
      ? stateList(specification, limits)
      : dotGraph(specification, file, limits);
  const write = (): void => writeOwned(file.file, pieces, stateGraph);
  const written = isStopped ? tooLate : before(seconds, write);
  if (written !== tooLate) return [];
  removeOwned(file.file, stateGraph);
  return [unwritten(file.kind === 'states' ? 'list of states' : 'graph', file.file)];
}

function unwritten(what: string, file: string): string {
  return `no ${what} was written to ${file}: the time limit was reached`;
}

/** The text formats of -dumpTrace. */
const traceFormats = ['json', 'tla', 'dot'];

/**
 * Validates the outputs before the search, which may take hours. Throws CommandError for an
 * unsupported format, a missing folder, or a file that must not be replaced.
 */
export function refuseOutputs({ tlc, dumpTrace, dumpGraph, html }: CheckOptions): void {
  const files = [html, dumpTrace, dumpGraph, tlc?.userFile, tlc?.behaviours];
  refuseMissingFolders(...files, ...(tlc?.files ?? []).map(({ file }) => file));
  for (const file of tlc?.files ?? []) {
    if (file.kind !== 'trace' || traceFormats.includes(file.format)) continue;
    throw new CommandError(
      exitCodes.usage,
      `-dumpTrace ${file.format} is not supported`,
      `Formats: ${traceFormats.join(', ')}`,
    );
  }
  if (dumpTrace !== undefined) refuseForeign(dumpTrace, counterexample);
  if (html !== undefined) refuseForeign(html, checkPage);
  if (dumpGraph !== undefined) refuseForeign(dumpGraph, stateGraph);
  if (tlc !== undefined) refuseTlcOutputs(tlc);
}

function traceText(
  { specification, outcome }: Finished,
  { file, format }: Extract<TlcFile, { kind: 'trace' }>,
): string {
  if (format === 'dot') return counterexampleGraph(specification, outcome);
  if (format === 'json') return writeTrace('.json', specification, outcome);
  return counterexampleModule(specification, basename(file, '.tla'), outcome);
}

/**
 * Each behaviour of a simulation in a file of its own, named as TLC names those of its first
 * worker.
 */
export function behaviourWriter(
  prefix: string,
): (spec: Specification, states: readonly NamedState[]) => void {
  let number = 0;
  return (spec, states) => {
    const file = `${prefix}_0_${number++}`;
    writeOwned(file, behaviourModule(spec, file, states), behaviour);
  };
}

/** Lines for the file of -userFile. A resumed search appends to those that it has written. */
export function lineWriter(file: string, appends: boolean): (line: string) => void {
  if (!appends) writeOwned(file, '', printedValues);
  return (line) => appendFileSync(file, `${line}\n`);
}
