/**
 * Restricts the next-state relation to one action, as TLA+ text. explore/action-restriction.ts does
 * the same on the resolved form. A trace line that omits arguments means a step of Next by this
 * action, with arguments from the sets that Next quantifies over. TLC has no such notion, so the
 * branches are written out, with one definition for each one that Next passes through.
 */
import type { Argument, Definition, Expr } from '../../tla/semantics/ir.ts';
import { resolveOverride } from '../../tla/semantics/override.ts';
import type { Span } from '../../tla/syntax/ast.ts';
import { TraceError } from './header.ts';

/**
 * Definitions, and the formula that uses them; the known arguments are the parameters `traceArg1`,
 * ... of both.
 */
export interface OnlyText {
  readonly definitions: readonly string[];
  readonly formula: string;
}

export interface OnlyOptions {
  readonly next: Expr;
  readonly action: Definition;
  /** For each parameter of the action, whether its value is given. */
  readonly isKnown: readonly boolean[];
  /** The prefix for the names of the definitions. */
  readonly prefix: string;
  /** The text of a file, by its path. */
  readonly texts: ReadonlyMap<string, string>;
}

/**
 * Returns undefined if Next never takes the action. Throws TraceError for a form of Next that
 * cannot be rewritten.
 */
export function onlyText(options: OnlyOptions): OnlyText | undefined {
  const writer = new Writer(options);
  const formula = writer.restrict(options.next);
  return formula === undefined ? undefined : { definitions: writer.definitions, formula };
}

class Writer {
  readonly definitions: string[] = [];
  readonly #options: OnlyOptions;
  readonly #names = new Map<Definition, string | undefined>();
  readonly #given: readonly string[];

  constructor(options: OnlyOptions) {
    this.#options = options;
    this.#given = options.isKnown.flatMap((known, i) => (known ? [`traceArg${i + 1}`] : []));
  }

  /**
   * Restricts an expression to the action. Returns undefined if the action does not occur in it.
   */
  restrict(expr: Expr): string | undefined {
    switch (expr.kind) {
      case 'call':
        return this.#call(expr);
      case 'or':
        return this.#or(expr.items);
      case 'and':
        return this.#and(expr.items);
      case 'builtin':
        if (expr.name === '\\/') return this.#or(expr.args);
        return expr.name === '/\\' ? this.#and(expr.args) : undefined;
      case 'quantifier':
        return expr.quantifier === '\\E' ? this.#exists(expr) : undefined;
      case 'if':
        return this.#if(expr);
      case 'boxAction':
      case 'angleAction':
        return this.restrict(expr.action);
      case 'let':
      case 'case':
        // LET and CASE are not supported: their local names would have to be written out too.
        if (this.#occursIn(expr)) this.#refuse(expr.span);
        return undefined;
      default:
        return undefined;
    }
  }

  #or(items: readonly Expr[]): string | undefined {
    const restrict = items.map((item) => this.restrict(item)).filter((item) => item !== undefined);
    return restrict.length === 0 ? undefined : restrict.map((item) => `(${item})`).join(' \\/ ');
  }

  #and(items: readonly Expr[]): string | undefined {
    const restrict = items.map((item) => this.restrict(item));
    if (restrict.every((item) => item === undefined)) return undefined;
    return restrict
      .map((item, i) => `(${item ?? this.#source((items[i] as Expr).span)})`)
      .join(' /\\ ');
  }

  #exists(expr: Extract<Expr, { kind: 'quantifier' }>): string | undefined {
    const body = this.restrict(expr.body);
    if (body === undefined) return undefined;
    const bindings = expr.bindings.map(({ names, tuple, set }) => {
      const bound = names.map(({ name }) => name).join(', ');
      return `${tuple ? `<<${bound}>>` : bound} \\in (${this.#source(set.span)})`;
    });
    return `\\E ${bindings.join(', ')} : (${body})`;
  }

  #if(expr: Extract<Expr, { kind: 'if' }>): string | undefined {
    const then = this.restrict(expr.then);
    const otherwise = this.restrict(expr.else);
    if (then === undefined && otherwise === undefined) return undefined;
    const condition = this.#source(expr.condition.span);
    return `IF (${condition}) THEN (${then ?? 'FALSE'}) ELSE (${otherwise ?? 'FALSE'})`;
  }

  #call({ definition: called, args, span }: Extract<Expr, { kind: 'call' }>): string | undefined {
    const definition = resolveOverride(called);
    if ('value' in definition) return undefined;
    const texts = args.map((argument) => this.#argument(argument, span));
    if (definition === this.#options.action) {
      const conditions = this.#options.isKnown.flatMap((known, i) =>
        known ? [`${texts[i]} = traceArg${i + 1}`] : [],
      );
      return [...conditions, applied(definition.name, texts)].join(' /\\ ');
    }
    const name = this.#inside(definition, span);
    return name === undefined ? undefined : applied(name, [...texts, ...this.#given]);
  }

  #argument(argument: Argument, span: Span): string {
    if (!('span' in argument)) return this.#refuse(span);
    return `(${this.#source(argument.span)})`;
  }

  /** Emits the restricted copy of a definition, and returns its name. */
  #inside(definition: Definition, span: Span): string | undefined {
    if (definition.native !== undefined || definition.recursive) return undefined;
    if (this.#names.has(definition)) return this.#names.get(definition);
    const body = this.restrict(definition.body());
    if (body === undefined) {
      this.#names.set(definition, undefined);
      return undefined;
    }
    // The source text of an instantiated module has a different meaning here.
    if (definition.qualifiedName.includes('!') || definition.leading > 0) this.#refuse(span);
    const name = `${this.#options.prefix}_${definition.name}`;
    this.#names.set(definition, name);
    const parameters = [...definition.parameters.map((local) => local.name), ...this.#given];
    this.definitions.push(`${applied(name, parameters)} ==\n  ${body}`);
    return name;
  }

  #occursIn(expr: Extract<Expr, { kind: 'let' | 'case' }>): boolean {
    if (expr.kind === 'let') return this.restrict(expr.body) !== undefined;
    const values = expr.arms.map(({ value }) => value);
    if (expr.other !== undefined) values.push(expr.other);
    return values.some((value) => this.restrict(value) !== undefined);
  }

  /** The source text with its original columns, on which the parsing of /\ and \/ lists depends. */
  #source({ file, line, column, endLine, endColumn }: Span): string {
    const lines = (this.#options.texts.get(file) ?? '').split(/\r?\n/).slice(line - 1, endLine);
    const last = lines.length - 1;
    lines[last] = (lines[last] ?? '').slice(0, endColumn);
    if (last === 0) return (lines[0] ?? '').slice(column - 1);
    lines[0] = ' '.repeat(column - 1) + (lines[0] ?? '').slice(column - 1);
    return `\n${lines.join('\n')}`;
  }

  #refuse({ file, line, column }: Span): never {
    throw new TraceError(
      `a step of ${this.#options.action.name} without all its arguments cannot be written for TLC: ` +
        `see ${file}:${line}:${column}; log the arguments`,
    );
  }
}

function applied(name: string, args: readonly string[]): string {
  return args.length === 0 ? name : `${name}(${args.join(', ')})`;
}
