/**
 * A program: JavaScript made from some entries of a specification (predicates, generators, values)
 * and everything they use. It has two sets of registers, s0 … for the current state and p0 … for
 * the next one; z0 … are the codes of the state that was loaded. Its source is made of the engine's
 * own identifiers and numbers only; every name and string of the specification stays in the table
 * `K`.
 */

import { DiagnosticError } from '../diagnostic.ts';
import type { Argument, Definition, Expr, Owner, Variable } from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import type { Value } from '../values/value.ts';
import { compileAction } from './action.ts';
import { registerAccessors } from './any-state.ts';
import { Assembly } from './assembly.ts';
import { operatorFunction } from './by-name.ts';
import { compileArgument } from './calls.ts';
import {
  type Assignment,
  type Bindings,
  type Builder,
  type ByName,
  bind,
  type Context,
  type Continuation,
  type Path,
  type Reading,
} from './context.ts';
import { countGenerated } from './counting.ts';
import { Definitions } from './definitions.ts';
import { Emission } from './emission.ts';
import { enabledIn, ownVariable } from './enabled.ts';
import type { Entry, Surrounding } from './entry.ts';
import { compileBool, compileExpr, compileOpen } from './expression.ts';
import { leafOf } from './leaf.ts';
import { compileLet } from './let.ts';
import { bindArguments } from './parameters.ts';
import { compilePredicate } from './predicate.ts';
import type { Profile } from './profile.ts';
import { callsTlcGet } from './purity.ts';
import { runtime } from './runtime.ts';
import { functionOf, sharesCode } from './shared-code.ts';

export interface Program {
  /**
   * Codes of the current and of the next state. Generators fill `next` before they call the sink.
   */
  readonly current: Int32Array;
  readonly next: Int32Array;
  /** Reads `current` (at this offset of a larger table) into the registers. */
  load(table: Int32Array, offset: number): void;
  /** Reads a next state into the registers. */
  loadNext(table: Int32Array, offset: number): void;
  readonly entries: ((...args: Value[]) => unknown)[];
  readonly labels: readonly Definition[];
  /**
   * The arguments of the last label. They are recorded only if the program was compiled with
   * `withArguments`.
   */
  labelArguments(): readonly Value[];
  /** Called for every state that a generator makes; label -1 is a step without a name. */
  sink: (label: number) => void;
  readonly source: string;
  /** With `coverage`: each action guard, and how often it was evaluated and was true. */
  guardCounts(): readonly GuardCount[];
  /** The numbers behind `guardCounts`, for a checkpoint. */
  readonly counters: number[];
}

export interface GuardCount {
  readonly guard: Expr;
  readonly asked: number;
  readonly held: number;
}

/** Each of these slows the program down. */
export interface CompileOptions {
  readonly withArguments?: boolean;
  readonly coverage?: boolean;
  readonly profile?: Profile | undefined;
}

export function compileProgram(
  entries: readonly Entry[],
  variables: readonly Variable[],
  options: CompileOptions = {},
): Program {
  return new ProgramBuilder(new Assembly(variables, options), options.profile).build(entries);
}

/**
 * Runs `compile`, and reports code that outgrows the limits of JavaScript as an error in this
 * expression.
 */
function withinLimits({ span }: Expr, compile: () => void): void {
  try {
    compile();
  } catch (error) {
    if (!(error instanceof RangeError && /call stack|string length/i.test(error.message)))
      throw error;
    const message =
      'this formula is too large to compile: its definitions are nested too deeply to be expanded at each use';
    throw new DiagnosticError([{ code: 'TLA106', message, span }]);
  }
}

// Runtime functions are passed as parameters, because V8 checks each use of a `const` for
// initialisation.
const runtimeNames = Object.keys(runtime).join(', ');
const runtimeValues = Object.values(runtime);

class ProgramBuilder implements Builder {
  readonly assembly: Assembly;
  readonly emission: Emission;
  readonly profile: Profile | undefined;
  private readonly definitions: Definitions;
  private readonly compiled = new Map<string, string>();
  private readonly hoisted = new Map<Expr, string>();
  private readonly pending: (() => void)[] = [];
  private readonly guards: Expr[] = [];
  private readonly counts: number[] = [];

  constructor(assembly: Assembly, profile: Profile | undefined) {
    this.profile = profile;
    this.assembly = assembly;
    this.emission = new Emission(assembly);
    this.definitions = new Definitions(assembly);
  }

  get variables(): readonly Variable[] {
    return this.assembly.variables;
  }

  get memoizes(): boolean {
    return !this.assembly.coverage;
  }

  counters(guard: Expr): { asked: string; held: string } | undefined {
    if (!this.assembly.coverage) return undefined;
    // A formula is compiled several times when paths split. The copies share their counters.
    const known = this.guards.findIndex(({ span }) => sameSpan(span, guard.span));
    const index = known >= 0 ? known : this.guards.push(guard) - 1;
    if (known < 0) this.counts.push(0, 0);
    const counts = this.constant(this.counts);
    return { asked: `${counts}[${2 * index}]`, held: `${counts}[${2 * index + 1}]` };
  }

