/**
 * Parses a PlusCal algorithm in the P-syntax (`begin` and `end`) or the C-syntax (braces). Throws
 * PlusCalError.
 */
import {
  type Assignment,
  type Binding,
  type Block,
  type Command,
  defaultValue,
  type Expression,
  type Label,
  nestingMax,
  PlusCalError,
  type Program,
  type Routine,
  type Statement,
  statementsIn,
} from './ast.ts';
import type { Cursor } from './cursor.ts';
import { continuesCall } from './labels.ts';

const sections = ['begin', '{', 'define', 'macro', 'procedure', 'process', 'fair'];
const blockEnds = ['}', 'end', 'else', 'elsif', 'or'];

export class Parser {
  private readonly input: Cursor;
  private hasBraces = false;
  private depth = 0;

  /** `input` starts after the two dashes. */
  constructor(input: Cursor) {
    this.input = input;
  }

  program(): Program {
    const { input } = this;
    let isFair = input.accept('fair');
    input.expect('algorithm');
    const at = input.take();
    this.hasBraces = input.accept('{');
    const variables = this.declarations();
    const definitions = input.accept('define') ? this.definitions() : [];
    const routines: Routine[] = [];
    while (input.sees('macro', 'procedure')) routines.push(this.callable());
    // Version 1.5 of the language put `fair` before the body.
    if (['{', 'begin'].includes(input.peek(1).text) && input.accept('fair')) isFair = true;
    if (input.sees('fair', 'process')) {
      while (input.sees('fair', 'process')) routines.push(this.process());
      this.close('algorithm');
    } else {
      routines.push({
        kind: 'main',
        at,
        name: '',
        parameters: [],
        variables: [],
        body: this.body('algorithm'),
      });
      if (this.hasBraces) input.expect('}');
    }
    const bodies = routines.map(({ body }) => body);
    const blocks = [...bodies, ...statementsIn(bodies.flat()).flatMap((each) => each.blocks)];
    const jumps = blocks.flatMap((block) =>
      block.flatMap((each, i) =>
        each.kind === 'goto' && !continuesCall(block[i - 1], each) ? each.target.text : [],
      ),
    );
    return { at, isFair, variables, definitions, routines, jumps };
  }

  private definitions(): Expression {
    if (this.hasBraces) this.input.expect('{');
    const words = this.input.balanced(false);
    this.close('define');
    return words;
  }

  private declarations(): Binding[] {
    const { input } = this;
    const all: Binding[] = [];
    if (!input.accept('variable', 'variables')) return all;
    do {
      all.push(this.declaration());
      if (!input.accept(';', ',') && !input.sees(...sections)) input.fail('";"');
    } while (!input.sees(...sections));
    return all;
  }

  private declaration(): Binding {
    if (['=', '\\in', '∈'].includes(this.input.peek(1).text)) return this.binding();
    const name = this.input.name();
    return { name, isMember: false, value: [{ ...name, text: defaultValue }] };
  }

  private binding(): Binding {
    const { input } = this;
    const name = input.name();
    const isMember = input.accept('\\in', '∈');
    if (!isMember && !input.accept('=')) input.fail('"=" or "\\in"');
    return { name, isMember, value: input.expression() };
  }

  private callable(): Routine {
    const at = this.input.take();
    const kind = at.text === 'macro' ? 'macro' : 'procedure';
    const name = this.input.name().text;
    const parameters = this.list(() => this.declaration());
    const variables = kind === 'macro' ? [] : this.declarations();
    const chosen = [...parameters, ...variables].find(({ isMember }) => isMember);
    if (chosen !== undefined)
      throw new PlusCalError(`a variable of a ${kind} cannot be declared with \\in`, chosen.name);
    return { kind, at, name, parameters, variables, body: this.body(kind) };
  }

  private process(): Routine {
    const { input } = this;
    const fairness = input.accept('fair') ? (input.accept('+') ? 'SF' : 'WF') : undefined;
    const at = input.peek();
    input.expect('process');
    const id = this.header(() => this.binding());
    const variables = this.declarations();
    const body = this.body('process');
    return {
      kind: 'process',
      at,
      name: id.name.text,
      id,
      fairness,
      parameters: [],
      variables,
      body,
    };
  }

  private list<Item>(item: () => Item): Item[] {
    const items: Item[] = [];
    this.input.expect('(');
    while (!this.input.accept(')')) {
      if (items.length > 0) this.input.expect(',');
      items.push(item());
    }
    return items;
  }

  /** A part that has parentheses in the C-syntax, and is followed by `keyword` in the P-syntax. */
  private header<Part>(part: () => Part, ...keyword: string[]): Part {
    if (this.hasBraces) this.input.expect('(');
    const result = part();
    this.input.expect(...(this.hasBraces ? [')'] : keyword));
    return result;
  }

