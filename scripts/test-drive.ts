/**
 * `lockstep test-drive`: runs a real cluster under load while injecting faults, and checks the
 * client history.
 */

import { join } from 'node:path';
import { type Verdict, worst } from '../harness/conformance/api.ts';
import type { NodeId } from '../impl/protocol.ts';
import { Cluster } from './cluster/cluster.ts';
import type { FaultCounts } from './cluster/network-faults.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import {
  bracket,
  command,
  count,
  plain,
  plural,
  print,
  printJson,
  printReason,
  table,
} from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { type LocatedModel, locateModel } from './models/located-model.ts';
import { blamed } from './models/model-error.ts';
import { fileNameOf } from './replay/failure-file.ts';
import { outFolder, root, shortPath } from './repository.ts';
import { clearRounds } from './test-drive/drive-folder.ts';
import { createNemesis, type Nemesis } from './test-drive/nemesis.ts';
import { type Figures, figureRows, figuresOf, reasonOfTestDrive } from './test-drive/report.ts';
import { driveRound, type Round } from './test-drive/round.ts';
import { faultFreeFraction } from './test-drive/schedule.ts';
import { untilInterrupted } from './verify/interruption.ts';

export interface TestDriveOptions {
  readonly seconds: number;
  readonly tick: number;
  readonly steps?: boolean;
  readonly json?: boolean;
}

/** Returns the exit code. */
export async function testDrive(word: string, options: TestDriveOptions): Promise<number> {
  if (process.platform === 'win32')
    throw new CommandError(
      exitCodes.usage,
      'test-drive pauses nodes with POSIX signals, which Windows lacks',
      'Run it on Linux, for example in WSL.',
    );
  const model = await locateModel(word);
  const line = progressUnless(options.json, `test-drive ${model.name}`);
  // Timing starts when the first nodes are running: on a busy machine they take seconds to start.
  let begin: number | undefined;
  const seconds = (): number =>
    Math.floor((performance.now() - (begin ?? performance.now())) / 1000);
  const update = (): void => line.update({ done: seconds(), total: options.seconds, unit: 's' });
  const timer = setInterval(update, 500);
  let nemesis: Nemesis = createNemesis();
  const onEnd = (node: NodeId, why: string): void => nemesis.onEnd(node, why);
  const { tick: tickMillis, steps: keepsJournal = false } = options;
  const disks = { keepsRecords: true, hasFaultyDisks: true };
  const cluster = new Cluster(model, { tickMillis, ...disks, keepsJournal, onEnd });
  const rounds: Round[] = [];
  const project = join(outFolder('test-drive'), fileNameOf(word));
  clearRounds(project);
  const drive = async (): Promise<void> => {
    const until = (): readonly [number, number] => {
      begin ??= performance.now();
      return [
        begin + 1000 * (1 - faultFreeFraction) * options.seconds,
        begin + 1000 * options.seconds,
      ];
    };
    do {
      nemesis = createNemesis();
      const folder = join(project, `round-${rounds.length + 1}`);
      rounds.push(await driveRound(cluster, nemesis, { folder, until }));
    } while (performance.now() < until()[0] && rounds.at(-1)?.verdict !== 'violation');
  };
  try {
    await untilInterrupted(blamed(model, drive), () => `after ${plural(seconds(), 'second')}`);
  } finally {
    clearInterval(timer);
    line.clear();
    await cluster.end();
  }
  return printResult(model, resultOf(rounds, cluster.networkFaults), options.json);
}

interface Result extends Figures {
  readonly verdict: Verdict;
  readonly rounds: number;
  readonly faults: Figures['faults'] & FaultCounts;
  /**
   * With --steps: the steps that nodes took, and how many were checked against the specification.
   */
  readonly steps?: { readonly taken: number; readonly judged: number };
  /** The explanation of the verdict, and the file with the client history. */
  readonly words?: string;
  readonly file?: string;
}

function resultOf(rounds: readonly Round[], networkFaults: FaultCounts): Result {
  const all = rounds.flatMap(({ history }) => history);
  const figures = figuresOf(
    all.map(({ outcome }) => outcome?.type ?? 'info'),
    all.flatMap(({ begun, ended }) => (ended === undefined ? [] : [ended - begun])),
    rounds.flatMap(({ faults }) => faults),
  );
  // A round without a successful operation is vacuous. The run is vacuous only if every round is.
  const verdicts = rounds.map(({ verdict }) => verdict);
  const conclusive = verdicts.filter((verdict) => verdict !== 'vacuous');
  const verdict = conclusive.length === 0 ? 'vacuous' : worst(conclusive);
  const judged = rounds.flatMap(({ steps }) => steps ?? []);
  const sum = (counts: readonly number[]) => counts.reduce((all, one) => all + one, 0);
  const steps = {
    taken: sum(judged.map((each) => each.steps)),
    judged: sum(judged.map((each) => each.repeated)),
  };
  const decisive = rounds.find((round) => round.verdict === verdict);
  return {
    verdict,
    rounds: rounds.length,
    ...figures,
    faults: { ...figures.faults, ...networkFaults },
    ...(judged.length === 0 ? {} : { steps }),
    ...(decisive === undefined ? {} : { file: shortPath(decisive.file) }),
    ...(decisive?.words === undefined ? {} : { words: decisive.words }),
  };
}

function printResult(model: LocatedModel, result: Result, json: boolean | undefined): number {
  const exitCode = exitCodeOf(result.verdict);
  const reasonCode = reasonOfTestDrive(result.verdict);
  if (json === true) {
    printJson({ ...result, reasonCode, exitCode });
    return exitCode;
  }
  const { faults, rounds, steps, words, file = '' } = result;
  const rows = [
    ...figureRows(
      result,
      `, ${plural(faults.diskFailed, 'disk')} failed; messages: ${count(faults.lost)} lost, ${count(faults.late)} delayed, ${count(faults.doubled)} duplicated`,
    ),
    ['clusters', count(rounds)],
    ...(steps === undefined
      ? []
      : [
          [
            'steps',
            `${count(steps.judged)} of ${count(steps.taken)} checked against the specification`,
          ],
        ]),
  ];
  print(table([{ title: plain(model.name) }, { title: '' }], rows));
  if (words !== undefined) print(`\n${plain(words)}\n`);
  print(`${bracket(result.verdict)} the client history is in ${file}`);
  printReason(reasonCode);
  if (model.object !== undefined && result.verdict !== 'ok')
    print(command('npx', 'lockstep', 'judge', file, '--object', modelPath(model)));
  return exitCode;
}

/** The file of the model, for `judge`. */
function modelPath({ project }: LocatedModel): string {
  return shortPath(join(project.root ?? root, project.model ?? 'model.ts'));
}
