/**
 * Checks labels (`name(x) :: e`). A label is unique within a definition. Its parameters are exactly
 * the names bound between it and the enclosing label or definition, because a reference to it must
 * supply them all.
 */
import type { Diagnostic } from '../diagnostic.ts';
import type { Expression, FunctionDefinition, Identifier, Pattern } from '../syntax/ast.ts';

interface Around {
  readonly bound: readonly string[];
  /** Labels seen since the label or definition around. */
  readonly seen: Set<string>;
}

/** The label errors in a definition. The definitions of a nested LET are checked separately. */
export function checkLabels(body: Expression | FunctionDefinition): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  visit(body, { bound: [], seen: new Set() }, diagnostics);
  return diagnostics;
}

function visit(node: unknown, around: Around, diagnostics: Diagnostic[]): void {
  if (Array.isArray(node)) for (const item of node) visit(item, around, diagnostics);
  if (typeof node !== 'object' || node === null || Array.isArray(node)) return;
  const { kind } = node as { kind?: string };
  if (kind === 'label') return label(node as Expression & { kind: 'label' }, around, diagnostics);
  if (kind === 'let')
    return visit((node as Expression & { kind: 'let' }).body, around, diagnostics);
  const names = boundBy(node as Binder);
  const inner = names.length === 0 ? around : { ...around, bound: [...around.bound, ...names] };
  for (const key in node) {
    const part = (node as Record<string, unknown>)[key];
    if (key !== 'span' && typeof part === 'object')
      visit(part, key === 'bounds' || key === 'set' ? around : inner, diagnostics);
  }
}

function label(
  node: Expression & { kind: 'label' },
  around: Around,
  diagnostics: Diagnostic[],
): void {
  const { name, parameters, body } = node;
  const report = (message: string, { span }: Identifier): void =>
    void diagnostics.push({ code: 'TLA211', message, span });
  if (around.seen.has(name.name)) report(`the label ${name.name} is defined twice`, name);
  around.seen.add(name.name);
  for (const bound of around.bound) {
    if (!parameters.some((parameter) => parameter.name === bound)) {
      report(
        `the label ${name.name} needs ${bound} as a parameter: an enclosing expression binds it`,
        name,
      );
    }
  }
  for (const parameter of parameters) {
    if (!around.bound.includes(parameter.name))
      report(
        `${parameter.name} is not bound by an expression that encloses the label ${name.name}`,
        parameter,
      );
  }
  visit(body, { bound: [], seen: new Set() }, diagnostics);
}

interface Binder {
  readonly kind?: string;
  readonly bounds?: readonly { readonly patterns: readonly Pattern[] }[];
  readonly pattern?: Pattern;
  readonly names?: readonly Identifier[];
  readonly parameters?: readonly Identifier[];
}

function boundBy({ kind, bounds, pattern, names, parameters }: Binder): string[] {
  if ((bounds ?? pattern ?? names ?? parameters) === undefined) return [];
  const patterns = [
    ...(bounds?.flatMap((bound) => bound.patterns) ?? []),
    ...(pattern === undefined ? [] : [pattern]),
  ];
  const found: Identifier[] = patterns.flatMap((one) =>
    one.kind === 'identifier' ? [one] : one.names,
  );
  if (kind === 'unboundedQuantifier') found.push(...(names ?? []));
  if (kind === 'lambda') found.push(...(parameters ?? []));
  return found.map(({ name }) => name);
}
