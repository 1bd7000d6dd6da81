/**
 * Applies a named mutant's patches to source text, in memory. A patch that no longer matches is
 * reported, never a silent no-op: an unchanged mutant would survive for the wrong reason, or be
 * counted as killed.
 */
import type { ts } from 'ts-morph';
import type { CodePatch } from '../model/mutant.ts';

/**
 * The compiler bundled with ts-morph (TypeScript 7 has no JavaScript API). It is large, so it is
 * loaded on first use.
 */
export type Compiler = typeof ts;
export async function loadCompiler(): Promise<Compiler> {
  return (await import('ts-morph')).ts;
}

const trees = new Map<string, ts.SourceFile>();
const treesMax = 64;

/**
 * The syntax tree of a file. It is cached, because many mutants patch the same files, so it must
 * not be modified.
 */
export function syntaxOf(file: string, text: string, compiler: Compiler): ts.SourceFile {
  const key = `${file}\n${text}`;
  const known = trees.get(key);
  if (known !== undefined) return known;
  const tree = compiler.createSourceFile(file, text, compiler.ScriptTarget.ES2022, true);
  if (trees.size >= treesMax) trees.clear();
  trees.set(key, tree);
  return tree;
}

/**
 * The patch does not apply: the function is missing, or `find` does not occur in it exactly once.
 */
export class PatchError extends Error {
  override readonly name = 'PatchError';
}

/**
 * The patched texts by file. `read` gives the originals. `probe` is a statement to insert at the
 * start of the block around each patch, which shows whether that block runs. Throws PatchError.
 */
export function applyPatches(
  patches: readonly CodePatch[],
  read: (file: string) => string | undefined,
  compiler: Compiler,
  probe?: string,
): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const patch of patches) {
    const text = texts.get(patch.file) ?? read(patch.file);
    if (text === undefined) throw new PatchError(`there is no file ${patch.file}`);
    texts.set(patch.file, applyPatch(text, patch, compiler, probe));
  }
  return texts;
}

export function applyPatch(
  text: string,
  patch: CodePatch,
  compiler: Compiler,
  probe?: string,
): string {
  const { file, function: name, find, replace } = patch;
  const found = functionsNamed(text, file, name, compiler);
  const [place] = found;
  if (place === undefined) throw new PatchError(`${file} has no function ${name}`);
  if (found.length > 1) {
    throw new PatchError(`${file} has ${found.length} functions ${name}; use \`Owner.${name}\``);
  }
  const body = text.slice(place.start, place.end);
  const parts = body.split(find);
  if (find === '' || parts.length !== 2) {
    const times = find === '' ? 'an empty text' : `${parts.length - 1} times`;
    throw new PatchError(
      `in ${name} of ${file}, ${JSON.stringify(find)} occurs ${times}, not once`,
    );
  }
  if (find === replace) throw new PatchError(`the patch of ${name} in ${file} changes nothing`);
  const patched = text.slice(0, place.start) + parts.join(replace) + text.slice(place.end);
  if (probe === undefined) return patched;
  const start = place.start + (parts[0] as string).length;
  const range = { start, end: start + find.length };
  // Outside any block, the probe runs when the file is loaded.
  const at = blockAround(syntaxOf(file, text, compiler), range, compiler);
  return at === undefined
    ? `${patched}\n;${probe}`
    : patched.slice(0, at) + probe + patched.slice(at);
}

/** The position behind the opening brace of the innermost block that contains the range. */
function blockAround(node: ts.Node, range: Place, compiler: Compiler): number | undefined {
  if (node.pos > range.start || node.end < range.end) return undefined;
  const inner = compiler.forEachChild(node, (child) => blockAround(child, range, compiler));
  const isInside = compiler.isBlock(node) && node.getStart() < range.start;
  return inner ?? (isInside ? node.getStart() + 1 : undefined);
}

interface Place {
  readonly start: number;
  readonly end: number;
}

/**
 * Finds functions, methods, and constants or properties that hold a function. `Owner.name` matches
 * at any depth inside the class, object or function `Owner`. A plain name matches anywhere.
 */
function functionsNamed(
  text: string,
  file: string,
  name: string,
  compiler: Compiler,
): readonly Place[] {
  const path = name.split('.');
  const source = syntaxOf(file, text, compiler);
  const places: Place[] = [];
  const visit = (node: ts.Node, owners: readonly string[]): void => {
    const own = nameOf(node, compiler);
    if (own !== undefined && own === path.at(-1) && holdsFunction(node, compiler)) {
      const wanted = path.slice(0, -1);
      if (wanted.every((owner) => owners.includes(owner))) {
        places.push({ start: node.getStart(source), end: node.getEnd() });
      }
    }
    const inside = own === undefined ? owners : [...owners, own];
    compiler.forEachChild(node, (child) => visit(child, inside));
  };
  visit(source, []);
  return places;
}

function nameOf(node: ts.Node, compiler: Compiler): string | undefined {
  const { name } = node as { readonly name?: ts.Node };
  if (name === undefined) return undefined;
  return compiler.isIdentifier(name) || compiler.isStringLiteral(name) ? name.text : undefined;
}

function holdsFunction(node: ts.Node, compiler: Compiler): boolean {
  if (compiler.isFunctionDeclaration(node) || compiler.isMethodDeclaration(node)) return true;
  if (!compiler.isVariableDeclaration(node) && !compiler.isPropertyAssignment(node)) return false;
  const { initializer } = node;
  if (initializer === undefined) return false;
  return compiler.isArrowFunction(initializer) || compiler.isFunctionExpression(initializer);
}
