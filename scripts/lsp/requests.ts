/** The answers to an editor's questions about a file: hover, the jumps and the outline. */
import { isAbsolute } from 'node:path';
import type { DocumentSymbol, Hover, Location, Position, SymbolKind } from 'vscode-languageserver';
import {
  moduleOutline,
  type OutlineEntry,
  pathAt,
  type Span,
  type Target,
  targetAt,
  targetNamed,
} from '../../harness/tla/api.ts';
import { Positions } from './positions.ts';
import { actionsOfTag, functionsOfAction, sourceFile } from './spec-links.ts';
import type { Workspace } from './workspace.ts';

/** What the name under the cursor means, in a module, a configuration or a tag in code. */
function targetsAt(workspace: Workspace, file: string, position: Position): Target[] {
  const positions = new Positions(workspace.read(file));
  const line = positions.lines[position.line] ?? '';
  if (sourceFile.test(file)) return actionsOfTag(workspace, file, line, position.character);
  const place = positions.placeOf(position);
  if (file.endsWith('.tla')) return [targetAt(workspace.analysis(file), place) ?? []].flat();
  const module = workspace.isConfig(file) ? workspace.moduleOf(file) : undefined;
  if (module === undefined) return [];
  return [targetNamed(workspace.analysis(module), pathAt(line, place.column)) ?? []].flat();
}

/** The modules that are built in as TLA+ text have a name, but no file. */
function spanInFile({ span }: Target): Span | undefined {
  return span !== undefined && isAbsolute(span.file) ? span : undefined;
}

export function definitions(workspace: Workspace, file: string, position: Position): Location[] {
  return targetsAt(workspace, file, position).flatMap((target) => {
    const span = spanInFile(target);
    if (span === undefined) return [];
    const { start } = new Positions(workspace.read(span.file)).rangeOf(span);
    return [{ uri: workspace.uriOf(span.file), range: { start, end: start } }];
  });
}

export function implementations(
  workspace: Workspace,
  file: string,
  position: Position,
): Location[] {
  const places = targetsAt(workspace, file, position).flatMap((target) =>
    functionsOfAction(workspace, file, target),
  );
  return places.map(({ file: path, line, name }) => {
    const text = new Positions(workspace.read(path)).lines[line - 1] ?? '';
    const words = [...text.matchAll(/[\w$]+/g)];
    const start = { line: line - 1, character: words.find(([word]) => word === name)?.index ?? 0 };
    return { uri: workspace.uriOf(path), range: { start, end: start } };
  });
}

export function hover(workspace: Workspace, file: string, position: Position): Hover | null {
  const [target] = targetsAt(workspace, file, position);
  if (target === undefined) return null;
  const span = spanInFile(target);
  const code = span
    ? excerpt(new Positions(workspace.read(span.file)).lines, span, target)
    : builtIn(target);
  // The fence is longer than any in the text, so that a comment cannot turn into Markdown.
  const longest = (code.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2);
  const fence = '`'.repeat(longest + 1);
  return { contents: { kind: 'markdown', value: `${fence}tlaplus\n${code}\n${fence}` } };
}

function builtIn({ name, module, arity = 0 }: Target): string {
  const parameters = arity === 0 ? '' : `(${Array(arity).fill('_').join(', ')})`;
  return `${name}${parameters}  \\* built in${module === undefined ? '' : `, of the module ${module}`}`;
}

const linesMax = 60;

/** A definition with the comment above it, or the line of a declaration. */
function excerpt(lines: readonly string[], span: Span, { kind }: Target): string {
  if (kind !== 'definition') {
    const line = lines[span.line - 1]?.trim() ?? '';
    const keyword = kind === 'variable' || kind === 'constant' ? kind.toUpperCase() : '';
    return line.toUpperCase().startsWith(keyword) ? line : `${keyword} ${line}`;
  }
  const body = lines.slice(span.line - 1, span.endLine);
  const shown = body.length > linesMax ? [...body.slice(0, linesMax), '...'] : body;
  const above = lines.slice(Math.max(0, span.line - 1 - linesMax), span.line - 1);
  return [...commentAtEnd(above), ...shown].join('\n');
}

function commentAtEnd(lines: readonly string[]): readonly string[] {
  let first = lines.length;
  for (;;) {
    const line = lines[first - 1] ?? '';
    const isBlock = /\*\)\s*$/.test(line);
    const start = isBlock
      ? lines.slice(0, first).findLastIndex((each) => each.includes('(*'))
      : first - 1;
    if (!/^\s*(?:\\\*|\(\*)/.test(lines[start] ?? '')) return lines.slice(first);
    first = start;
  }
}

/** The protocol's numbers for a module, a function, a variable, a constant and a Boolean. */
const symbolKinds: Readonly<Record<OutlineEntry['kind'], SymbolKind>> = {
  module: 2,
  definition: 12,
  variable: 13,
  constant: 14,
  statement: 17,
};

export function outline(workspace: Workspace, file: string): DocumentSymbol[] | null {
  const root = file.endsWith('.tla') ? workspace.analysis(file).loaded.root : undefined;
  if (root === undefined) return null;
  const positions = new Positions(workspace.read(file));
  const symbolOf = ({ kind, name, span, children = [] }: OutlineEntry): DocumentSymbol => {
    const range = positions.rangeOf(span);
    const selectionRange = { start: range.start, end: range.start };
    return {
      name,
      kind: symbolKinds[kind],
      range,
      selectionRange,
      children: children.map(symbolOf),
    };
  };
  return moduleOutline(root).map(symbolOf);
}
