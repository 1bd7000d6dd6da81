/**
 * The code generator's context: where statements go, what names are bound to, and whether variables
 * are read in the current or the next state. Generated JavaScript contains no name or string from
 * the specification: identifiers are numbered, and values come from the table `K`.
 */
import type {
  Argument,
  Definition,
  Expr,
  Level,
  Local,
  OperatorArgument,
  Owner,
  Variable,
} from '../semantics/ir.ts';
import type { Value } from '../values/value.ts';
import type { Probe, Profile } from './profile.ts';

/** `current` reads the registers s0, s1, …; `next` reads p0, p1, … */
export type Reading = 'current' | 'next';

/** What a local stands for. */
export type Meaning =
  /** A JavaScript expression without side effects that yields its value in either state. */
  | { readonly kind: 'js'; readonly js: string }
  /** A JavaScript variable that holds the value, or a function that computes it on first use. */
  | { readonly kind: 'lazy'; readonly js: string }
  /**
   * A call-by-name binding, used for action parameters and LET values. In the current state it is
   * read through `current`; under a prime the expression is compiled again.
   */
  | {
      readonly kind: 'named';
      readonly expr: Expr;
      readonly context: Context;
      readonly current: Meaning | undefined;
      /** The level, taking the bindings of its names into account (level-here.ts). */
      readonly level: Level;
      /**
       * The name of a function that gives the value in any states, for the caller's reading and
       * owner (any-state.ts).
       */
      readonly variant?: (caller: Context) => string;
    }
  /** A parameter that holds a closure for each reading (by-name.ts). */
  | {
      readonly kind: 'byName';
      readonly js: string;
      readonly level: Level;
      readonly owner: Owner | undefined;
    }
  /** An operator that JavaScript can call. */
  | { readonly kind: 'function'; readonly js: string }
  /** A LET operator or operator parameter: called through `js`, or compiled again under a prime. */
  | {
      readonly kind: 'operator';
      readonly js: string;
      readonly parameters: readonly Local[];
      readonly body: Expr;
      readonly context: Context;
      readonly level: Level;
      /** A recursive operator cannot be inlined. */
      readonly recursive: boolean;
      /**
       * The name of a function like `js` that is right in any states, for the caller's reading and
       * owner.
       */
      readonly variant: (caller: Context, byName: ByName) => string;
    }
  | {
      readonly kind: 'operatorArgument';
      readonly argument: OperatorArgument;
      readonly context: Context;
    };

/** For each argument of a call: its level if it is passed by name. Empty if none is. */
export type ByName = readonly (Level | undefined)[];

/** Bindings, innermost first. */
export interface Bindings {
  readonly local: Local;
  readonly meaning: Meaning;
  readonly outer: Bindings | undefined;
}

export interface Context {
  readonly builder: Builder;
  readonly reading: Reading;
  readonly bindings: Bindings | undefined;
  /** Statements before the expression that is being compiled. */
  readonly out: string[];
  /**
   * While successors are generated: which variables have a value in the next state. Undefined in
   * predicates.
   */
  readonly assigned: readonly Assignment[] | undefined;
  /** Compiling Init: variables themselves are assigned, not their primes. */
  readonly initial: boolean;
  /** The number of enclosing ENABLEDs and tested compositions. Each has a next state of its own. */
  readonly enabledDepth?: number | undefined;
  /** Inside an inlined call: how many more calls may be inlined in it. */
  readonly inlining?: { left: number } | undefined;
  /**
   * How often the next state has become the current one, as for a primed ENABLED or the second
   * action of a composition.
   */
  readonly shifts?: number | undefined;
  /**
   * Inside a recursive function that is evaluated as an action: the target of its recursive calls.
   */
  readonly ownRule?: OwnRule;
  /** Inside an instance's ENABLED: that instance, whose primed variables are separate variables. */
  readonly owner?: Owner | undefined;
  /** Inside a recursive action: the state of the recursive actions that it reaches. */
  readonly recursions?: Recursions | undefined;
  /** With a profile: the enclosing part of the action, if its parts are counted. */
  readonly probe?: Probe | undefined;
}

/** A recursive function whose body is an action. */
export interface OwnRule {
  readonly self: Local;
  readonly parameter: Local;
  readonly body: Expr;
  readonly domain: string;
  readonly defining: Context;
}

export type Assignment = 'no' | 'yes' | 'unchanged';

/** The named action that a path belongs to, with the arguments it was called with. */
export interface Label {
  readonly definition: Definition;
  readonly args: readonly string[];
  /** Whether the label outlasts the conjunct that has set it. */
  readonly isKept?: boolean;
}

/**
 * The state of a path: the assigned variables, and the action's label while only disjunctions have
 * been passed.
 */
export interface Path {
  readonly assigned: readonly Assignment[];
  readonly label: Label | undefined;
  /** True until the first conjunction: a definition called here names the step. */
  readonly open: boolean;
  /**
   * Whether a copy may count as an assignment where paths join. It may not in a memoized step,
   * whose key omits copied variables.
   */
  readonly mergesCopies?: boolean | undefined;
  /** Compiles a part that ends the path as a function of its own; false if it cannot be one. */
  readonly leaf?: ((expr: Expr, context: Context, path: Path) => boolean) | undefined;
}

