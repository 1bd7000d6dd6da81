/**
 * `lockstep check` on one .tla file: turns flags into a configuration, runs the engine, and prints
 * JSON or a report. There is no expected result, so the exit code is the model checker's.
 */

import { resolve } from 'node:path';
import { checkResult, reasonOfSearch } from '../../harness/conformance/api.ts';
import { grammarFiles } from '../../harness/files.ts';
import {
  type CheckOutcome,
  checksNoProperty,
  conclusionOf,
  describeOutcome,
  loadGrammar,
  type OutcomeJson,
  outcomeJson,
  place,
} from '../../harness/tla/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import {
  bracket,
  command,
  count,
  plain,
  print,
  printJson,
  printReason,
} from '../command/output.ts';
import { progressUnless } from '../command/progress.ts';
import { searchLine } from '../command/search-line.ts';
import type { AdjustedConfig } from '../engine/adjusted-config.ts';
import { type EngineInput, type EngineRun, runFile, runLong } from '../engine/engine.ts';
import { holdingInterrupts } from '../engine/held-interrupts.ts';
import { filesWith } from '../engine/spec-files.ts';
import { readSpecText, shortPath } from '../repository.ts';
import {
  type CheckInput,
  continuation,
  engineOptions,
  hasCheckpoints,
  inputOf,
  reproduce,
} from './check-input.ts';
import type { CheckOptions } from './check-options.ts';
import { behaviourWriter, lineWriter, refuseOutputs, writeFiles } from './check-outputs.ts';
import { replacePage, writePage } from './check-page.ts';
import { judgeTraceFile } from './check-trace.ts';
import { remarksOnExpected } from './expect-remark.ts';
import { pluscalOf } from './pluscal-remarks.ts';
import { TlcCoverage } from './tlc-coverage.ts';
import type { ToolReport } from './tool-report.ts';
import { translateCommand } from './translate-command.ts';

/** `tool`: replaces the ordinary report. */
export async function checkFile(
  spec: string,
  options: CheckOptions,
  tool?: ToolReport,
): Promise<number> {
  try {
    return await checkOrRefuse(spec, options, tool);
  } catch (error) {
    if (error instanceof Error && options.html !== undefined)
      replacePage(options.html, spec, error);
    throw error;
  }
}

async function checkOrRefuse(
  spec: string,
  options: CheckOptions,
  tool: ToolReport | undefined,
): Promise<number> {
  readSpecText(spec);
  refuseOutputs(options);
  await loadGrammar(grammarFiles);
  const read = inputOf(spec, options);
  const settings = engineOptions(options);
  if (options.loadTrace !== undefined)
    return judgeTraceFile(read.input, options.loadTrace, options);
  return holdingInterrupts(() => searchAndReport({ ...read, spec, settings }, options, tool));
}

interface Search extends CheckInput {
  readonly spec: string;
  readonly settings: ReturnType<typeof engineOptions>;
}

