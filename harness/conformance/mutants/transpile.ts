/**
 * Compiles TypeScript to the CommonJS that module-graph.ts evaluates, optionally with probes that
 * call `step`.
 */

import type { ts } from 'ts-morph';
import { mayHaveExportList, withSingleExports } from './export-lists.ts';
import { type Compiler, loadCompiler } from './patch.ts';
import { compileStringNames, mayHaveStringName } from './string-names.ts';

/** A syntax error either rejects with SyntaxError, or appears when the module is evaluated. */
export type Transpile = (file: string, text: string) => Promise<string>;

/** A transformer that inserts calls of `step`. */
export type Marking = ts.TransformerFactory<ts.SourceFile>;

/** Uses sucrase, which takes a fifth of the second that the compiler needs for one protocol. */
export const transpile: Transpile = async (filePath, text) => {
  const { transform } = await import('sucrase');
  const compile = (source: string): string =>
    transform(source, {
      transforms: ['typescript', 'imports'],
      disableESTransforms: true,
      preserveDynamicImport: true,
      filePath,
    }).code;
  const code = compile(text);
  if (!mayHaveExportList(code) && !mayHaveStringName(code)) return code;
  const compiler = await loadCompiler();
  return compileStringNames(withSingleExports(text, compiler), compiler, compile);
};

export function transpileWith(
  compiler: Compiler,
  markersOf: (file: string) => readonly Marking[],
): Transpile {
  const { CommonJS } = compiler.ModuleKind;
  const target = compiler.ScriptTarget.ES2022;
  const compilerOptions = { module: CommonJS, target, isolatedModules: true };
  return async (fileName, text) => {
    const transformers = { before: [...markersOf(fileName)] };
    return compiler.transpileModule(text, { fileName, compilerOptions, transformers }).outputText;
  };
}