  private close(keyword: string): void {
    this.input.expect(...(this.hasBraces ? ['}'] : ['end', keyword]));
    this.input.accept(';');
  }

  private body(keyword: string): Block {
    this.input.expect(this.hasBraces ? '{' : 'begin');
    const block = this.sequence();
    this.close(keyword);
    return block;
  }

  private sequence(): Block {
    const blocks = [this.labelled()];
    while (!this.input.sees(...blockEnds)) blocks.push(this.labelled());
    return blocks.flat();
  }

  private branch(): Block {
    return this.hasBraces ? this.labelled() : this.sequence();
  }

  /** One statement, or those between a pair of braces. */
  private labelled(): Block {
    const label = this.label();
    const block = this.nested(() =>
      this.hasBraces && this.input.sees('{') ? this.body('') : [this.statement()],
    );
    const first = block[0] as Statement;
    if (label && first.label) throw new PlusCalError('this statement has two labels', first.at);
    first.label ??= label;
    return block;
  }

  private nested(parse: () => Block): Block {
    if (++this.depth > nestingMax)
      throw new PlusCalError('the statements are nested too deeply', this.input.peek());
    const block = parse();
    this.depth--;
    return block;
  }

  private label(): Label | undefined {
    const { input } = this;
    if (input.peek(1).text !== ':') return undefined;
    if (input.sees('Done', 'Error'))
      throw new PlusCalError(`the label ${input.peek().text} is reserved`, input.peek());
    const name = input.name('a label').text;
    input.expect(':');
    return { name, fairness: (['+', '-'] as const).find((sign) => input.accept(sign)) };
  }

  private statement(): Statement {
    const { input } = this;
    const at = input.peek();
    if (input.sees('if', 'while', 'either', 'with')) {
      const statement = this.compound();
      if (!this.hasBraces) this.close(at.text);
      return statement;
    }
    const command = this.simple();
    if (!input.sees(...blockEnds)) input.expect(';');
    return { ...command, at, blocks: [] };
  }

  private compound(): Statement {
    const { input } = this;
    const at = input.take();
    if (at.text === 'either') {
      const blocks = [this.branch()];
      input.expect('or');
      do blocks.push(this.branch());
      while (input.accept('or'));
      return { kind: 'either', at, blocks };
    }
    if (at.text === 'with') {
      const start = input.peek();
      const bindings = this.header(() => this.bindings(), 'do');
      // The position appears in the comment on a renamed label, as the official translator reports
      // it.
      const place = this.hasBraces ? start : at;
      const wrap = (body: Block, binding: Binding): Block => [
        { kind: 'with', at: place, binding, blocks: [body] },
      ];
      return bindings.reduceRight(wrap, this.branch())[0] as Statement;
    }
    const value = this.header(() => input.expression(), at.text === 'while' ? 'do' : 'then');
    const body = this.branch();
    if (at.text === 'while') return { kind: 'while', at, value, blocks: [body] };
    let otherwise: Block = [];
    if (input.accept('else')) otherwise = this.branch();
    else if (!this.hasBraces && input.sees('elsif'))
      otherwise = this.nested(() => [this.compound()]);
    return { kind: 'if', at, value, blocks: [body, otherwise] };
  }

  private bindings(): Binding[] {
    const all = [this.binding()];
    while (this.input.accept(';', ',') && !this.input.sees(')', 'do')) all.push(this.binding());
    if (all.length > nestingMax) this.input.fail(`at most ${nestingMax} variables`);
    return all;
  }

  private simple(): Command {
    const { input } = this;
    for (const kind of ['skip', 'return'] as const) if (input.accept(kind)) return { kind };
    for (const kind of ['await', 'when', 'print', 'assert'] as const)
      if (input.accept(kind))
        return { kind: kind === 'when' ? 'await' : kind, value: input.expression() };
    if (input.accept('goto')) {
      const quoted = /^"(\w+)"$/.exec(input.peek().text)?.[1];
      const target =
        quoted === undefined ? input.name('a label') : { ...input.take(), text: quoted };
      return { kind: 'goto', target };
    }
    if (input.sees('call') || input.peek(1).text === '(') {
      const kind = input.accept('call') ? 'call' : 'macro';
      return { kind, name: input.name(), args: this.list(() => input.expression()) };
    }
    const assignments = [this.assignment()];
    while (input.accept('||')) assignments.push(this.assignment());
    return { kind: 'assign', assignments };
  }

  private assignment(): Assignment {
    const { input } = this;
    const variable = input.name('a statement');
    const paths = input.sees('[', '.') ? [input.expression()] : [];
    input.expect(':=');
    return { variable, paths, value: input.expression() };
  }
}