async function searchAndReport(
  search: Search,
  options: CheckOptions,
  tool: ToolReport | undefined,
): Promise<number> {
  const { spec, settings, input, remarks, isEmpty } = search;
  const line = progressUnless(tool !== undefined || options.json, `check ${input.config.file}`);
  const coverage = TlcCoverage.of(options);
  const engine = {
    ...settings,
    ...behavioursOf(options),
    host: { ...filesWith(options), print: printerOf(options, tool) },
    observer: tool,
    onCoverage: coverage?.onCoverage,
    onProgress: line.update,
    interruptible: true,
  };
  const run = await (hasCheckpoints(options)
    ? runLong(input, engine, options.tlc?.checkpoints ?? {})
    : runFile(input, engine));
  line.clear();
  const { late, refused } = writeFiles(run, options);
  const pluscal = pluscalOf(run, input, options);
  const ofErrors = 'outcome' in run ? [] : pluscal;
  const all = [...remarks, ...late, ...ofErrors, ...unmetComment(run, input, options)];
  if ('outcome' in run && run.outcome.violation?.kind === 'deadlock')
    all.push(...search.onDeadlock);
  all.push(...(coverage?.remarks ?? []));
  const folder = 'outcome' in run ? run.checkpoint : undefined;
  const checkpoint = folder && {
    folder: shortPath(resolve(folder)),
    command: continuation(spec, options, folder),
  };
  const judged = resultOf(
    run,
    { remarks: all, isEmpty, unconfigured: search.unconfigured },
    options,
  );
  const refusedPage =
    options.html === undefined
      ? []
      : writePage(options.html, { spec, config: input.config, run, result: judged });
  const result = {
    ...withRefused(judged, [...refused, ...refusedPage]),
    ...(checkpoint && { checkpoint }),
  };
  const resume = checkpoint
    ? `Continue from the checkpoint with:\n${checkpoint.command}`
    : undefined;
  if (tool !== undefined)
    return tool.finish(
      run,
      { ...result, remarks: [...(result.remarks ?? []), resume ?? []].flat() },
      coverage,
    );
  const overBudget = 'outcome' in run && run.outcome.overBudget;
  const reasonCode = reasonOfSearch({ ...result, overBudget });
  if (options.json === true) {
    printJson({ ...result, reasonCode });
    return result.exitCode;
  }
  report(run, result, input.config.file, resume ? undefined : tlcAdvice(search, options));
  coverage?.print();
  if (isEmpty && pluscal.length === 0)
    print('  nothing to check: the module has no Spec, no Init and Next, and no ASSUME');
  if (result.exitCode !== exitCodes.ok) {
    printReason(reasonCode);
    const { adjusted } = search;
    if (adjusted !== undefined && options.inductive === undefined) printAdjusted(adjusted);
    print(resume ?? reproduce(spec, options));
  }
  return result.exitCode;
}

/** Flags that change the configuration or the search make it a different check. */
function unmetComment(
  run: EngineRun,
  input: EngineInput,
  options: CheckOptions,
): readonly string[] {
  const isChanged = options.const || options.inv || options.continue || !hasCheckpoints(options);
  return isChanged ? [] : remarksOnExpected(input.config.text, checkResult(run, '', ''));
}

/** The advice for a model that is too large for the engine, if TLC can run the same files. */
function tlcAdvice({ spec, input, adjusted }: Search, options: CheckOptions): string | undefined {
  // TLC 1.7.4 reads neither Toolbox models nor CONFIG sections.
  const isForTlc =
    options.inductive === undefined && !/\.(launch|tla)( |$)/.test(input.config.file);
  if (!isForTlc) return undefined;
  const firstStep = adjusted === undefined ? '' : '. Save the configuration below, and run';
  return `  TLC keeps all of its states on disk, and can check larger models${firstStep}:\n  ${largerModels(spec, options)}`;
}

/** Where PrintT writes to. */
function printerOf({ json, tlc }: CheckOptions, tool?: ToolReport): (text: string) => void {
  if (tlc?.userFile !== undefined)
    return lineWriter(tlc.userFile, tlc.checkpoints?.recover !== undefined);
  if (tool !== undefined) return tool.print;
  return json === true ? () => undefined : (text) => print(plain(text));
}

function behavioursOf({ tlc }: CheckOptions) {
  return tlc?.behaviours === undefined ? {} : { onBehaviour: behaviourWriter(tlc.behaviours) };
}

function resultOf(
  run: EngineRun,
  { remarks, isEmpty, unconfigured }: Pick<CheckInput, 'remarks' | 'isEmpty' | 'unconfigured'>,
  { tlc, keepTranslation }: CheckOptions,
): OutcomeJson {
  if (!('diagnostics' in run)) {
    const names = run.specification.variables.map(({ name }) => name);
    const { remarks: _, ...json } = outcomeJson(names, run.outcome);
    const { remarks: found, ...concluded } = conclusionOf(run.specification, run.outcome, {
      offersCoverage: true,
      isKept: keepTranslation,
      translateCommand,
    });
    const result = { ...json, ...concluded };
    const isUnchecked = result.verdict === 'ok' && checksNoProperty(run.specification);
    const advice = isUnchecked && unconfigured !== undefined ? [unconfigured] : [];
    const all = tlc?.noWarnings === true ? [] : [...remarks, ...found, ...advice];
    return {
      ...result,
      ...((isEmpty || advice.length > 0) && result.verdict === 'ok'
        ? { verdict: 'vacuous', exitCode: exitCodes.vacuous }
        : {}),
      ...(all.length === 0 ? {} : { remarks: all }),
    };
  }
  const { diagnostics, exitCode } = run;
  const [first] = diagnostics;
  const kind = exitCode === exitCodes.config ? 'config' : 'parse';
  const message = first?.message ?? run.error;
  const location = first === undefined ? {} : { location: place(first.span) };
  return {
    verdict: 'error',
    exitCode,
    distinct: 0,
    generated: 0,
    depth: 0,
    seconds: 0,
    trace: [],
    violation: { kind, name: first?.code ?? kind, ...location, message },
    diagnostics,
    ...(remarks.length === 0 ? {} : { remarks }),
  };
}

