/**
 * Applies the CONSTANTS section to a resolved module: values for constants, tables for operators,
 * and overrides. It sets the `value`, `definition` and `override` fields of the module's
 * declarations and definitions.
 */

import { nearest } from '../lib/suggestions.ts';
import type { Config } from './config/config.ts';
import type { Assignment, ConfigValue, Override } from './config/entries.ts';
import { type Diagnostic, EvaluationError, evaluationFailure } from './diagnostic.ts';
import { ineffectiveOverrides, type Replacing } from './ineffective-overrides.ts';
import { checkChains, checkConstants } from './replacement-check.ts';
import { withLeading } from './semantics/instance-override.ts';
import { type Constant, type Definition, makeLocal, nextDefinitionId } from './semantics/ir.ts';
import { keysOf } from './semantics/override-keys.ts';
import type { ResolvedModule } from './semantics/unfolding.ts';
import type { Identifier, Span } from './syntax/ast.ts';
import { equal } from './values/equality.ts';
import { makeSet, modelValue, str } from './values/make.ts';
import { show } from './values/print.ts';
import type { Value } from './values/value.ts';

/**
 * Applies the section, and returns errors and warnings. As in TLC, a constant without a value is an
 * error, but a value for an unknown name is not.
 */
export function applyConstants(
  resolved: ResolvedModule,
  config: Config,
): { readonly diagnostics: readonly Diagnostic[]; readonly remarks: readonly string[] } {
  const chains = checkChains(config.overrides);
  if (chains.length > 0) return { diagnostics: chains, remarks: [] };
  const section = new ConstantsSection(resolved);
  for (const assignment of config.constants) section.assign(assignment);
  for (const override of config.overrides) section.override(override);
  section.refuseMissing(config.file);
  // `n1 = n1` declares a model value, and needs no constant of that name.
  const declared = new Set(
    config.constants.flatMap(({ name, value }) =>
      value.kind === 'modelValue' && value.name === name.name ? [name.name] : [],
    ),
  );
  const unused = section.unused
    .filter((name) => !declared.has(name))
    .map(
      (name) =>
        `the configuration gives a value to ${name}, which is not a constant of the specification`,
    );
  const remarks = [...unused, ...ineffectiveOverrides(section.lines, resolved.definitions)];
  const changing = checkConstants(resolved.constants, config.overrides);
  return { diagnostics: [...section.diagnostics, ...changing], remarks };
}

export function unknownName(
  resolved: ResolvedModule,
  { name, span }: Identifier,
  what: string,
): Diagnostic {
  const hint = /^[A-Za-z_]/.test(name)
    ? similarTo(name, resolved)
    : name === ','
      ? 'separate names with whitespace, not commas'
      : 'only names are allowed here: define the formula in the module and give its name';
  return {
    code: 'CFG202',
    message: `module ${resolved.name} has no ${what} named ${name}`,
    span,
    ...(hint === undefined ? {} : { hint }),
  };
}

function similarTo(name: string, resolved: ResolvedModule): string | undefined {
  const known = [...resolved.scope.entries()].map(([key]) => key);
  const candidates = nearest(name, known);
  return candidates.length === 0 ? undefined : `did you mean ${candidates.join(' or ')}?`;
}

/** The target of an entry in the section. */
type Target = Constant | Definition;

interface Row {
  readonly args: readonly Value[];
  readonly value: Value;
}

type ConfigSet = Extract<ConfigValue, { kind: 'set' }>;

class ConstantsSection {
  readonly diagnostics: Diagnostic[] = [];
  /** Names that were assigned a value but do not exist. */
  readonly unused: string[] = [];
  /** Names whose invalid value has already been reported. */
  private readonly refused = new Set<string>();
  private readonly resolved: ResolvedModule;
  /** Operators given line by line, `F(1) = 2`. */
  private readonly tables = new Map<Target, Row[]>();
  private readonly byName = new Set<Target>();
  /** Entries that name no module, each with its name's meaning in the root module. */
  readonly lines: Replacing[] = [];

  constructor(resolved: ResolvedModule) {
    this.resolved = resolved;
  }

