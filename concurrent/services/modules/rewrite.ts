/**
 * Rewrites a module as the body of a function, because Node evaluates an ES module only once and
 * never frees it. Each line keeps its number. Imports are the getters of a `with` scope, so they
 * stay live. The module becomes a generator that declares its exports and then pauses, so that its
 * functions exist before a cyclic import calls them.
 */
import type { AnyNode, ExportDefaultDeclaration, Identifier, Literal, Program } from 'acorn';
import { nodeRequire } from '../../control/real-process.ts';
import { childrenOf, declaredBy } from './syntax.ts';

/** The variable through which the rewritten code reaches its loader. */
export const hooksName = '__lockstep';
const defaultName = `${hooksName}Default`;

/** An `import` or `export ... from` statement. */
export interface Dependency {
  readonly specifier: string;
  readonly hasAttributes?: boolean;
  readonly kind: 'import' | 'export' | 'export all';
  /** Each name in this module, and that in the other one. The namespace has none. */
  readonly names: readonly (readonly [own: string, other: string | undefined])[];
}

export interface Rewritten {
  readonly code: string;
  /** Only an ES module has them. */
  readonly dependencies?: readonly Dependency[];
}

const nameOf = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

function dependencyOf(node: AnyNode): Dependency | undefined {
  if (!('source' in node) || node.source?.type !== 'Literal') return undefined;
  const specifier = nameOf(node.source);
  if (node.type === 'ExportAllDeclaration')
    return node.exported
      ? { specifier, kind: 'export', names: [[nameOf(node.exported), undefined]] }
      : { specifier, kind: 'export all', names: [] };
  const names = ('specifiers' in node ? node.specifiers : []).map(
    (one): Dependency['names'][number] => {
      if (one.type === 'ExportSpecifier') return [nameOf(one.exported), nameOf(one.local)];
      if (one.type === 'ImportSpecifier') return [one.local.name, nameOf(one.imported)];
      return [one.local.name, one.type === 'ImportDefaultSpecifier' ? 'default' : undefined];
    },
  );
  return {
    specifier,
    kind: node.type === 'ImportDeclaration' ? 'import' : 'export',
    names,
    hasAttributes: Object(node).attributes?.length > 0,
  };
}

const gap = String.raw`(?:\s|/\*[^]*?\*/|//.*)*`;
const exportDefault = new RegExp(`^export${gap}default`);
const functionHead = new RegExp(`^(?:async${gap})?function${gap}\\*?`);

class Rewriter {
  readonly #text: string;
  readonly #program: Program;
  readonly #edits: (readonly [start: number, end: number, text: string])[] = [];
  readonly #exported = new Map<string, string>();
  readonly #imported = new Set<string>();
  readonly #statementStarts = new Set<number>();
  #awaits = false;

  constructor(text: string, sourceType: 'module' | 'commonjs') {
    this.#text = text;
    this.#program = nodeRequire('acorn').parse(text, { ecmaVersion: 'latest', sourceType });
  }

  script(): string {
    this.#visit(this.#program, true);
    let code = '';
    let at = 0;
    for (const [start, end, text] of this.#edits.sort((a, b) => a[0] - b[0] || a[1] - b[1])) {
      code += this.#text.slice(at, start) + text + this.#text.slice(start, end).replace(/.+/g, '');
      at = end;
    }
    return code + this.#text.slice(at);
  }

  module(): Rewritten {
    const dependencies = this.#program.body.flatMap((node) => this.#declare(node) ?? []);
    for (const { kind, names } of dependencies)
      for (const [name] of kind === 'import' ? names : []) this.#imported.add(name);
    const body = this.script();
    const getters = [...this.#exported].map(
      ([name, local]) => `[${JSON.stringify(name)}, () => ${local}]`,
    );
    const head = `with (${hooksName}.imports) return ${this.#awaits ? 'async ' : ''}function* () { 'use strict';`;
    return { code: `${head} ${hooksName}.export([${getters}]); yield; ${body}\n}`, dependencies };
  }

