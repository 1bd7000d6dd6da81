/**
 * Parses a module whose algorithm has no translation, or a stale one, as if it had a current one.
 * All positions refer to the file as it is, so an error in the translation names its line in the
 * algorithm.
 */
import { DiagnosticError } from '../diagnostic.ts';
import type { Module, Span } from '../syntax/ast.ts';
import { type ParseResult, parse } from '../syntax/parse.ts';
import { Source } from '../syntax/source.ts';
import { type Algorithm, findAlgorithm } from './algorithm.ts';
import type { Word } from './ast.ts';
import { type StaleTranslation, staleness } from './stale.ts';
import { spanOf, type Translated, translateModule } from './translate.ts';

export interface ParsedFile extends ParseResult {
  readonly translated?: Translated;
  readonly stale?: StaleTranslation | undefined;
}

export function parseWithPlusCal(text: string, file: string): ParsedFile {
  const plain = parse(text, file);
  const [module] = plain.modules;
  const algorithm = findAlgorithm(text);
  if (module === undefined || algorithm === undefined || isComment(algorithm, module)) return plain;
  const { translation } = algorithm;
  const stale =
    translation && plain.diagnostics.length === 0
      ? staleness(module, text, translation)
      : undefined;
  if (translation !== undefined && stale === undefined) return plain;
  try {
    const translated = translateModule(text, file, translation?.flags);
    const parsed = parse(translated.text, file);
    replaceSpans(parsed, relocation(translated, file));
    return { ...parsed, translated, stale };
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return { modules: [], diagnostics: error.diagnostics, ignored: [], stale };
  }
}

/**
 * An algorithm is only a comment if it has no translation, and is outside the module or beside a
 * behaviour written in TLA+.
 */
function isComment(
  { line, translation, hasLoneMarker }: Algorithm,
  { span, units }: Module,
): boolean {
  if (translation !== undefined || hasLoneMarker) return false;
  if (line < span.line || line > span.endLine) return true;
  return units.some(
    (unit) =>
      unit.kind === 'variables' ||
      (unit.kind === 'operator' && ['Init', 'Next', 'Spec'].includes(unit.name.name)),
  );
}

function relocation(
  { text, lines, after, replaced }: Translated,
  file: string,
): (span: Span) => Span {
  const source = new Source(file, text);
  const textOf = ({ line, column, endLine, endColumn }: Span): string =>
    text.slice(source.lineStart(line - 1) + column - 1, source.lineStart(endLine - 1) + endColumn);
  const shifted = (line: number): number =>
    line <= after ? line : Math.max(after, line - lines.length + replaced);
  const wordAt = (line: number, column: number): Word | undefined =>
    lines[line - after - 1]?.origins.findLast((origin) => origin.column < column)?.word;
  return (span) => {
    const first = wordAt(span.line, span.column);
    if (first === undefined)
      return { ...span, line: shifted(span.line), endLine: shifted(span.endLine) };
    const last = wordAt(span.endLine, span.endColumn) ?? first;
    const { endLine, endColumn } = spanOf(
      (last.line - first.line || last.column - first.column) > 0 ? last : first,
      file,
    );
    return { ...spanOf(first, file), endLine, endColumn, generated: textOf(span) };
  };
}

function replaceSpans(tree: object, replace: (span: Span) => Span): void {
  const nodes = new Set([tree]);
  for (const node of nodes)
    for (const [key, child] of Object.entries(node)) {
      if (typeof child !== 'object' || child === null) continue;
      if ('endColumn' in child) Object.assign(node, { [key]: replace(child) });
      else nodes.add(child);
    }
}