  assign({ name, args, value, module }: Assignment): void {
    const plain = this.value(value);
    const meant = this.resolved.scope.find(name.name);
    // TLC also ignores a value for a variable.
    if (module === undefined && (meant === undefined || meant.kind === 'variable')) {
      this.unused.push(name.name);
      return;
    }
    const targets = this.targets(name, module);
    if (plain === undefined) this.refused.add(name.name);
    if (plain === undefined || targets.length === 0) return;
    if (args.length === 0) this.recordEntry(name, module, '=', show(plain));
    for (const target of targets) {
      const arity = arityOf(target);
      // TLC takes a plain value for an operator too: it has that value for all arguments.
      if (args.length === 0 && arity > 0)
        this.put(
          target,
          nativeOperator(name, arity, () => plain),
        );
      else if (args.length !== arity) this.wrongArity(name, arity, args.length);
      else if (arity > 0) this.addRow(target, args, plain, name);
      else if (target.kind === 'constant') target.value = plain;
      else target.override = withLeading(target, constantOf(name, plain));
    }
  }

  override({ name, target, module }: Override): void {
    const replacement = this.named(target.name);
    if (target.name === 'TRUE' || target.name === 'FALSE') {
      const { span } = target;
      const value = { kind: 'boolean', value: target.name === 'TRUE', span } as const;
      this.assign({ name, args: [], value, ...(module === undefined ? {} : { module }) });
      return;
    }
    if (replacement === undefined) {
      this.diagnostics.push(unknownName(this.resolved, target, 'definition'));
      return;
    }
    this.recordEntry(name, module, '<-', target.name);
    for (const replaced of this.targets(name, module)) {
      if (replaced === replacement) continue;
      const arity = arityOf(replaced);
      if (arity !== arityOf(replacement)) this.wrongArity(name, arity, arityOf(replacement));
      else if (replaced.kind === 'definition')
        replaced.override = withLeading(replaced, replacement);
      else if (replacement.kind === 'definition') replaceConstant(replaced, replacement);
      else replaced.value = replacement.value;
    }
  }

  refuseMissing(file: string): void {
    const span = { file, line: 1, column: 1, endLine: 1, endColumn: 1 };
    for (const { name, value, definition } of this.resolved.constants) {
      if (value !== undefined || definition !== undefined || this.refused.has(name)) continue;
      const message = `the constant ${name} has no value`;
      const [meant] = nearest(name, this.unused);
      const hint =
        meant === undefined
          ? `add \`CONSTANT ${name} = …\``
          : `a value is given to ${meant}, which is not in the specification: did you mean ${name}?`;
      this.diagnostics.push({ code: 'CFG201', message, span, hint });
    }
  }

  /**
   * Resolves a name to a constant, or to a definition and all copies that TLC identifies with it
   * (semantics/override-keys.ts). An override by name takes precedence over one for the module that
   * contains the definition.
   */
  private targets(name: Identifier, module: Identifier | undefined): readonly Target[] {
    const { definitions } = this.resolved;
    if (module !== undefined) return this.targetsIn(name, module);
    const found = this.named(name.name);
    if (found === undefined) this.unknown(name, 'constant or definition');
    if (found === undefined || found.kind === 'constant') return found === undefined ? [] : [found];
    const { nameKey } = keysOf(found);
    const same = definitions.filter((other) => keysOf(other).nameKey === nameKey);
    for (const each of same) this.byName.add(each);
    return same;
  }

  /** Resolves a name in a module, including what it has through EXTENDS or INSTANCE. */
  private targetsIn(name: Identifier, module: Identifier): readonly Target[] {
    const { definitions, constants } = this.resolved;
    if (!this.resolved.isFile(module.name)) {
      this.unknown(module, 'module');
      return [];
    }
    const isInFile = ({ file }: Span): boolean =>
      file.replace(/^.*[/\\]|\.tla$/g, '') === module.name;
    const keys = new Set(
      this.resolved
        .contents(module.name)
        .filter((definition) => definition.name === name.name)
        .map((definition) => keysOf(definition).textKey),
    );
    const found = [
      ...definitions.filter((other) => keys.has(keysOf(other).textKey)),
      ...constants.filter((constant) => constant.name === name.name && isInFile(constant.span)),
    ];
    if (found.length === 0) this.unknown(name, `constant or definition of module ${module.name}`);
    return found.filter((target) => !this.byName.has(target));
  }

  private unknown(name: Identifier, what: string): void {
    this.diagnostics.push(unknownName(this.resolved, name, what));
  }

  private named(name: string): Target | undefined {
    const entity = this.resolved.scope.find(name);
    if (entity?.kind === 'constant') return entity;
    return entity?.kind === 'definitionEntity' ? entity.definition : undefined;
  }

