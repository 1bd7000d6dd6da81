/**
 * Sucrase miscompiles a name that is a string, as in `export { size as "max-size" }`. So such names
 * become identifiers during the compilation, and strings again in its output.
 */
import type { ts } from 'ts-morph';
import type { Compiler } from './patch.ts';

const mark = '_lockstepName';

/** Whether this output of sucrase may come from such a name. */
export function mayHaveStringName(code: string): boolean {
  return /\b(exports|_[\w$]+)\.["']|_createNamedExportFrom\(_[^;]*'["']/.test(code);
}

/** Lines stay where they are. */
export function compileStringNames(
  source: string,
  compiler: Compiler,
  compile: (source: string) => string,
): string {
  const file = compiler.createSourceFile('module.ts', source, compiler.ScriptTarget.Latest);
  const names: ts.StringLiteral[] = [];
  const collect = (node: ts.Node): void => {
    if (compiler.isStringLiteral(node)) names.push(node);
    else node.forEachChild(collect);
  };
  for (const statement of file.statements) {
    if (compiler.isImportDeclaration(statement)) statement.importClause?.forEachChild(collect);
    if (compiler.isExportDeclaration(statement)) statement.exportClause?.forEachChild(collect);
  }
  let text = source;
  for (const [at, name] of [...names.entries()].reverse()) {
    // The compiler must see that "default" is the default export.
    const identifier = name.text === 'default' ? name.text : mark + at;
    text = `${text.slice(0, name.getStart(file))} ${identifier} ${text.slice(name.end)}`;
  }
  const quoted = (at: string): string => JSON.stringify(names[Number(at)]!.text);
  return compile(text).replace(
    new RegExp(`\\.${mark}(\\d+)|'${mark}(\\d+)'`, 'g'),
    (_, member?: string, key?: string) => (member ? `[${quoted(member)}]` : quoted(key!)),
  );
}
