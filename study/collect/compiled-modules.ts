/**
 * Compiles the model and its imports, except the harness, so that the page can evaluate them with
 * the module graph used for mutants. Each tagged function is wrapped to record its index when it
 * returns a step. Fields of the model that the page never reads are removed; it has scenarios and
 * mutants as plain events and patches.
 */
import type { ts } from 'ts-morph';
import { stepName } from '../../harness/conformance/mutants/automatic/step-limit.ts';
import { importedFile } from '../../harness/conformance/mutants/imported-file.ts';
import type { Compiler } from '../../harness/conformance/mutants/patch.ts';
import type { Patch, TaggedFunction } from '../player/data.ts';
import { SiteError } from '../site-error.ts';

export interface Compilation {
  readonly compiler: Compiler;
  readonly functions: readonly TaggedFunction[];
}

/** The page provides the model API under each of these names. */
const entryPoints = ['lockstep/model', 'lockstep', 'harness/lockstep.ts'];

/** By path. `read` gives the sources. */
export function compileModules(
  model: string,
  read: (file: string) => string | undefined,
  compilation: Compilation,
): ReadonlyMap<string, string> {
  const modules = new Map<string, string>();
  const collect = (path: string, text: string): void => {
    if (modules.has(path)) return;
    const code = compileModule(path, text, compilation);
    modules.set(path, code);
    for (const [, , specifier = ''] of code.matchAll(/\brequire\((["'])([^"'\n]+)\1\)/g)) {
      const target = importedFile(path, specifier, (each) => read(each) !== undefined);
      if (entryPoints.includes(target)) continue;
      const isOwn = specifier.startsWith('.') && !target.startsWith('harness/');
      const source = isOwn ? read(target) : undefined;
      if (source === undefined)
        throw new SiteError(`${path} imports ${specifier}, which is not available in a browser`);
      collect(target, source);
    }
  };
  collect(model, withoutUnusedFields(read(model) ?? '', compilation.compiler));
  return modules;
}

export function compileModule(
  fileName: string,
  text: string,
  { compiler, functions }: Compilation,
): string {
  const { outputText: code } = compiler.transpileModule(text, {
    fileName,
    compilerOptions: {
      module: compiler.ModuleKind.CommonJS,
      target: compiler.ScriptTarget.ES2022,
      isolatedModules: true,
      removeComments: true,
    },
  });
  const wraps = [...functions.entries()]
    .filter(([, { file, name }]) => file === fileName && isDeclared(name, code))
    .map(([mark, { name }]) => `${name} = marked(${name}, ${mark});`);
  if (wraps.length === 0) return withoutSpacing(code, compiler);
  // Function declarations are hoisted, so they can be wrapped first. The exports that follow get
  // the wrapped functions.
  const marked = `const marked = (f, mark) => (...given) => { const answer = f(...given); if (answer !== undefined) ${stepName}(mark); return answer; };`;
  const wrapped = code.replace(/^("use strict";)?/, (strict) => strict + marked + wraps.join(''));
  return withoutSpacing(wrapped, compiler);
}

/** Joins the tokens of compiled code, in which every statement ends with its semicolon. */
function withoutSpacing(code: string, compiler: Compiler): string {
  const source = compiler.createSourceFile('module.js', code, compiler.ScriptTarget.ES2022);
  const tokens: string[] = [];
  const visit = (node: ts.Node): void => {
    const children = node.getChildren(source);
    for (const child of children) visit(child);
    const token = children.length === 0 ? node.getText(source) : '';
    if (token === '') return;
    // Two tokens may touch if one of them is a bracket, a separator or a lone `=`, or if a dot follows no digit.
    const last = tokens.at(-1) ?? ';';
    const isMember = last === '.' || (token === '.' && !/^\d/.test(last));
    const mayTouch = isMember || separator.test(last) || separator.test(token);
    tokens.push(...(mayTouch ? [] : [' ']), token);
  };
  visit(source);
  return tokens.join('');
}

const separator = /^(?:[()[\]{},;:=]|=>)$/;

function isDeclared(name: string, code: string): boolean {
  return new RegExp(`^function ${name}\\(`, 'm').test(code);
}

/** The fields that the page never reads, each with its replacement. */
const unusedFields: ReadonlyMap<string, string> = new Map([
  ['scenarios', '[]'],
  ['mutants', '[]'],
  ['equivalents', '{}'],
  ['configs', '[]'],
  ['run', 'undefined'],
  ['soak', 'undefined'],
]);

/**
 * Empties these fields in the model, which is the object literal with a mapping, scenarios or mutants.
 * The compiler then drops the unused imports.
 */
function withoutUnusedFields(text: string, compiler: Compiler): string {
  const source = compiler.createSourceFile('model.ts', text, compiler.ScriptTarget.ES2022, true);
  const nameOf = ({ name }: ts.ObjectLiteralElementLike) => name?.getText(source) ?? '';
  const found: ts.ObjectLiteralElementLike[] = [];
  const visit = (node: ts.Node): void => {
    const fields = compiler.isObjectLiteralExpression(node) ? node.properties : undefined;
    if (fields?.some((field) => ['mapping', 'scenarios', 'mutants'].includes(nameOf(field))))
      found.push(...fields.filter((field) => unusedFields.has(nameOf(field))));
    else compiler.forEachChild(node, visit);
  };
  visit(source);
  return found.reduceRight((rest, field) => {
    const emptied = `${nameOf(field)}: ${unusedFields.get(nameOf(field))}`;
    return rest.slice(0, field.getStart(source)) + emptied + rest.slice(field.getEnd());
  }, text);
}

/** A planted bug's change to a module: the text between the common prefix and the common suffix. */
export function patchBetween(file: string, before: string, after: string): Patch {
  let from = 0;
  while (from < before.length && before[from] === after[from]) from++;
  let rest = 0;
  const most = Math.min(before.length, after.length) - from;
  while (rest < most && before.at(-1 - rest) === after.at(-1 - rest)) rest++;
  return { file, from, to: before.length - rest, text: after.slice(from, after.length - rest) };
}
