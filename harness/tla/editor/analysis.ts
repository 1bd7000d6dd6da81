/**
 * What an editor needs to know about a module: all of its errors and warnings, and its names. It
 * needs no configuration, and it goes on after a syntax error, where `check` stops.
 */
import { assignmentMistakes } from '../assignments/assignments.ts';
import { type Diagnostic, firstOfEachLine } from '../diagnostic.ts';
import type { FileResolver } from '../resolver.ts';
import type { Definition } from '../semantics/ir.ts';
import { type LoadedModules, loadModules } from '../semantics/load.ts';
import { checkNames } from '../semantics/names.ts';
import { takeApart } from '../semantics/temporal-parts.ts';
import type { ResolvedModule } from '../semantics/unfolding.ts';
import { resolveModule } from '../semantics/units.ts';
import { callOf, withDepthLimit } from '../specification.ts';
import { withNameAdvice } from '../syntax/javascript-advice.ts';
import { useVocabulary, Vocabulary } from '../values/intern.ts';
import { type Repaired, repair } from './repair.ts';

/** A span may be in another file than the one that was analysed. */
export interface Problems {
  readonly errors: readonly Diagnostic[];
  readonly warnings: readonly Diagnostic[];
}

export interface Analysis extends Problems {
  readonly file: string;
  /** The files that were read, as they are written. */
  readonly texts: ReadonlyMap<string, string>;
  /** The syntax trees, in which broken definitions are stubs. */
  readonly loaded: LoadedModules;
  /** Absent if the text is beyond repair, as with a comment that never ends. */
  readonly resolved: ResolvedModule | undefined;
}

/** Throws DiagnosticError if an expression is nested too deeply. */
export function analyseModule(file: string, files: FileResolver): Analysis {
  return withDepthLimit(file, () => analyse(file, files));
}

function analyse(file: string, files: FileResolver): Analysis {
  const texts = new Map<string, string>();
  const repairs = new Map<string, Repaired>();
  const read = (path: string): string | undefined => {
    const text = files.read(path);
    if (text === undefined) return undefined;
    texts.set(path, text);
    if (!repairs.has(path)) repairs.set(path, repair(text, path));
    return repairs.get(path)?.text;
  };
  useVocabulary(new Vocabulary());
  const translated = loadModules(file, { ...files, read });
  // If the PlusCal algorithm has an error, the written TLA+ still serves for navigation.
  const loaded = translated.root ? translated : loadModules(file, { ...files, read }, true);
  const syntax = [...repairs.values()].flatMap(({ errors }) => errors);
  const resolved = loaded.root && resolveModule(loaded.root, loaded.source, new Set());
  const known = { file, texts, loaded, resolved };
  const isComplete =
    translated.diagnostics.every(({ code }) => code === 'TLA209') &&
    [...repairs.values()].every(({ lost }) => lost !== 'any');
  const errors = [...syntax, ...translated.diagnostics];
  if (loaded.root === undefined || resolved === undefined || !isComplete)
    return { ...known, errors, warnings: [] };
  const names = firstOfEachLine([
    ...resolved.diagnostics,
    ...checkNames(loaded.root, loaded.source),
  ]);
  const causes = withNameAdvice(withoutConsequences(names, [...repairs.values()]), texts);
  const stale = loaded.stale.filter(({ span }) => span.file === file && syntax.length === 0);
  const warnings = [...stale, ...presumedMistakes(resolved, file)];
  return { ...known, errors: [...errors, ...causes], warnings };
}

/** Leaves out the unknown names that a missing module or a broken unit explains. */
function withoutConsequences(
  errors: readonly Diagnostic[],
  repairs: readonly Repaired[],
): readonly Diagnostic[] {
  const missing = errors.filter(({ code }) => code === 'TLA205');
  if (missing.length > 0) return missing;
  return errors.filter(({ message }) => {
    const name = /^the (?:name|operator) (\S+) is not defined/.exec(message)?.[1] ?? '';
    return !repairs.some(({ lost }) => lost !== 'any' && lost.has(name));
  });
}

/**
 * No configuration says what the next-state relation is. It is taken from the module's own `Spec`,
 * or else it is the module's own `Next`.
 */
function presumedMistakes({ scope, variables }: ResolvedModule, file: string): Diagnostic[] {
  const defined = (name: string): Definition | undefined => {
    const entity = scope.find(name);
    const definition = entity?.kind === 'definitionEntity' ? entity.definition : undefined;
    const isHere = definition?.span.file === file && definition.parameters.length === 0;
    return isHere ? definition : undefined;
  };
  const spec = defined('Spec');
  const [step, ...others] = spec === undefined ? [] : takeApart(callOf(spec)).steps;
  const isFromSpec = step !== undefined && others.length === 0;
  const holder = isFromSpec ? spec : defined('Next');
  if (holder === undefined) return [];
  // A variable that is declared further down belongs to another relation.
  const above = variables.filter(({ span }) => span.file !== file || span.line < holder.span.line);
  const next = isFromSpec ? step.action : callOf(holder);
  return assignmentMistakes({ next, variables: above }, { presumedIn: file });
}
