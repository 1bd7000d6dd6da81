/**
 * Parses text to an AST. Call `await loadGrammar(…)` once; parsing is then synchronous. Syntax
 * errors become diagnostics, and only modules without errors are returned.
 */
import type { Diagnostic } from '../diagnostic.ts';
import type { Module } from './ast.ts';
import { invalidCharacter } from './characters.ts';
import { type Concrete, concreteTree } from './concrete.ts';
import type { Context } from './context.ts';
import { expression } from './expressions.ts';
import { type Grammar, grammar, readTree } from './grammar.ts';
import { withSyntaxAdvice } from './javascript-advice.ts';
import { reportDepth } from './limits.ts';
import { expandTabs, findModules, reportInvalidCharacter, type Segment } from './mask.ts';
import { Source } from './source.ts';
import { explainErrors } from './syntax-errors.ts';
import { definition, moduleOf } from './units.ts';

export interface ParseResult {
  /** The file's modules without errors, in order. The file is named after the first. */
  readonly modules: readonly Module[];
  readonly diagnostics: readonly Diagnostic[];
  /**
   * Errors after the end of the first module. TLC ignores that text, so the affected modules are
   * only omitted.
   */
  readonly ignored: readonly Diagnostic[];
}

/** Parses a file. Never throws for any text; throws if the grammar is not loaded. */
export function parse(text: string, file: string): ParseResult {
  const known = grammar();
  const modules: Module[] = [];
  const ignored: Diagnostic[] = [];
  let diagnostics: Diagnostic[] = [];
  const expanded = expandTabs(text);
  const first = new Source(file, expanded);
  const segments = findModules(first);
  if (segments.length === 0) {
    reportNoModule(first);
    return { modules, diagnostics: first.diagnostics, ignored };
  }
  segments.forEach((segment, index) => {
    const source = index === 0 ? first : new Source(file, expanded);
    const module = parseModule(known, source, segment);
    if (module !== undefined && source.diagnostics.length === 0) modules.push(module);
    const advised = withSyntaxAdvice(source.diagnostics, segment.masked);
    if (index === 0) diagnostics = advised;
    else ignored.push(...advised);
  });
  return { modules, diagnostics, ignored };
}

/** A word processor turns two hyphens into a dash, which destroys the header. */
function reportNoModule(source: Source): void {
  const header = /^.*\bMODULE\b.*$/m.exec(source.text);
  const stray = invalidCharacter.exec(header?.[0] ?? '');
  if (header !== null && stray !== null) {
    reportInvalidCharacter(source, stray[0], header.index + stray.index);
    return;
  }
  const hint = 'a module begins with ---- MODULE Name ----';
  source.report('TLA101', 0, 0, 'there is no module in this file', hint);
}

function parseModule(known: Grammar, source: Source, segment: Segment): Module | undefined {
  source.masked = segment.masked;
  if (source.diagnostics.length > 0 || reportDepth(source)) return undefined;
  const tree = readTree(known, segment.masked);
  try {
    if (tree.rootNode.hasError) {
      explainErrors(known, source, segment);
      return undefined;
    }
    const node = concreteTree(tree, known).children.find(({ type }) => type === 'module');
    return moduleOf(contextFor(source), node as Concrete);
  } finally {
    tree.delete();
  }
}

function contextFor(source: Source): Context {
  const context: Context = {
    source,
    depth: 0,
    expression: (node) => expression(context, node),
    definition: (node, local) => definition(context, node, local),
  };
  return context;
}
