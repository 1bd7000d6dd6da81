/**
 * Compiles the model and its imports, except the harness, so that the page can evaluate them with
 * the module graph used for mutants. Fields of the model that the page never reads are removed; it
 * has scenarios and mutants as plain events and patches.
 */
import type { ts } from 'ts-morph';
import { importedFile } from '../../harness/conformance/mutants/imported-file.ts';
import type { Compiler } from '../../harness/conformance/mutants/patch.ts';
import { transpile } from '../../harness/conformance/mutants/transpile.ts';
import { SiteError } from '../site-error.ts';

/** The page provides the model API under each of these names. */
const entryPoints = ['lockstep/model', 'lockstep', 'harness/lockstep.ts'];

/** By path. `read` gives the sources. */
export async function compileModules(
  model: string,
  read: (file: string) => string | undefined,
  compiler: Compiler,
): Promise<ReadonlyMap<string, string>> {
  const modules = new Map<string, string>();
  const collect = async (path: string, text: string): Promise<void> => {
    if (modules.has(path)) return;
    const code = await transpile(path, text);
    modules.set(path, code);
    for (const [, , specifier = ''] of code.matchAll(/\brequire\((["'])([^"'\n]+)\1\)/g)) {
      const target = importedFile(path, specifier, (each) => read(each) !== undefined);
      if (entryPoints.includes(target)) continue;
      const isOwn = specifier.startsWith('.') && !target.startsWith('harness/');
      const source = isOwn ? read(target) : undefined;
      if (source === undefined)
        throw new SiteError(`${path} imports ${specifier}, which is not available in a browser`);
      await collect(target, source);
    }
  };
  await collect(model, withoutUnusedFields(read(model) ?? '', compiler));
  return modules;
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
 * Empties these fields in the model, which is the object literal with a mapping, scenarios or
 * mutants. The compiler then drops the unused imports.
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
