/**
 * Sucrase compiles only the first variable of `export const a = 1, b = 2`. Such a statement is
 * split before it is compiled again.
 */
import type { Compiler } from './patch.ts';

/** Whether this output of sucrase may come from such a statement. */
export function mayHaveExportList(code: string): boolean {
  return /(?:; exports\.([\w$]+) = \1|(?:^|;) exports\.[\w$]+)\s*(?:\/\*.*?\*\/\s*)?,/m.test(code);
}

/** The source with one exported variable in each statement. Lines stay where they are. */
export function withSingleExports(source: string, compiler: Compiler): string {
  const file = compiler.createSourceFile('module.ts', source, compiler.ScriptTarget.Latest);
  let text = source;
  for (const statement of file.statements.filter(compiler.isVariableStatement).reverse()) {
    const [keywords] = /^export +(const|let|var)\b/.exec(statement.getText(file)) ?? [];
    if (keywords === undefined) continue;
    for (const { pos } of statement.declarationList.declarations.slice(1).reverse())
      text = `${text.slice(0, pos - 1)}; ${keywords} ${text.slice(pos)}`;
  }
  return text;
}
