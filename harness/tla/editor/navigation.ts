/** Finds what a name in a module refers to, and lists what the module declares and defines. */
import type { Constant, Definition, Expr, Local, Variable } from '../semantics/ir.ts';
import type { Entity } from '../semantics/scope.ts';
import { parts } from '../semantics/walk.ts';
import type { Identifier, Module, Span, Unit } from '../syntax/ast.ts';
import { expandTabs } from '../syntax/mask.ts';
import type { Analysis } from './analysis.ts';

export interface Target {
  readonly kind: 'module' | 'definition' | 'variable' | 'constant' | 'local';
  readonly name: string;
  /** The whole definition, or the name in a declaration. A built-in operator has no span. */
  readonly span: Span | undefined;
  /** For a definition: the module that contains it, and the number of its parameters. */
  readonly module?: string;
  readonly arity?: number;
}

/** As in a span: from 1, with tabs expanded. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** The name at a column, after the instances that lead to it: `['Abs', 'Init']` in `Abs!Init`. */
export function pathAt(line: string, column: number): readonly string[] {
  const code = expandTabs(line);
  // The cursor may also stand just behind the name.
  const word = [...code.matchAll(/(?:(?<!\/)\\(?=[a-z]))?\w+/g)].find(
    ({ 0: text, index }) => index < column && column <= index + text.length + 1,
  );
  if (word === undefined) return [];
  const before = code.slice(Math.max(0, word.index - prefixMax), word.index);
  const isField =
    /(?<!\.)\.$/.test(before) || /^\s*\|->/.test(code.slice(word.index + word[0].length));
  if (isField) return [];
  const instances = /(?:\b\w+(?:\([^()]*\))?!)+$/.exec(before)?.[0] ?? '';
  const name = word[0].replace(/^(?:[WS]F)?_(?=\w)/, '');
  return [...(instances.replace(/\(.*?\)/g, '').match(/\w+/g) ?? []), name];
}

const prefixMax = 200;

/** What the name at a place in the analysed module refers to. */
export function targetAt(analysis: Analysis, place: Place): Target | undefined {
  const line = analysis.texts.get(analysis.file)?.split('\n')[place.line - 1] ?? '';
  const path = pathAt(line, place.column);
  const name = path.at(-1);
  if (name === undefined) return undefined;
  const isImport = /\b(?:INSTANCE\s+|EXTENDS\b.*)$/.test(
    expandTabs(line).slice(0, place.column).replace(/\w+$/, '').slice(-prefixMax),
  );
  const module = moduleNamed(analysis, name);
  if (isImport && module !== undefined) return module;
  // A broken definition has no resolved body, so its names are looked up in the module's scope.
  return usedAt(analysis, place, name) ?? targetNamed(analysis, path) ?? module;
}

/** What a name means at the end of the module, as in a configuration. */
export function targetNamed(analysis: Analysis, path: readonly string[]): Target | undefined {
  let scope = analysis.resolved?.scope;
  let entity: Entity | undefined;
  for (const name of path) {
    entity = scope?.find(name);
    scope = entity?.kind === 'instanceEntity' ? entity.scope : undefined;
  }
  if (entity === undefined || entity.kind === 'substitutionEntity') return undefined;
  if (entity.kind === 'definitionEntity') return targetOf(entity.definition);
  if (entity.kind !== 'instanceEntity') return targetOf(entity);
  const { root, source } = analysis.loaded;
  const { name } = entity;
  const unit = [root, ...source.modules.values()]
    .flatMap((module) => module?.units ?? [])
    .find((each) => each.kind === 'moduleDefinition' && each.name.name === name);
  return unit && { kind: 'definition', name, span: unit.span };
}

function moduleNamed({ loaded }: Analysis, name: string): Target | undefined {
  const span = loaded.source.modules.get(name)?.span;
  if (span !== undefined) return { kind: 'module', name, span: { ...span, endLine: span.line } };
  return loaded.source.natives.has(name) ? { kind: 'module', name, span: undefined } : undefined;
}

function targetOf(entity: Definition | Variable | Constant | Local): Target {
  const { kind, name, span } = entity;
  if (entity.kind !== 'definition') return { kind, name, span };
  const { native, module, parameters } = entity;
  return { kind, name, span: native ? undefined : span, module, arity: parameters.length };
}

function entityOf(expr: Expr): Definition | Variable | Constant | Local | undefined {
  if (expr.kind === 'call') return expr.definition;
  if (expr.kind === 'variable') return expr.variable;
  if (expr.kind === 'constant') return expr.constant;
  return expr.kind === 'local' || expr.kind === 'callLocal' ? expr.local : undefined;
}

/** The innermost use of the name around the place. Only this knows parameters and bound names. */
function usedAt({ resolved, file }: Analysis, place: Place, name: string): Target | undefined {
  if (resolved === undefined) return undefined;
  const { line, column } = place;
  const isAround = (span: Span): boolean =>
    span.file === file &&
    (span.line - line || span.column - column) <= 0 &&
    (span.endLine - line || span.endColumn + 1 - column) >= 0;
  const nodes = [
    ...resolved.definitions.flatMap(({ native, span, body }) =>
      native === undefined && span.file === file ? [body()] : [],
    ),
    ...resolved.assumptions.map(({ body }) => body),
  ];
  let found: Target | undefined;
  for (const node of nodes) {
    const entity = entityOf(node);
    if (entity?.name === name && isAround(node.span)) found = targetOf(entity);
    for (const part of parts(node)) nodes.push(part);
  }
  return found;
}

export interface OutlineEntry {
  readonly kind: 'module' | 'definition' | 'variable' | 'constant' | 'statement';
  /** With the parameters, if there are any: `Send(from, to)`. */
  readonly name: string;
  readonly span: Span;
  readonly children?: readonly OutlineEntry[];
}

/** The declarations, definitions and named statements of a module, in the order of its text. */
export function moduleOutline({ units }: Module): OutlineEntry[] {
  return units.flatMap(entriesOf);
}

function entriesOf(unit: Unit): OutlineEntry[] {
  const { span } = unit;
  const declared = (kind: OutlineEntry['kind'], names: readonly Identifier[]): OutlineEntry[] =>
    names.map((each) => ({ kind, name: each.name, span: each.span }));
  switch (unit.kind) {
    case 'constants':
      return declared('constant', unit.declarations);
    case 'variables':
      return declared('variable', unit.names);
    case 'operator':
    case 'moduleDefinition': {
      const parameters = unit.parameters.map(({ name }) => name).join(', ');
      const name = unit.name.name + (parameters && `(${parameters})`);
      return [{ kind: unit.kind === 'operator' ? 'definition' : 'module', name, span }];
    }
    case 'functionDefinition':
      return [{ kind: 'definition', name: unit.name.name, span }];
    case 'assume':
    case 'theorem':
      return unit.name === undefined ? [] : [{ kind: 'statement', name: unit.name.name, span }];
    case 'module':
      return [{ kind: 'module', name: unit.name, span, children: moduleOutline(unit) }];
    default:
      return [];
  }
}