  private recordEntry(
    name: Identifier,
    module: Identifier | undefined,
    operator: Replacing['operator'],
    value: string,
  ): void {
    const definition = this.named(name.name);
    if (module === undefined && definition?.kind === 'definition')
      this.lines.push({ definition, operator, value });
  }

  private wrongArity({ name, span }: Identifier, expected: number, given: number): void {
    const message = `${name} takes ${expected} argument${expected === 1 ? '' : 's'}, but here it has ${given}`;
    this.diagnostics.push({ code: 'CFG206', message, span });
  }

  private addRow(
    target: Target,
    args: readonly ConfigValue[],
    value: Value,
    name: Identifier,
  ): void {
    const values = args.map((arg) => this.value(arg));
    if (!values.every((arg) => arg !== undefined)) return;
    const rows = this.tables.get(target) ?? [];
    rows.push({ args: values, value });
    if (rows.length > 1) return;
    this.tables.set(target, rows);
    this.put(target, tableOperator(name, rows, args.length));
  }

  private put(target: Target, operator: Definition): void {
    if (target.kind === 'constant') target.definition = operator;
    else target.override = operator;
  }

  private value(value: ConfigValue): Value | undefined {
    switch (value.kind) {
      case 'number': {
        const number = Number(value.digits);
        if (Number.isSafeInteger(number)) return number;
        const message = `the number ${value.digits} is too large: integers are exact up to 2^53 - 1`;
        this.diagnostics.push({ code: 'CFG207', message, span: value.span });
        return undefined;
      }
      case 'boolean':
        return value.value;
      case 'string':
        return str(value.value);
      case 'modelValue':
        return modelValue(value.name);
      case 'computed':
        return value.compute();
      case 'set': {
        const items = value.items.map((item) => this.value(item));
        return items.every((item) => item !== undefined) ? this.set(value, items) : undefined;
      }
    }
  }

  /** TLC rejects a set of incomparable values, such as numbers and strings. */
  private set({ items, span }: ConfigSet, values: readonly Value[]): Value | undefined {
    const made = attempt(() => makeSet(values));
    if (typeof made !== 'string') return made.value;
    const [first] = values;
    const offending = values.findIndex(
      (value) => typeof attempt(() => makeSet([first as Value, value])) === 'string',
    );
    this.diagnostics.push({
      code: 'CFG208',
      message: `this set cannot be constructed: ${made.replace(/\s+/g, ' ')}`,
      span: items[offending]?.span ?? span,
      hint: 'a set holds numbers, or strings, or sets, optionally mixed with model values',
      exitCode: 255,
    });
    return undefined;
  }
}

function attempt(make: () => Value): { readonly value: Value } | string {
  try {
    return { value: make() };
  } catch (error) {
    return evaluationFailure(error).message;
  }
}

/** This takes precedence over a value from another entry. */
function replaceConstant(replaced: Constant, replacement: Definition): void {
  replaced.value = undefined;
  replaced.definition = replacement;
}

/** The arity as the configuration sees it, without the parameters of enclosing instances. */
function arityOf(target: Target): number {
  return target.kind === 'constant' ? target.arity : target.parameters.length - target.leading;
}

function constantOf({ name, span }: Identifier, value: Value): Constant {
  return { kind: 'constant', name, arity: 0, span, value, definition: undefined };
}

/** An operator that looks up its value among the configuration's entries for it. */
function tableOperator(name: Identifier, rows: readonly Row[], arity: number): Definition {
  return nativeOperator(name, arity, (...args) => {
    const row = rows.find((candidate) =>
      candidate.args.every((arg, i) => equal(arg, args[i] as Value)),
    );
    if (row !== undefined) return row.value;
    throw new EvaluationError(
      `the configuration gives no value for ${name.name}(${args.map(show).join(', ')})`,
    );
  });
}

export function nativeOperator(
  { name, span }: Identifier,
  arity: number,
  apply: (...args: Value[]) => Value,
): Definition {
  return {
    kind: 'definition',
    id: nextDefinitionId(),
    name,
    module: '',
    qualifiedName: name,
    parameters: Array.from({ length: arity }, (_, i) => makeLocal(`p${i + 1}`, 0, span)),
    leading: 0,
    span,
    recursive: false,
    native: { arity, apply },
    body: () => {
      throw new Error(`${name} is a table and has no body`);
    },
    override: undefined,
    level: 0,
  };
}
