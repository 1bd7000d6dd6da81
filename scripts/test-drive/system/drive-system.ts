/**
 * `lockstep test-drive --system` and `--bin`: runs an external system under load and faults, and
 * reports the verdict.
 */

import { join } from 'node:path';
import { worst } from '../../../harness/conformance/api.ts';
import { formatNdjson, type History } from '../../../harness/consistency/api.ts';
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
} from '../../command/output.ts';
import { removeOwned, writeOwned } from '../../command/owned-path.ts';
import { progressUnless } from '../../command/progress.ts';
import { exitCodeOf } from '../../command/verdict-codes.ts';
import { checkHistory } from '../../judge/check-history.ts';
import type { HistoryReport } from '../../judge/history-report.ts';
import { openHistory } from '../../judge/history-source.ts';
import { shortPath } from '../../repository.ts';
import { clearSystemFolder, driveHistory } from '../drive-folder.ts';
import { differencesFromMaelstrom } from '../maelstrom/differences.ts';
import { figureRows, figuresOf, reasonOfTestDrive } from '../report.ts';
import { errorCounts, objectionsTo, secondsWithoutAnswers } from './assessment.ts';
import { type NamedPlan, planOf, type SystemOptions } from './plan.ts';
import { runSystem, type SystemRun } from './run.ts';

const checkSeconds = 60;
const errorsShown = 8;

/** Returns the exit code. */
export async function driveSystem(options: SystemOptions): Promise<number> {
  const plan = await planOf(options);
  clearSystemFolder(plan.folder, plan.system.nodes);
  const run = await runWithProgress(plan, options.json);
  const file = shortPath(join(plan.folder, 'history.ndjson'));
  const check = await checkOf(file, run, plan);
  const found = resultOf(run, plan, check);
  const passes = async (history: History): Promise<boolean> => {
    const part = join(plan.folder, 'part.ndjson');
    const report = await checkOf(part, { ...run, history }, plan).finally(() =>
      removeOwned(part, driveHistory),
    );
    // Maelstrom does not ask whether a history could have failed.
    return report?.verdict === 'ok' || report?.verdict === 'vacuous';
  };
  const remarks =
    options.bin === undefined
      ? []
      : await differencesFromMaelstrom({ ...run, verdict: found.verdict }, plan, passes);
  const result = { ...found, words: [found.words ?? [], remarks].flat().join('\n') || undefined };
  if (options.json === true)
    printJson({ ...result, file, check: check && { verdict: check.verdict, ...check.data() } });
  else printResult(result, { plan, check, file });
  return result.exitCode;
}

async function runWithProgress(plan: NamedPlan, json: boolean | undefined): Promise<SystemRun> {
  const line = progressUnless(json, `test-drive ${plan.name}`);
  let begin: number | undefined;
  const timer = setInterval(() => {
    const seconds = Math.floor((performance.now() - (begin ?? performance.now())) / 1000);
    const detail =
      begin === undefined ? 'starting' : seconds > plan.seconds ? 'final reads' : 'load';
    line.update({ done: Math.min(seconds, plan.seconds), total: plan.seconds, unit: 's', detail });
  }, 500);
  try {
    return await runSystem(plan, () => {
      begin = performance.now();
    });
  } finally {
    clearInterval(timer);
    line.clear();
  }
}

/**
 * Writes the history and checks the file, so that `judge` gives the same result. `undefined` if
 * there is nothing to check.
 */
async function checkOf(
  file: string,
  run: SystemRun,
  { workload: { object }, level }: NamedPlan,
): Promise<HistoryReport | undefined> {
  const lines = [...run.history.map((one) => formatNdjson([one])), formatNdjson([], run.faults)];
  writeOwned(file, lines, driveHistory);
  // A run that ended early had no time to converge.
  if (run.history.length === 0 || (run.exits.length > 0 && level === 'eventual')) return undefined;
  return checkHistory(openHistory([file]), {
    format: 'ndjson',
    seconds: checkSeconds,
    ...(object !== undefined && { object }),
    ...(level !== undefined && { level }),
  });
}

function resultOf(run: SystemRun, plan: NamedPlan, check: HistoryReport | undefined) {
  const { history, faults, final, loadEnd } = run;
  const objections = objectionsTo(run, plan);
  const verdict = worst([check?.verdict ?? 'vacuous', ...objections.map((one) => one.verdict)]);
  const latencies = history.flatMap((one) =>
    one.outcome === 'ok' ? [(one.return - one.invoke) / 1000] : [],
  );
  return {
    verdict,
    reasonCode: reasonOfTestDrive(verdict),
    exitCode: exitCodeOf(verdict),
    seed: plan.seed,
    ...figuresOf(
      history.map(({ outcome }) => outcome),
      latencies,
      faults,
    ),
    seconds: loadEnd / 1e6,
    secondsWithoutAnswers: secondsWithoutAnswers(run, plan),
    errors: errorCounts(run),
    writes: { acknowledged: final.acknowledged, unread: final.unread },
    messages: plan.system.router?.messages(),
    words: objections.map(({ words }) => words).join('\n') || undefined,
  };
}

interface Context {
  readonly plan: NamedPlan;
  readonly check: HistoryReport | undefined;
  readonly file: string;
}

function printResult(result: ReturnType<typeof resultOf>, { plan, check, file }: Context): void {
  const {
    verdict,
    operations,
    seconds,
    secondsWithoutAnswers: silence,
    errors,
    writes,
    messages,
    words,
  } = result;
  const rows = figureRows(result);
  rows.push([
    'no answers',
    `${silence.toFixed(1)} of ${seconds.toFixed(1)} s (${Math.round((100 * silence) / seconds)}%)`,
  ]);
  const outcomes = { fail: 'failed', info: 'unknown', connect: 'not connected' };
  for (const [index, { outcome, error, count: times }] of errors.slice(0, errorsShown).entries())
    rows.push([
      index === 0 ? 'errors' : '',
      plain(`${count(times)} ${outcomes[outcome]}: ${error.slice(0, 90)}`),
    ]);
  if (errors.length > errorsShown)
    rows.push(['', `and ${plural(errors.length - errorsShown, 'other kind')}`]);
  if (messages !== undefined)
    rows.push([
      'messages',
      `${count(messages)} from nodes to nodes and services, ${(messages / Math.max(1, operations.ok + operations.fail + operations.info)).toFixed(1)} per operation`,
    ]);
  if (writes.acknowledged > 0)
    rows.push([
      'final reads',
      `cover ${count(writes.acknowledged - writes.unread)} of ${plural(writes.acknowledged, 'acknowledged write')}`,
    ]);
  rows.push(['seed', String(plan.seed)], ['history', file]);
  print(table([{ title: plain(plan.name) }, { title: plan.workloadName }], rows));
  const paragraphs = [check?.explanation().join('\n').trim(), words].filter((text) => text);
  for (const text of paragraphs) print(`\n${plain(text!)}`);
  print(`\n${bracket(verdict)} ${check?.summary ?? 'the history was not checked'}`);
  printReason(reasonOfTestDrive(verdict));
  if (check !== undefined && check.verdict !== 'ok') {
    const { object } = plan.workload;
    const flags = [
      ...(object ? ['--object', object] : []),
      ...(plan.level ? ['--level', plan.level] : []),
    ];
    print(command('npx', 'lockstep', 'judge', file, ...flags));
  }
}
