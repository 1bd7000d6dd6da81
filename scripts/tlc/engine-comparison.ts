/** Repeats a run of TLC with the engine, and says where the two differ or why they cannot. */
import { type CheckResult, checkResult } from '../../harness/conformance/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { progressUnless } from '../command/progress.ts';
import { reported } from '../command/verdict-codes.ts';
import { type EngineInput, type EngineRun, runFile } from '../engine/engine.ts';
import { type Caveat, javaObstacle } from './caveats.ts';
import { disagreements, errorDifferences, isComparable } from './compare.ts';
import type { Comparison } from './comparison-report.ts';
import { type ForwardedFlags, missingModule } from './forwarded-flags.ts';
import type { TlcResult } from './outcome.ts';

interface Setting {
  readonly typed: Pick<ForwardedFlags, 'incomparable' | 'workers'>;
  readonly modules: { readonly libraries: readonly string[]; readonly jars?: readonly string[] };
}

interface Compared extends Pick<Comparison, 'engine' | 'differences'> {
  readonly caveats: readonly Caveat[];
}

/** Runs the engine on TLC's input, unless there is a reason not to. */
export async function compareWithEngine(
  result: TlcResult,
  input: EngineInput,
  { modules, typed }: Setting,
  options: { readonly compare: boolean; readonly json?: boolean | undefined },
): Promise<Compared> {
  const missing = missingModule(result.verdict === 'unknown' ? result.error : undefined);
  const other =
    result.exitCode === exitCodes.system
      ? 'TLC did not finish'
      : (typed.incomparable ??
        (await javaObstacle(input, [...modules.libraries, ...(modules.jars ?? [])])));
  if (!options.compare || missing !== undefined || other !== undefined) {
    const remarks = [
      ...(missing === undefined ? [] : [missing]),
      ...(other === undefined || !options.compare
        ? []
        : [`not compared with the engine: ${other}`]),
      ...(other === '-recover' && result.verdict === 'ok'
        ? ['TLC does not check the recovered states again, so the files must not have changed']
        : []),
      ...(other === '-simulate' && result.exitCode === exitCodes.unknown
        ? ['a simulation that finds no violation is not a proof']
        : []),
    ];
    return { differences: [], caveats: remarks.map((remark) => ({ remark })) };
  }
  const line = progressUnless(options.json, `engine ${input.config.file}`);
  // The engine must read the same text as TLC.
  const run = await runFile(
    { ...input, keepsTranslation: true },
    { onProgress: line.update, libraries: modules.libraries },
  );
  line.clear();
  return compared(result, run, typed.workers ?? 1);
}

function compared(result: TlcResult, run: EngineRun, workers: number): Compared {
  const engine = checkResult(run, result.config, result.module);
  const { overBudget, remarks = [], violation } = 'outcome' in run ? run.outcome : {};
  if (engine.exitCode === exitCodes.unknown) {
    const remark = `not compared with the engine: ${engine.error}`;
    return { differences: [], caveats: [{ remark, verdict: overBudget ? undefined : 'unknown' }] };
  }
  if (!isComparable(result, engine)) {
    const remark = `not compared with the engine: TLC gave no verdict. The engine's is [${reported(engine).verdict}]`;
    return { differences: [], caveats: [{ remark }] };
  }
  // TLC has no verdict `vacuous`.
  const isVacuous = engine.verdict === 'vacuous';
  const asTlc: CheckResult = isVacuous
    ? { ...engine, verdict: 'ok', exitCode: exitCodes.ok }
    : engine;
  const caveats = isVacuous
    ? remarks.map((remark): Caveat => ({ remark, verdict: 'vacuous' }))
    : [];
  const texts = 'outcome' in run ? run.specification.texts : new Map<string, string>();
  const differences = [
    ...disagreements(result, asTlc, workers),
    ...(workers === 1 ? errorDifferences(result, engine, violation, texts) : []),
  ];
  return { engine, differences, caveats };
}