/**
 * Adds output files that could not be written. Unlike a warning, this fails the command and cannot
 * be suppressed.
 */
function withRefused(result: OutcomeJson, refused: readonly string[]): OutcomeJson {
  if (refused.length === 0) return result;
  const exitCode = result.exitCode === exitCodes.ok ? exitCodes.system : result.exitCode;
  return { ...result, exitCode, remarks: [...(result.remarks ?? []), ...refused] };
}

/** `larger`: the advice to run TLC on the same files. */
function report(run: EngineRun, result: OutcomeJson, config: string, larger?: string): void {
  if ('diagnostics' in run) {
    print(`${bracket(result.verdict)} ${plain(config)}`);
    print(plain(run.error));
    printRemarks(result);
    return;
  }
  const { outcome, specification } = run;
  const { generated, seconds, violation } = outcome;
  const rate = seconds > 0 ? `  ${count(generated / seconds)} states/s` : '';
  const figures = { ...outcome, verdict: result.verdict };
  print(`${searchLine(config, violation?.name, figures)}${rate}`);
  printRemarks(result);
  if (outcome.limit !== undefined) {
    print(`  ${plain(outcome.limit)}`);
    if (outcome.overBudget === true && outcome.simulation === undefined && larger !== undefined)
      print(plain(larger));
  }
  printStatistics(outcome);
  const reportText = describeOutcome(specification, outcome);
  if (reportText !== '') print(plain(reportText));
}

function printRemarks({ remarks = [] }: OutcomeJson): void {
  for (const remark of remarks) print(`  ${plain(remark)}`);
}

/** A comparison would take the engine to the same limit again. */
function largerModels(
  spec: string,
  { config, library = [], deadlock, keepTranslation }: CheckOptions,
): string {
  const words = [
    ...(config === undefined ? [] : ['--config', shortPath(resolve(config))]),
    ...library.flatMap((each) => ['--library', each]),
    ...(deadlock === false ? ['-deadlock'] : []),
    ...(keepTranslation === true ? ['--keep-translation'] : []),
  ];
  return command('npx', 'lockstep', 'tlc', shortPath(spec), ...words, '--no-compare');
}

function printStatistics({ simulation, coverage }: CheckOutcome): void {
  if (simulation !== undefined) {
    const { seed, traces, states, statesPerSecond, meanLength, longest } = simulation;
    print(
      `  seed ${seed}: ${count(traces)} behaviours, ${count(states)} states, ${count(statesPerSecond)} states/s, mean length ${meanLength.toFixed(1)}, longest ${longest}`,
    );
  }
  if (coverage === undefined) return;
  for (const { name, span, taken, fresh } of coverage.actions) {
    print(
      plain(
        `  ${taken === 0 ? 'never taken: ' : ''}${name} at ${place(span)}: ${count(fresh)} new states in ${count(taken)} steps`,
      ),
    );
  }
  for (const { text, span, asked, held } of coverage.guards) {
    print(
      plain(
        `  ${held === 0 ? 'never true: ' : ''}${text} at ${place(span)}: true ${count(held)} of ${count(asked)} times`,
      ),
    );
  }
  for (const { invariant, antecedent, span } of coverage.neverTested) {
    print(
      plain(
        `  never tested: ${invariant}, since ${antecedent} at ${place(span)} was true in no state`,
      ),
    );
  }
}

function printAdjusted({ config, module }: AdjustedConfig): void {
  if (config.trim() === '') return;
  print('Equivalent .cfg:');
  for (const line of config.trimEnd().split('\n')) print(`  ${plain(line)}`);
  if (module === undefined) return;
  print(`on the module ${plain(module.name)}.tla:`);
  for (const line of module.text.trimEnd().split('\n')) print(`  ${plain(line)}`);
}