  fresh(prefix: string): string {
    return this.assembly.fresh(prefix);
  }

  constant(value: unknown): string {
    return this.assembly.constant(value);
  }

  value(value: Value): string {
    if (typeof value === 'boolean') return String(value);
    // The variants of a specification differ mostly in their numbers, which therefore stay out of
    // shared code.
    if (typeof value === 'number' && sharesCode()) return this.assembly.ownConstant(value);
    if (typeof value === 'number')
      return value < 0 || Object.is(value, -0) ? `(${value})` : String(value);
    return this.constant(value);
  }

  expr(expr: Expr, context: Context): string {
    return compileExpr(expr, context);
  }

  bool(expr: Expr, context: Context, what: string): string {
    return compileBool(expr, context, what);
  }

  argument(argument: Argument, context: Context): string {
    return compileArgument(argument, context);
  }

  action(expr: Expr, context: Context, path: Path, then: Continuation): void {
    compileAction(expr, context, path, then);
  }

  /**
   * One function per definition and reading; its parameters may be thunks where the body may not
   * need them.
   */
  definition(
    definition: Definition,
    { reading, owner }: Pick<Context, 'reading' | 'owner'>,
    byName: ByName = [],
  ): string {
    const level = byName.length > 0 ? 2 : definitionLevel(definition);
    // Only primed variables can belong to an instance.
    const own = reading === 'next' || level >= 2 ? owner : undefined;
    const isConstant = level === 0 && own === undefined && !callsTlcGet(definition.body());
    const effective: Reading = isConstant ? 'current' : reading;
    const key = `${definition.id}${effective}${byName}${own === undefined ? '' : this.constant(own)}`;
    const known = this.compiled.get(key);
    if (known !== undefined) return known;
    const name = this.fresh('d');
    this.compiled.set(key, name);
    const start = { ...this.context(effective), owner: own };
    const compile = (): void => {
      if (byName.length === 0)
        return this.definitions.compile(definition, name, start, (context) =>
          compileOpen(definition.body(), context),
        );
      const js = operatorFunction({ ...definition, body: definition.body() }, byName, start);
      this.assembly.functions.push(`const ${name} = ${js};`);
    };
    this.pending.push(() => withinLimits(definition.body(), compile));
    return name;
  }

  hoist(expr: Expr): string {
    const known = this.hoisted.get(expr);
    if (known !== undefined) return `${known}()`;
    const name = this.fresh('h');
    this.hoisted.set(expr, name);
    this.pending.push(() => {
      const context = this.context('current');
      const js = compileOpen(expr, context);
      this.definitions.pushOnce(name, context.out, js);
    });
    return `${name}()`;
  }

  private context(reading: Reading): Context {
    return {
      builder: this,
      reading,
      bindings: undefined,
      out: [],
      assigned: undefined,
      initial: false,
    };
  }

  enabled(expr: Expr, owner: Owner | undefined, context: Context): string {
    return enabledIn(expr, owner, context, this.assembly);
  }

  ownVariable(expr: Expr, context: Context): number | undefined {
    return ownVariable(expr, context, this.assembly);
  }

  private leaf = (expr: Expr, context: Context, path: Path): boolean =>
    leafOf(expr, context, path, this);

  private compileEntry(entry: Entry, name: string): void {
    let bindings: Bindings | undefined;
    for (const local of entry.parameters)
      bindings = {
        local,
        meaning: { kind: local.arity > 0 ? 'function' : 'js', js: `v${local.id}` },
        outer: bindings,
      };
    const context: Context = { ...this.context('current'), bindings };
    const parameters = entry.parameters.map((local) => `v${local.id}`);
    if (entry.kind === 'action') {
      const path: Path = {
        assigned: this.assembly.variables.map((): Assignment => 'no'),
        label: entry.name === undefined ? undefined : { definition: entry.name, args: parameters },
        open: entry.name === undefined || entry.parameters.length === 0,
        mergesCopies: true,
        leaf: this.isPlain(entry) && !entry.partial && !this.profile ? this.leaf : undefined,
      };
      const then: Continuation = {
        small: true,
        emit: (inner, end) => {
          countGenerated(inner);
          if (entry.partial !== true) this.emission.emit(inner, end, entry.initial);
        },
      };
      let home: Context = {
        ...context,
        initial: entry.initial,
        reading: entry.initial ? 'next' : 'current',
        probe: this.profile?.newProbe(entry.expr),
      };
      for (const surrounding of entry.around ?? []) home = this.enter(surrounding, home);
      compileAction(entry.expr, home, path, then);
      this.assembly.functions.push(
        `function ${name}(${parameters.join(', ')}) {`,
        ...context.out,
        '}',
      );
      return;
    }
    if (entry.kind === 'predicate' && this.isPlain(entry)) {
      compilePredicate(entry.expr, name, this.context(entry.reading), this.assembly);
      return;
    }
    let read: Context = { ...context, reading: entry.reading };
    for (const surrounding of entry.around ?? []) read = this.enter(surrounding, read);
    const js =
      entry.kind === 'predicate'
        ? compileBool(entry.expr, read, 'the formula')
        : compileExpr(entry.expr, read);
    this.assembly.functions.push(
      `function ${name}(${parameters.join(', ')}) {`,
      'if (stale) settle();',
      ...read.out,
      `return ${js};`,
      '}',
    );
  }