  #declare(node: AnyNode): Dependency | undefined {
    const dependency = dependencyOf(node);
    if (dependency !== undefined) this.#edits.push([node.start, node.end, ';']);
    else if (node.type === 'ExportDefaultDeclaration') this.#declareDefault(node);
    else if (node.type === 'ExportNamedDeclaration') {
      this.#edits.push([node.start, node.declaration?.start ?? node.end, ';']);
      for (const name of declaredBy(node.declaration)) this.#exported.set(name, name);
      for (const { exported, local } of node.specifiers)
        this.#exported.set(nameOf(exported), nameOf(local));
    }
    return dependency;
  }

  #declareDefault({ start, end, declaration }: ExportDefaultDeclaration): void {
    const [name] = declaration.type.endsWith('Declaration') ? declaredBy(declaration) : [];
    const after = (pattern: RegExp, from: number): number =>
      from + pattern.exec(this.#text.slice(from))![0].length;
    this.#exported.set('default', name ?? defaultName);
    if (name !== undefined) this.#edits.push([start, declaration.start, ';']);
    else if (declaration.type === 'FunctionDeclaration') {
      const at = after(functionHead, declaration.start);
      this.#edits.push([start, declaration.start, ';'], [at, at, ` ${defaultName}`]);
    } else
      this.#edits.push(
        [start, after(exportDefault, start), `;const ${defaultName} = `],
        [end, end, ';'],
      );
  }

  #visit(node: AnyNode, isTopLevel: boolean): void {
    const { type, start } = node;
    if (type === 'ExpressionStatement') this.#statementStarts.add(start);
    else if (type === 'ImportExpression' || (type === 'MetaProperty' && node.meta.name !== 'new'))
      this.#edits.push([start, start, `${hooksName}.`]);
    else if (type === 'TaggedTemplateExpression') this.#unbind(node.tag);
    else if (type === 'CallExpression' || type === 'NewExpression') {
      this.#unbind(node.callee);
      this.#divertHiddenImport(node.callee, node.arguments.at(-1));
    }
    const { await: isForAwait, kind } = Object(node);
    this.#awaits ||=
      isTopLevel && (type === 'AwaitExpression' || isForAwait === true || kind === 'await using');
    for (const child of childrenOf(node))
      this.#visit(child, isTopLevel && !type.includes('Function'));
  }

  /**
   * A function of a `with` scope would get that scope as `this`. A statement must not begin with a
   * parenthesis.
   */
  #unbind(callee: AnyNode): void {
    if (callee.type !== 'Identifier' || !this.#imported.has(callee.name)) return;
    const { start, end, name } = callee;
    this.#edits.push([start, end, `${this.#statementStarts.has(start) ? '0, ' : ''}(0, ${name})`]);
  }

  /** Packages hide `import()` from compilers in `Function` or `eval`. */
  #divertHiddenImport(callee: AnyNode, code: AnyNode | undefined): void {
    if (callee.type !== 'Identifier' || !/^(Function|eval)$/.test(callee.name)) return;
    if (!code?.type.endsWith('Literal')) return;
    const found = [...this.#text.slice(code.start, code.end).matchAll(/(?<![\w$.])import\(/g)];
    const places = found.map(({ index }) => code.start + index);
    if (places.length > 0 && callee.name === 'Function') places.push(callee.start);
    for (const at of places) this.#edits.push([at, at, `${hooksName}.`]);
  }
}

export function rewriteModule(text: string): Rewritten {
  return new Rewriter(text, 'module').module();
}

export function rewriteCommonJs(text: string): Rewritten {
  const mayImport = /^(?![ \t]*\/?\*).*\bimport\s*\(|\*\/.*\bimport\s*\(/m.test(text);
  return { code: mayImport ? new Rewriter(text, 'commonjs').script() : text };
}
