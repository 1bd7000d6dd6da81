/**
 * Compiles definitions to functions, cached per state, memoized by the variables that they read, or
 * cached permanently.
 */
import type { Definition } from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { lazyParameters } from './analysis.ts';
import type { Assembly } from './assembly.ts';
import { bind, type Context, type Reading } from './context.ts';
import { combinesSets, isHeavy } from './cost.ts';
import { type MemoCode, memoIn } from './memo.ts';
import { type MemoizedDefinition, memoizedDefinition, perState } from './memoized-functions.ts';
import { callsTlcGet, isPure } from './purity.ts';
import { readsOf } from './reads.ts';

export class Definitions {
  private readonly memos = new Map<Definition, MemoCode>();
  private readonly assembly: Assembly;

  constructor(assembly: Assembly) {
    this.assembly = assembly;
  }

  /** `start` is a context without bindings. */
  compile(
    definition: Definition,
    name: string,
    start: Context,
    compileBody: (context: Context) => string,
  ): void {
    const { reading } = start;
    const lazy = lazyParameters(definition);
    let context = start;
    for (const [i, parameter] of definition.parameters.entries()) {
      const js = `v${parameter.id}`;
      if (parameter.arity > 0) context = bind(context, parameter, { kind: 'function', js });
      else context = bind(context, parameter, { kind: lazy[i] === true ? 'lazy' : 'js', js });
    }
    const parameters = definition.parameters.map((parameter) => `v${parameter.id}`);
    const body = definition.body();
    const js = compileBody(context);
    const level = definitionLevel(definition);
    // The values that an instance's ENABLED assigns to its own variables are not part of the memo
    // keys.
    const isOwned = start.owner !== undefined;
    const isMemoized =
      !isOwned &&
      level <= 1 &&
      !this.assembly.coverage &&
      isPure(body) &&
      (isHeavy(body) || (level === 0 && combinesSets(body)));
    const plain = { name, parameters, out: context.out, js };
    if (parameters.length === 0 && level === 1 && isPure(body)) {
      const memoized = isMemoized ? this.memoized(definition, reading, plain) : undefined;
      this.assembly.functions.push(...perState(plain, reading, memoized));
      return;
    }
    if (parameters.length > 0 && isMemoized) {
      const isValue = definition.parameters.every(({ arity }) => arity === 0);
      const memoized = isValue ? this.memoized(definition, reading, plain) : undefined;
      if (memoized !== undefined) {
        this.assembly.functions.push(...memoizedDefinition(memoized));
        return;
      }
    }
    if (parameters.length > 0 || level > 0 || isOwned || callsTlcGet(body)) {
      // peek.ts reads this variable of any constant. It stays undefined for one that is not cached.
      if (parameters.length === 0) this.assembly.functions.push(`var ${name}_kept;`);
      this.assembly.functions.push(
        `function ${name}(${parameters.join(', ')}) {`,
        ...context.out,
        `return ${js};`,
        '}',
      );
      return;
    }
    this.pushOnce(name, context.out, js);
  }

  /** The memo for a definition. Reads in the current and in the next state share it. */
  private memoized(
    definition: Definition,
    reading: Reading,
    plain: Omit<MemoizedDefinition, 'memo' | 'variables' | 'reading'>,
  ): MemoizedDefinition | undefined {
    const reads = readsOf([definition.body()], reading);
    if (reads[reading === 'current' ? 'next' : 'current'].size > 0) return undefined;
    // A constant may mention a variable in an unused LET, and is also evaluated before any state
    // exists.
    const variables = definitionLevel(definition) === 0 ? [] : [...reads[reading]];
    const width = variables.length + plain.parameters.length;
    if (width === 0) return undefined;
    let memo = this.memos.get(definition);
    if (memo === undefined) {
      memo = memoIn(this.assembly, width, definition.recursive);
      this.memos.set(definition, memo);
    }
    return { ...plain, memo, variables, reading };
  }

  /**
   * Emits a constant that is evaluated on first use and cached, as in TLC. An unused constant may
   * be undefined.
   */
  pushOnce(name: string, out: readonly string[], js: string): void {
    this.assembly.functions.push(
      `var ${name}_kept;`,
      `function ${name}() { return ${name}_kept !== undefined ? ${name}_kept : (${name}_kept = ${name}_once()); }`,
      `function ${name}_once() {`,
      ...out,
      `return keep(${js});`,
      '}',
    );
  }
}