  /**
   * Whether only the result is needed: no label arguments, no coverage counts, no subexpression
   * value.
   */
  private isPlain(entry: Entry): boolean {
    const isWhole = entry.parameters.length === 0 && entry.around === undefined;
    return isWhole && !this.assembly.withArguments && !this.assembly.coverage;
  }

  private enter(surrounding: Surrounding, context: Context): Context {
    switch (surrounding.kind) {
      case 'value':
        return bind(context, surrounding.local, { kind: 'js', js: this.value(surrounding.value) });
      case 'arguments':
        return bindArguments(surrounding.parameters, surrounding.args, context);
      case 'let':
        return compileLet(
          { definitions: surrounding.definitions, body: undefined },
          context,
          (inner) => inner,
        );
    }
  }

  build(entries: readonly Entry[]): Program {
    const names = entries.map(() => this.fresh('entry'));
    for (const [i, entry] of entries.entries())
      withinLimits(entry.expr, () => this.compileEntry(entry, names[i] as string));
    for (let next = this.pending.shift(); next !== undefined; next = this.pending.shift()) next();
    const source = this.source(names);
    const count = this.assembly.variables.length;
    const current = new Int32Array(count);
    const next = new Int32Array(count);
    const box = { sink: (_label: number): void => {} };
    // The body contains nothing of the specification: see `constant` and `value`.
    const make = functionOf(`K, S, T, Q, incomplete, missing, unassigned, ${runtimeNames}`, source);
    const { incomplete, missing, unassigned } = this.emission;
    const { table } = this.assembly;
    const made = make(table, current, next, box, incomplete, missing, unassigned, ...runtimeValues);
    return {
      current,
      next,
      ...made,
      labels: this.emission.labels,
      counters: this.counts,
      guardCounts: () =>
        this.guards.map((guard, i) => ({
          guard,
          asked: this.counts[2 * i] ?? 0,
          held: this.counts[2 * i + 1] ?? 0,
        })),
      get sink() {
        return box.sink;
      },
      set sink(sink) {
        box.sink = sink;
      },
      source,
    };
  }

  private source(names: readonly string[]): string {
    const all = Array.from({ length: this.assembly.width }, (_, i) => i);
    const registers = all.flatMap((i) => [`s${i}`, `p${i}`, `z${i}`]);
    return [
      "'use strict';",
      ...this.assembly.table.map((_, i) => `const k${i} = K[${i}];`),
      registers.length === 0 ? '' : `var ${registers.join(', ')};`,
      'var sn = 0, pn = 0;',
      ...registerAccessors(all),
      '// The registers of the next state are not those of the codes in T: it was taken from a memo.',
      'var stale = false;',
      'function settle() { loadNext(T, 0); }',
      `function copyState() { ${this.assembly.variables.map((_, i) => `T[${i}] = S[${i}];`).join(' ')} }`,
      '// Each step of a memoized row: the label, the number of assigned variables, and the index and code of each.',
      'function replay(row) {',
      'for (let at = 0; at < row.length;) {',
      'const label = row[at], end = at + 2 + 2 * row[at + 1];',
      'copyState();',
      'for (at += 2; at < end; at += 2) T[row[at]] = row[at + 1];',
      'stale = true;',
      'Q.sink(label);',
      '}',
      '}',
      'const FOUND = { found: true };',
      'const NOTHING = [];',
      'let A = [];',
      ...this.assembly.functions,
      'function load(table, offset) {',
      'sn++;',
      ...this.assembly.variables.map(
        (_, i) => `s${i} = valueOfCode(z${i} = S[${i}] = table[offset + ${i}]);`,
      ),
      '}',
      'function loadNext(table, offset) {',
      'pn++;',
      'stale = false;',
      ...this.assembly.variables.map(
        (_, i) => `p${i} = valueOfCode(T[${i}] = table[offset + ${i}]);`,
      ),
      '}',
      `return { load, loadNext, labelArguments: () => A, entries: [${names.join(', ')}] };`,
    ].join('\n');
  }
}

function sameSpan(a: Expr['span'], b: Expr['span']): boolean {
  return (
    a.file === b.file &&
    a.generated === b.generated &&
    a.line === b.line &&
    a.column === b.column &&
    a.endLine === b.endLine &&
    a.endColumn === b.endColumn
  );
}
