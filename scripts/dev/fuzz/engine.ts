/** Runs the engine on the same requests as TLC. */
import { isDeepStrictEqual } from 'node:util';
import { check } from '../../../harness/tla/check.ts';
import { compileProgram } from '../../../harness/tla/compile/program.ts';
import { DiagnosticError, EvaluationError } from '../../../harness/tla/diagnostic.ts';
import { memoryResolver } from '../../../harness/tla/resolver.ts';
import {
  loadSpecification,
  type Specification,
  type SpecificationFiles,
} from '../../../harness/tla/specification.ts';
import { useVocabulary } from '../../../harness/tla/values/intern.ts';
import { show } from '../../../harness/tla/values/print.ts';
import type { Value } from '../../../harness/tla/values/value.ts';
import { exitCodeInTlc } from '../corpus/engine-answer.ts';
import type { Answer, Files } from './tlc.ts';
import { observe } from './workers.ts';

export function inMemory({ module, spec, config }: Files): SpecificationFiles {
  const path = `${module}.tla`;
  return {
    resolver: memoryResolver({ [path]: spec }),
    specPath: path,
    config: { text: config, file: `${module}.cfg` },
  };
}

export function load(files: Files): Specification | DiagnosticError {
  try {
    return loadSpecification(inMemory(files));
  } catch (error) {
    if (error instanceof DiagnosticError) return error;
    throw error;
  }
}

/** One answer for each ASSUME of the module, in order; a string if the module is refused. */
export function values(files: Files): Answer[] | string {
  const spec = load(files);
  if (spec instanceof DiagnosticError) return spec.message;
  useVocabulary(spec.vocabulary);
  return spec.resolved.assumptions.map(({ body }): Answer => {
    try {
      const program = compileProgram(
        [{ kind: 'value', expr: body, reading: 'current', parameters: [] }],
        spec.variables,
      );
      return { value: show((program.entries[0] as () => Value)()) };
    } catch (error) {
      if (error instanceof EvaluationError) return { error: error.message };
      if (error instanceof RangeError && /call stack/.test(error.message))
        return { error: 'StackOverflow' };
      return { value: `CRASH ${error instanceof Error ? error.stack : String(error)}` };
    }
  });
}

export interface Run {
  readonly exit: number;
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  readonly name: string;
  readonly traceLength: number;
  readonly text: string;
  /** An initial state breaks an invariant. */
  readonly isInitial?: boolean;
}

const limits = { statesMax: 20_000, secondsMax: 20 };

/**
 * Like `run`, but with an exit code that TLC never has if several workers give another result than
 * one.
 */
export function runWithWorkers(files: Files): Run {
  const alone = run(files);
  if (load(files) instanceof DiagnosticError) return alone;
  const [one, several] = [undefined, 2].map(
    (size) => observe(inMemory(files), limits, size).result,
  );
  if (isDeepStrictEqual(one, several)) return alone;
  return { ...alone, exit: -1, text: `with several workers: ${JSON.stringify(several)}` };
}

export function run(files: Files): Run {
  const spec = load(files);
  if (spec instanceof DiagnosticError) {
    const exit = spec.diagnostics.some(({ code }) => code.startsWith('TLA')) ? 150 : 151;
    return {
      exit,
      distinct: 0,
      generated: 0,
      depth: 0,
      name: '',
      traceLength: 0,
      text: spec.message,
    };
  }
  const outcome = check(spec, limits);
  const { distinct, generated, depth, violation, trace } = outcome;
  const text = [
    violation?.message ?? outcome.verdict,
    ...trace.map(({ state }) => state.map(show).join(' | ')),
  ].join('\n');
  return {
    exit: exitCodeInTlc(outcome),
    distinct,
    generated,
    depth,
    name: violation?.name ?? '',
    traceLength: trace.length,
    text,
  };
}
