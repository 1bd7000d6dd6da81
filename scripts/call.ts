/**
 * `lockstep call`: sends one operation to a cluster that `lockstep run` started, and prints the
 * response.
 */
import type { Outcome } from '../impl/protocol.ts';
import { type Answer, askControl } from './cluster/control.ts';
import { type ClusterFile, isClusterProcessAlive } from './cluster/data-folder.ts';
import { clusterToCall } from './cluster/default-folder.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { bracket, command, plain, print, printJson, printReason } from './command/output.ts';

export interface CallOptions {
  readonly data?: string;
  readonly at?: string;
  readonly json?: boolean;
}

/** How long to wait for an operation that may never complete. */
const waitingMillis = 60_000;

/** Returns the exit code. */
export async function call(
  word: string,
  words: readonly string[],
  { data, at, json }: CallOptions,
): Promise<number> {
  const file = clusterToCall(word, data);
  if (file !== undefined && data !== undefined) await refuseOtherProtocol(word, file, data);
  const question = { words, ...(at === undefined ? {} : { at }) };
  const isThere = file !== undefined && isClusterProcessAlive(file);
  const answer = isThere ? await askControl(file, question, waitingMillis) : undefined;
  if (answer === 'late') {
    const message = `no response within ${waitingMillis / 1000} seconds; the operation may still take effect`;
    throw new CommandError(exitCodes.unknown, message);
  }
  if (answer === undefined) {
    const where = data === undefined ? [] : ['--data', data];
    const hint = `${command('npx', 'lockstep', 'run', word, ...where)} starts one.`;
    throw new CommandError(exitCodes.noInput, `no ${word} cluster is running here`, hint);
  }
  return printAnswer(answer, json);
}

async function refuseOtherProtocol(
  word: string,
  { protocol }: ClusterFile,
  data: string,
): Promise<void> {
  if (word === protocol) return;
  // The word may be the path of the model. Loading a model takes time, so it is done only here.
  const { locateModel } = await import('./models/located-model.ts');
  const { name } = await locateModel(word);
  if (name !== protocol)
    throw new CommandError(
      exitCodes.usage,
      `${data} holds a cluster of ${protocol}, not of ${name}`,
    );
}

function printAnswer(answer: Answer, json: boolean | undefined): number {
  if (answer.kind === 'refused')
    throw new CommandError(answer.exitCode, answer.message, answer.hint);
  if (answer.kind === 'status') {
    if (json === true) printJson({ verdict: 'ok', exitCode: exitCodes.ok, nodes: answer.nodes });
    else for (const line of answer.lines) print(plain(line));
    return exitCodes.ok;
  }
  const { node } = answer;
  const outcome = answer.outcome as Outcome;
  const verdict = outcome.type === 'ok' ? 'ok' : 'unknown';
  const exitCode = exitCodes[verdict];
  const reasonCode = verdict === 'ok' ? undefined : 'call-failed';
  if (json === true) printJson({ verdict, reasonCode, exitCode, node, outcome });
  else {
    print(wordsFor(outcome));
    printReason(reasonCode);
  }
  return exitCode;
}

function wordsFor(outcome: Outcome): string {
  if (outcome.type === 'ok') {
    const { output } = outcome;
    return plain(typeof output === 'string' ? output : (JSON.stringify(output) ?? 'done'));
  }
  const what =
    outcome.type === 'fail' ? 'the operation failed' : 'the operation may or may not take effect';
  return `${bracket('unknown')} ${what}: ${plain(outcome.reason)}`;
}
