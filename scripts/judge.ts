/**
 * `lockstep judge`: reads a recorded history, and prints its verdict or converts it to another
 * format.
 */

import { codeFor } from '../harness/reasons.ts';
import { needsMemoryGuard, runWithMemoryGuard } from './command/memory-guard.ts';
import { bracket, command, plain, print, printJson, printReason } from './command/output.ts';
import { violationPage } from './command/output-kinds.ts';
import { refuseForeign } from './command/owned-path.ts';
import { writePage } from './command/page-file.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { accountLines } from './judge/accounts.ts';
import { checkHistory, type JudgeOptions } from './judge/check-history.ts';
import { convertHistory } from './judge/convert-history.ts';
import { historyPage } from './judge/history-page.ts';
import { flagsOf, withGaps } from './judge/history-report.ts';
import { estimatedBytes, gapsIn, historyPaths, openHistory } from './judge/history-source.ts';

/** Returns the exit code. */
export async function judge(words: readonly string[], options: JudgeOptions): Promise<number> {
  const paths = historyPaths(words);
  if (options.html !== undefined) refuseForeign(options.html, violationPage);
  if (needsMemoryGuard(estimatedBytes(paths))) {
    const flags = flagsOf(options, Object.keys(options) as (keyof JudgeOptions)[]);
    return runWithMemoryGuard(['judge', ...flags, '--', ...words]);
  }
  const source = openHistory(paths);
  const gaps = gapsIn(words, source);
  if (options.convert !== undefined) {
    for (const gap of gaps) process.stderr.write(`${plain(gap)}\n`);
    return convertHistory(source, options.convert, options);
  }
  const report = withGaps(await checkHistory(source, options), gaps);
  const { verdict } = report;
  const exitCode = exitCodeOf(verdict);
  const unknown = gaps.length > 0 ? 'history-gaps' : 'undecided-history';
  const reasonCode = codeFor(verdict, { unknown, vacuous: 'weak-history' });
  const { html, format } = options;
  if (html !== undefined) writePage(html, historyPage(report, source, format));
  if (options.json === true) {
    printJson({ verdict, reasonCode, exitCode, ...report.data() });
    return exitCode;
  }
  for (const line of accountLines(report)) print(line);
  for (const line of report.explanation()) print(plain(line));
  print(`${bracket(verdict)} ${report.summary}`);
  printReason(reasonCode);
  if (html !== undefined) print(html);
  if (verdict !== 'ok') print(command('npx', 'lockstep', 'judge', ...words, ...report.flags));
  return exitCode;
}
