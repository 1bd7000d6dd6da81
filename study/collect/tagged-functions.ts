/**
 * The source of the functions with `@spec` tags: their text, the comment above, and the category
 * (memory, disk, network, clock) of each line. Categories are inferred: an effect is an object
 * literal with a `kind`, and a function has the effects of its callees.
 */
import type { ts } from 'ts-morph';
import { type SourceFile, taggedFunctions } from '../../harness/conformance/explain/spec-tags.ts';
import type { Compiler } from '../../harness/conformance/mutants/patch.ts';
import type { Category, Line, TaggedFunction } from '../player/data.ts';

const categoryOfEffect: ReadonlyMap<string, Category> = new Map([
  ['persist', 'disk'],
  ['write', 'disk'],
  ['truncate', 'disk'],
  ['rename', 'disk'],
  ['remove', 'disk'],
  ['sync', 'disk'],
  ['send', 'network'],
  ['setTimer', 'clock'],
  ['cancelTimer', 'clock'],
]);

export function readFunctions(
  files: readonly SourceFile[],
  compiler: Compiler,
): readonly TaggedFunction[] {
  const sources = new Map(
    files.map(({ path, text }) => [
      path,
      compiler.createSourceFile(path, text, compiler.ScriptTarget.ES2022, true),
    ]),
  );
  const categoriesOf = effectsByName([...sources.values()], compiler);
  return [...taggedFunctions(files)].flatMap(([action, places]) =>
    places.flatMap(({ name, file, line, spec: tag }) => {
      const source = sources.get(file) as ts.SourceFile;
      const node = declarationAt(source, line, compiler);
      if (node === undefined) return [];
      const lines = linesOf(source, node, categoriesOf, compiler);
      return [{ action, tag, name, file, line, prose: proseAbove(source, node), lines }];
    }),
  );
}

function declarationAt(source: ts.SourceFile, line: number, compiler: Compiler) {
  const start = source.getPositionOfLineAndCharacter(line - 1, 0);
  let found: ts.Node | undefined;
  const visit = (node: ts.Node): void => {
    if (found !== undefined || node.getEnd() <= start) return;
    if (node.getStart(source) >= start && node.kind !== compiler.SyntaxKind.SourceFile)
      found = node;
    else compiler.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

function proseAbove(source: ts.SourceFile, node: ts.Node): string {
  const above = source.text.slice(node.getFullStart(), node.getStart(source));
  const comment = above.slice(above.lastIndexOf('/**'));
  const text = comment.replace(/^\/\*\*|\*\/\s*$/g, '').replace(/^\s*\* ?/gm, '');
  return text
    .replace(/@spec \S+/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}

type Effects = (name: string) => ReadonlySet<Category>;

/**
 * The effects that each function may produce, directly or through calls. Functions are matched by
 * name only.
 */
function effectsByName(sources: readonly ts.SourceFile[], compiler: Compiler): Effects {
  const own = new Map<string, { readonly inks: Set<Category>; readonly calls: Set<string> }>();
  for (const source of sources) {
    const visit = (node: ts.Node): void => {
      if (compiler.isFunctionDeclaration(node) || compiler.isVariableDeclaration(node)) {
        const name = node.name?.getText(source) ?? '';
        const found = own.get(name) ?? { inks: new Set<Category>(), calls: new Set<string>() };
        own.set(name, found);
        walk(node, compiler, (each) => note(each, found, compiler));
      }
      compiler.forEachChild(node, visit);
    };
    visit(source);
  }
  for (let grows = true; grows; ) {
    grows = false;
    for (const { inks, calls } of own.values()) {
      const before = inks.size;
      for (const call of calls)
        for (const category of own.get(call)?.inks ?? []) inks.add(category);
      grows ||= inks.size > before;
    }
  }
  return (name) => own.get(name)?.inks ?? new Set();
}

function walk(node: ts.Node, compiler: Compiler, visit: (node: ts.Node) => void): void {
  visit(node);
  compiler.forEachChild(node, (child) => walk(child, compiler, visit));
}

function note(
  node: ts.Node,
  { inks, calls }: { readonly inks: Set<Category>; readonly calls: Set<string> },
  compiler: Compiler,
): void {
  const category = effectIn(node, compiler);
  if (category !== undefined) inks.add(category);
  if (compiler.isCallExpression(node)) calls.add(node.expression.getText());
}

/** `kind: 'persist'` */
function effectIn(node: ts.Node, compiler: Compiler): Category | undefined {
  if (!compiler.isPropertyAssignment(node) || node.name.getText() !== 'kind') return undefined;
  return compiler.isStringLiteral(node.initializer)
    ? categoryOfEffect.get(node.initializer.text)
    : undefined;
}

function linesOf(
  source: ts.SourceFile,
  node: ts.Node,
  effectsOf: Effects,
  compiler: Compiler,
): readonly Line[] {
  const lineOf = (position: number) => source.getLineAndCharacterOfPosition(position).line;
  const first = lineOf(node.getStart(source));
  const inks = new Map<number, Set<Category>>();
  const add = (at: ts.Node, category: Category): void => {
    const line = lineOf(at.getStart(source)) - first;
    inks.set(line, (inks.get(line) ?? new Set()).add(category));
  };
  walk(node, compiler, (each) => {
    const category = effectIn(each, compiler);
    if (category !== undefined) add(each, category);
    if (compiler.isCallExpression(each))
      for (const found of effectsOf(each.expression.getText(source))) add(each, found);
    if (changesState(each, compiler)) add(each, 'memory');
  });
  const text = source.text.slice(node.getStart(source), node.getEnd());
  return text.split('\n').map((line, index) => {
    const found = inks.get(index);
    return found === undefined ? { text: line } : { text: line, inks: [...found] };
  });
}

/** `{ ...state, phase: 'prepared' }`, or a literal that is returned as `state`. */
function changesState(node: ts.Node, compiler: Compiler): boolean {
  if (compiler.isPropertyAssignment(node) && node.name.getText() === 'state')
    return compiler.isObjectLiteralExpression(node.initializer);
  if (!compiler.isObjectLiteralExpression(node)) return false;
  const [first, second] = node.properties;
  return first !== undefined && compiler.isSpreadAssignment(first) && second !== undefined;
}
