/** The exports of the package's entry points, with their doc comments, read from the sources. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ts } from 'ts-morph';
import { root } from '../scripts/repository.ts';

export interface Export {
  readonly name: string;
  readonly file: string;
  /** The doc comment without its delimiters and tags; empty if there is none. */
  readonly comment: string;
}

const parsed = new Map<string, ts.SourceFile>();

function statementsOf(file: string): readonly ts.Statement[] {
  const text = () => readFileSync(join(root, file), 'utf8');
  const source =
    parsed.get(file) ?? ts.createSourceFile(file, text(), ts.ScriptTarget.Latest, true);
  parsed.set(file, source);
  return source.statements;
}

/**
 * What a file declares or re-exports by name. `export *` is left out, since that entry point is
 * listed by itself.
 */
export function exportsOf(file: string): readonly Export[] {
  return statementsOf(file).flatMap((statement) =>
    ts.isExportDeclaration(statement) ? reExported(file, statement) : declared(file, statement),
  );
}

function reExported(file: string, { exportClause, moduleSpecifier }: ts.ExportDeclaration) {
  if (exportClause === undefined || !ts.isNamedExports(exportClause)) return [];
  const from = posix.join(posix.dirname(file), (moduleSpecifier as ts.StringLiteral).text);
  return exportClause.elements.map(({ name, propertyName = name }): Export => {
    const found = exportsOf(from).find((each) => each.name === propertyName.text);
    if (found === undefined) throw new Error(`${from} does not export ${propertyName.text}`);
    return { ...found, name: name.text };
  });
}

function declared(file: string, statement: ts.Statement): readonly Export[] {
  if (!statement.getText().startsWith('export ')) return [];
  const node = ts.isVariableStatement(statement)
    ? (statement.declarationList.declarations[0] as ts.VariableDeclaration)
    : (statement as ts.DeclarationStatement);
  const name = node.name?.getText() ?? '';
  const doc = ts.getJSDocCommentsAndTags(node).findLast(ts.isJSDoc);
  // The header of a file is not the comment of its first declaration.
  const comment = doc === undefined || doc.pos === 0 ? '' : ts.getTextOfJSDocComment(doc.comment);
  return [{ name, file, comment: comment ?? '' }];
}
