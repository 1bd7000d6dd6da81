/** The page that `lockstep check --html` writes. It says what the terminal says. */
import { counterexampleChart, counterexamplePage } from '../../harness/conformance/api.ts';
import { moduleOfFile } from '../../harness/file-name.ts';
import { describeOutcome, type OutcomeJson } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { checkPage } from '../command/output-kinds.ts';
import { writeOwned } from '../command/owned-path.ts';
import type { EngineRun } from '../engine/engine.ts';

interface Checked {
  /** The path of the root module. */
  readonly spec: string;
  readonly run: EngineRun;
  /** The command's result, whose verdict may differ from the verdict of the search. */
  readonly result: OutcomeJson;
}

/**
 * The page is written for every verdict, even for a module that cannot be parsed, so that no
 * earlier result stays in the file. Returns the reason if the file could not be written.
 */
export function writePage(file: string, checked: Checked): readonly string[] {
  try {
    writeOwned(file, pageOf(checked), checkPage);
    return [];
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return [error.message];
  }
}

function pageOf({ spec, run, result }: Checked): string {
  const { verdict, violation, limit, remarks = [] } = result;
  const otherwise =
    verdict === 'vacuous'
      ? 'No violation was found, but the check, or a part of it, had nothing to test.'
      : 'No violation was found.';
  const summary = `[${verdict}] ${violation?.message ?? limit ?? otherwise}`;
  if ('diagnostics' in run) {
    const report = [run.error, ...remarks].join('\n');
    return counterexamplePage({ module: moduleOfFile(spec), summary, report, chart: undefined });
  }
  const { specification, outcome, isStopped } = run;
  return counterexamplePage({
    module: specification.module,
    summary,
    report: [...remarks, describeOutcome(specification, outcome)].join('\n'),
    chart: isStopped ? undefined : counterexampleChart(specification, outcome),
  });
}