/** The code to emit at the end of a path. */
export interface Continuation {
  readonly emit: (context: Context, path: Path) => void;
  /** Short enough to be written at the end of every branch. */
  readonly small: boolean;
}

/**
 * The recursive actions reachable from one call. All code compiled for that call shares this
 * object.
 */
export interface Recursions {
  /** The context of that call. */
  readonly start: Context;
  /**
   * For each action and initial assignment pattern: the function's name, and its final patterns by
   * number.
   */
  readonly ends: Map<
    string,
    { readonly name: string; readonly patterns: (readonly Assignment[])[] }
  >;
  readonly functions: Map<string, string[]>;
  isStable: boolean;
}

/** The parts of the code generator that call each other; one object for each program. */
export interface Builder {
  readonly variables: readonly Variable[];
  /** False with coverage, which counts every evaluation. */
  readonly memoizes: boolean;
  readonly profile: Profile | undefined;
  /** A JavaScript expression for the value; statements it needs go to `context.out`. */
  expr(expr: Expr, context: Context): string;
  /** Like `expr`, but checked to be a boolean. `what` names the operand in the error message. */
  bool(expr: Expr, context: Context, what: string): string;
  /** JavaScript that tests whether an action is enabled. */
  enabled(expr: Expr, owner: Owner | undefined, context: Context): string;
  /**
   * Inside an instance's ENABLED: the register of the instance variable that the expression stands
   * for.
   */
  ownVariable(expr: Expr, context: Context): number | undefined;
  /** The name of the function that computes a definition. */
  definition(
    definition: Definition,
    context: Pick<Context, 'reading' | 'owner'>,
    byName?: ByName,
  ): string;
  /** A constant of the program. */
  constant(value: unknown): string;
  value(value: Value): string;
  fresh(prefix: string): string;
  /** A function whose value is computed once. */
  hoist(expr: Expr): string;
  /**
   * The coverage counters for a guard's evaluations and successes, or `undefined` without coverage.
   */
  counters(guard: Expr): { readonly asked: string; readonly held: string } | undefined;
  argument(argument: Argument, context: Context): string;
  /**
   * Statements that take every path through an action, and go on with `then` at the end of each.
   */
  action(expr: Expr, context: Context, path: Path, then: Continuation): void;
}

export function bind(context: Context, local: Local, meaning: Meaning): Context {
  return { ...context, bindings: { local, meaning, outer: context.bindings } };
}

export function bindJs(context: Context, local: Local, js: string): Context {
  return bind(context, local, { kind: 'js', js });
}

export function meaningOf(context: Context, local: Local): Meaning {
  const meaning = findMeaning(context, local);
  if (meaning !== undefined) return meaning;
  throw new Error(`unbound local ${local.name} in generated code`);
}

/**
 * Undefined for a name that is not bound here, such as a parameter of an operator that is being
 * defined.
 */
export function findMeaning(context: Context, local: Local): Meaning | undefined {
  for (let entry = context.bindings; entry !== undefined; entry = entry.outer) {
    if (entry.local === local) return entry.meaning;
  }
  return undefined;
}

/** A block of its own: statements compiled into it do not run unless the block does. */
export function block(context: Context): Context {
  return { ...context, out: [] };
}

/**
 * A block that may run after the action has assigned more variables, and so must not clear their
 * registers.
 */
export function deferred(context: Context): Context {
  const isInAction = context.reading === 'current' || context.initial;
  return { ...context, out: [], assigned: isInAction ? undefined : context.assigned };
}

/** The same context, with variables read in the next state. */
export function primed(context: Context): Context {
  return context.reading === 'next' ? context : { ...context, reading: 'next' };
}

/**
 * A definition or an argument has the names of the place where it is written, and the states of the
 * place where it is used.
 */
export function usedIn(user: Context, defining: Context): Context {
  const { out, reading, assigned, initial, owner, enabledDepth, shifts, inlining } = user;
  return { ...defining, out, reading, assigned, initial, owner, enabledDepth, shifts, inlining };
}

/**
 * A context for code that may run in any states, and so uses no cached value that depends on a
 * variable.
 */
export function inAnyState(context: Context): Context {
  return { ...context, assigned: undefined, shifts: (context.shifts ?? 0) + 1 };
}

/** Whether a name has the same value here as where it is bound. */
export function isReadAlike(
  { context: defining, level }: { readonly context: Context; readonly level: Level },
  { reading, owner, enabledDepth, shifts }: Context,
): boolean {
  if (level >= 1 && shifts !== defining.shifts) return false;
  if (level >= 2 && enabledDepth !== defining.enabledDepth) return false;
  if (defining.owner !== owner && (reading === 'next' || level >= 2)) return false;
  return reading === defining.reading || (level === 0 && owner === undefined);
}

/** An expression that throws when it is computed. */
export function fail(message: string, context: Context): string {
  return `raise(${context.builder.constant(message)})`;
}

/**
 * Clears unassigned next-state registers, so that called definitions do not read values left by an
 * earlier path.
 */
export function forget(context: Context, known: readonly Assignment[]): void {
  for (const [i, assigned] of known.entries())
    if (assigned === 'no') context.out.push(`p${i} = undefined; pn++;`);
}
