/**
 * Reproduces TLC's order of strings. TLC compares strings by first appearance and enumerates sets
 * in that order, so CHOOSE and the order of states depend on it. It sees the configuration's values
 * first, then every word of every file (the root, then its dependencies breadth-first), then each
 * module's strings, dependencies first. Field names are words, so they precede all strings that are
 * not also words.
 */
import type { Config } from '../config/config.ts';
import type { ConfigValue } from '../config/entries.ts';
import { appearances } from '../modules/appearances.ts';
import type { Module } from '../syntax/ast.ts';
import { modelValue, str } from '../values/make.ts';

export interface NameSources {
  readonly config: Config | undefined;
  readonly root: Module;
  readonly modules: ReadonlyMap<string, Module>;
  /** The text of each file. */
  readonly texts: ReadonlyMap<string, string>;
  readonly references: (module: Module) => readonly { readonly name: string }[];
}

/** Symbols and words that the tools know when they start. */
const builtinNames: readonly string[] = String.raw`
  [ . ' ^ / * - -. + = \lnot ~ \neg \land /\ \lor \/ ~> => [] <> ENABLED UNCHANGED SUBSET UNION
  DOMAIN ^+ ^* ^# \cdot \equiv <=> -+-> /= # \subseteq \in \notin < \leq <= =< > \geq >= \times \X
  \ \intersect \cap \union \cup ... .. | || && & $$ $ ?? %% % \mod ## ++ -- ** // ^^ @@ !! |- |=
  -| =| <: :> := ::= \oplus (+) \ominus (-) \odot (.) \oslash (/) \otimes (\X) \uplus \sqcap
  \sqcup \div \wr \star \o \circ \bigcirc \bullet \prec \succ \preceq \succeq \sim \simeq \ll \gg
  \asymp \subset \supset \supseteq \approx \cong \sqsubset \sqsubseteq \sqsupset \sqsupseteq
  \doteq \propto STRING FALSE TRUE BOOLEAN
`
  .trim()
  .split(/\s+/);

/** The names that TLC interns after parsing. */
const lateNames: readonly string[] =
  'Cons SelectInSeq Insert UnnamedAction level duration queue distinct diameter exit pause'.split(
    ' ',
  );

/** Interns all names of a specification in TLC's order. */
export function orderNames(sources: NameSources): void {
  for (const { value } of sources.config?.constants ?? []) orderConfigValue(value);
  for (const name of builtinNames) str(name);
  const read = inReadingOrder(sources);
  for (const module of read) {
    if (typeof module === 'string') for (const word of appearances[module]?.names ?? []) str(word);
    else {
      const text = sources.texts.get(module.span.file) ?? '';
      const own = () =>
        wordsOf(
          text
            .split('\n')
            .slice(module.span.line - 1)
            .join('\n'),
        );
      for (const word of remembered(words, module, own)) str(word);
    }
  }
  const done = new Set<Module>();
  const visit = (module: Module): void => {
    if (done.has(module)) return;
    done.add(module);
    for (const { name } of sources.references(module)) {
      const next = sources.modules.get(name);
      if (next !== undefined) visit(next);
    }
    for (const text of remembered(strings, module, () => stringsIn(module.units))) str(text);
  };
  visit(sources.root);
  for (const name of lateNames) str(name);
}

/** Cached, because a module is loaded once for each of many configurations. */
const words = new WeakMap<Module, readonly string[]>();
const strings = new WeakMap<Module, readonly string[]>();

function remembered(
  memory: WeakMap<Module, readonly string[]>,
  module: Module,
  find: () => readonly string[],
): readonly string[] {
  const found = memory.get(module) ?? find();
  memory.set(module, found);
  return found;
}

function orderConfigValue(value: ConfigValue): void {
  if (value.kind === 'string') str(value.value);
  else if (value.kind === 'modelValue') {
    // A model value's name also fixes the position of the string with the same text.
    modelValue(value.name);
    str(value.name);
  } else if (value.kind === 'set') value.items.forEach(orderConfigValue);
}

/** Modules in the order in which TLC reads them; those of the library by name. */
function inReadingOrder({ root, modules, references }: NameSources): (Module | string)[] {
  const order: (Module | string)[] = [root];
  const seen = new Set<string>([root.name]);
  for (let i = 0; i < order.length; i++) {
    const module = order[i] as Module | string;
    const next =
      typeof module === 'string'
        ? (appearances[module]?.uses ?? [])
        : references(module).map(({ name }) => name);
    for (const name of next) {
      if (seen.has(name)) continue;
      seen.add(name);
      order.push(modules.get(name) ?? name);
    }
  }
  return order;
}

/**
 * Every name and number of the module in a file, in order, excluding comments, strings and text
 * outside the module.
 */
export function wordsOf(text: string): string[] {
  const words: string[] = [];
  // The token before a subscript includes its underscore.
  const token = /\\\*.*|\(\*|\*\)|"(?:\\.|[^"\\\n])*"|(?:\]|>>|\b[WS]F)_|\\?\w+|-{4,}|={4,}/gu;
  token.lastIndex = Math.max(0, text.search(/-{4,}[ \t]*MODULE\b/));
  let comments = 0;
  let modules = 0;
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const [found] = match;
    if (found === '(*') comments++;
    else if (found === '*)') comments = Math.max(0, comments - 1);
    else if (comments > 0) {
      // A line comment inside a block comment ends nothing but must not hide the end of the block.
      if (found.startsWith('\\*') || found.startsWith('"')) token.lastIndex = match.index + 1;
    } else if (found === 'MODULE') modules++;
    else if (found.startsWith('====') && --modules === 0) break;
    else if (!/^[\\"=-]/u.test(found)) words.push(found);
  }
  return words;
}

/**
 * Strings in the order in which SANY builds their expressions: a binding's value precedes its uses.
 */
function stringsIn(tree: unknown): readonly string[] {
  const found = new Set<string>();
  const visit = (node: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    if (Array.isArray(node)) {
      for (const item of node) visit(item);
      return;
    }
    const { kind, value, bounds, set } = node as Record<string, unknown>;
    if (kind === 'string') found.add(value as string);
    visit(bounds);
    visit(set);
    for (const name in node)
      if (name !== 'bounds' && name !== 'set' && name !== 'span')
        visit((node as Record<string, unknown>)[name]);
  };
  visit(tree);
  return [...found];
}
