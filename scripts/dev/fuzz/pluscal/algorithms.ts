/**
 * Generates PlusCal algorithms in both syntaxes. They are only translated, so their expressions
 * have no types.
 */
import { Choices, type Tape } from '../choices.ts';

export function algorithmOf(tape: Tape): string {
  return new Generator(new Choices(tape)).module();
}

/** `_` stands for an operand. */
const forms = [
  '_ + _',
  '_ = _',
  '(_ < _)',
  '_ \\cup {_}',
  '{_} \\ {_}',
  '<<_, _>> \\o _',
  '[x |-> _, v |-> _]',
  '[a : _]',
  'r.x',
  'f[_].v',
  '~_',
  '_ .. _',
  '(_) /\\ _',
  '_ \\div 2',
  '_ :> _',
  '(\\A i, j \\in _ : _)',
  'IF _ THEN _ ELSE _',
  'Op(_, _)',
  '{i \\in _ : _}',
  '_ (* x; *) % 2',
];

/** Joins texts so that the lines of each stay aligned. */
function beside(...parts: string[]): string {
  return parts.reduce(
    (left, right) =>
      left + right.replaceAll('\n', `\n${' '.repeat(left.length - left.lastIndexOf('\n') - 1)}`),
  );
}

interface Place {
  readonly kind: 'macro' | 'procedure' | 'process';
  readonly variables: readonly string[];
  readonly labels: string[];
  readonly isInWith?: boolean;
}

class Generator {
  private readonly choices: Choices;
  private readonly hasBraces: boolean;
  private readonly addsLabels: boolean;
  private readonly globals = ['x', 'y', 'counter', 'Zed'];
  private readonly macros: number[] = [];
  private readonly procedures: number[];
  private isInDeclaration = false;

  constructor(choices: Choices) {
    this.choices = choices;
    this.hasBraces = choices.rarely(2);
    this.addsLabels = !choices.rarely(4);
    this.procedures = choices.rarely(2) ? choices.many(1, 3, () => choices.below(3)) : [];
  }

  module(): string {
    const { choices, hasBraces } = this;
    const options = [
      this.addsLabels ? 'label' : '',
      choices.oneOf(['', '', '', 'wf', '-sf', 'wfNext', 'nof']),
      choices.oneOf(['', '', '', 'termination', 'labelRoot L', 'noDoneDisjunct']),
    ];
    const processes = choices.below(4);
    const definition = beside('Def(i, j) == ', this.expression(this.globals));
    return [
      '---- MODULE Algorithm ----',
      `(* PlusCal options (${options.filter((each) => each !== '').join(', ')}) *)`,
      `(* --${choices.rarely(4) ? 'fair ' : ''}algorithm A ${hasBraces ? '{' : ''}`,
      this.declarations(this.globals, true),
      choices.rarely(4) ? this.enclosed('define', definition, 'define') : '',
      ...choices.many(0, 2, (i) => this.macro(i)),
      ...this.procedures.map((arity, i) => this.procedure(arity, i)),
      ...Array.from({ length: processes }, (_, i) => this.process(i)),
      processes === 0 ? this.body('process', [], 'algorithm').slice(0, -1) : '',
      hasBraces ? '} *)' : `${processes === 0 ? '' : 'end algorithm'} *)`,
      '====\n',
    ].join('\n');
  }

  private expression(names: readonly string[], depth = 2): string {
    const { choices } = this;
    if (depth === 0 || !choices.rarely(3))
      return choices.oneOf(['1', ...names, 'self', '"x = \\"y"', 'pc[1]']);
    const item = (): string => this.expression(names, depth - 1);
    if (choices.rarely(6)) {
      const bullet = choices.oneOf(['/\\ ', '\\/ ']);
      return beside('(', choices.many(2, 3, () => beside(bullet, item())).join('\n'), ')');
    }
    const form = choices.oneOf(forms);
    const text = beside(...form.split(/(_)/).map((part) => (part === '_' ? item() : part)));
    // pcal.trans omits necessary parentheses after the first line, and in the declarations of a
    // single process.
    const isAtRisk = / (=|\/\\) /.test(form) && (this.isInDeclaration || text.includes('\n'));
    return depth < 2 || isAtRisk ? beside('(', text, ')') : text;
  }

  private declarations(names: readonly string[], mayChoose: boolean): string {
    const { choices } = this;
    this.isInDeclaration = true;
    const all = names.map((name, i) => {
      const sign = mayChoose && choices.rarely(3) ? ' \\in ' : ' = ';
      const text = choices.rarely(6)
        ? name
        : beside(name, sign, this.expression(names.slice(0, i)));
      return text + (i < names.length - 1 && choices.rarely(2) ? ',' : ';');
    });
    this.isInDeclaration = false;
    return all.length === 0 ? '' : beside('variables ', all.join('\n'));
  }

  private macro(index: number): string {
    const parameters = ['a', 'b'].slice(0, this.choices.below(3));
    const body = this.body('macro', parameters);
    this.macros.push(parameters.length);
    return `macro M${index}(${parameters.join(', ')})\n${body}`;
  }

  private locals(owner: string, ...names: string[]): string[] {
    return names.map((name) => (this.choices.rarely(3) ? name : name + owner));
  }

  private procedure(arity: number, index: number): string {
    const parameters = this.locals(`q${index}`, 'p', 'u').slice(0, arity);
    const variables = this.locals(`q${index}`, 'v', 'k').slice(0, this.choices.below(3));
    const head = parameters.map((name) => (this.choices.rarely(4) ? `${name} = x` : name));
    return `procedure Q${index}(${head.join(', ')})\n${this.declarations(variables, false)}\n${this.body('procedure', [...parameters, ...variables])}`;
  }

  private process(index: number): string {
    const { choices } = this;
    const id = `P${index} ${choices.oneOf(['= 0', '\\in S', '= "one"', '= N + 1', '\\in 1..N', '\\in Servers \\cup Clients'])}`;
    const variables = this.locals(`p${index}`, 'v', 'u').slice(0, choices.below(3));
    const head = `${choices.oneOf(['', 'fair ', 'fair+ '])}process ${this.hasBraces ? `(${id})` : id}`;
    return `${head}\n${this.declarations(variables, true)}\n${this.body('process', variables)}`;
  }

  private body(kind: Place['kind'], locals: readonly string[], keyword: string = kind): string {
    const place = { kind, variables: [...this.globals, ...locals], labels: [] };
    const isLoop = kind === 'process' && this.choices.rarely(4);
    const text = isLoop
      ? this.label(place) + this.enclosed(this.head('while', 'TRUE'), this.block(place, 1), 'while')
      : this.block(place, kind === 'macro' ? 1 : 3);
    return this.enclosed(this.hasBraces ? '' : 'begin', text, keyword);
  }

  private head(keyword: string, text: string): string {
    return this.hasBraces
      ? beside(`${keyword} (`, text, ')')
      : beside(`${keyword} `, text, keyword.endsWith('if') ? ' then' : ' do');
  }

  /** Without `keyword`, another branch follows. */
  private enclosed(head: string, text: string, keyword?: string): string {
    const inner = beside('  ', text);
    if (this.hasBraces) return `${head} {\n${inner}\n}${keyword ? ';' : ' '}`;
    return `${head}\n${inner}\n${keyword ? `end ${keyword};` : ''}`;
  }

  private label({ kind, labels, isInWith }: Place): string {
    const { choices } = this;
    if (kind === 'macro' || isInWith || (this.addsLabels ? !choices.rarely(4) : choices.rarely(8)))
      return '';
    const clash = choices.oneOf(['start', 'start', 'v', 'P0', 'Q0']);
    labels.push(choices.rarely(5) && !labels.includes(clash) ? clash : choices.fresh('l'));
    return `${labels.at(-1)}:${choices.oneOf(['', '', '', '+', '-'])}\n`;
  }

  private block(place: Place, depth: number): string {
    const length = place.isInWith ? 2 : 3;
    return this.choices
      .many(
        1,
        length,
        () =>
          this.label(place) +
          (depth > 0 && this.choices.rarely(3)
            ? this.compound(place, depth - 1)
            : `${this.simple(place)};`),
      )
      .join('\n');
  }

  private compound(place: Place, depth: number): string {
    const { choices } = this;
    const value = (): string => this.expression(place.variables);
    const kind = choices.oneOf([
      'if',
      'either',
      'with',
      place.kind === 'macro' || place.isInWith ? 'if' : 'while',
    ]);
    const binding = (): string =>
      beside(choices.fresh('w'), choices.oneOf([' = ', ' \\in ']), value());
    // In unreachable code, a label that pcal.trans fails to add is no error, and only shifts the
    // later numbers.
    const mayBeTrue = kind !== 'while' || !this.addsLabels;
    const heads =
      kind === 'either'
        ? [kind, ...choices.many(1, 2, () => 'or')]
        : [
            this.head(
              kind,
              kind === 'with'
                ? choices.many(1, 2, binding).join(',\n')
                : mayBeTrue && choices.rarely(6)
                  ? 'TRUE'
                  : value(),
            ),
          ];
    if (kind === 'if' && choices.rarely(4))
      heads.push(`\n${this.head(this.hasBraces ? 'else if' : 'elsif', value())}`);
    if (kind === 'if' && choices.rarely(2)) heads.push('else');
    const inner = kind === 'with' ? { ...place, isInWith: true } : place;
    return heads
      .map((head, i) =>
        this.enclosed(head, this.block(inner, depth), i === heads.length - 1 ? kind : undefined),
      )
      .join('');
  }

  private simple({ kind, variables, labels }: Place): string {
    const { choices, macros, procedures } = this;
    const value = (): string => this.expression(variables);
    const path = (): string => (choices.rarely(2) ? beside('[', value(), ']') : '.x');
    const variable = (): string => choices.oneOf(variables.filter((name) => name !== 'b'));
    const target = (): string => beside(variable(), choices.rarely(3) ? path() : '');
    const applied = (name: string, arities: readonly number[], first: () => string): string => {
      const index = choices.below(arities.length);
      return beside(
        `${name}${index}(`,
        [first, value]
          .slice(0, arities[index])
          .map((make) => make())
          .join(',\n'),
        ')',
      );
    };
    // pcal.trans does not rename the target of a goto after a call.
    const targets = labels.filter((label) => procedures.length === 0 || label.startsWith('l'));
    const jump = (): string =>
      kind === 'procedure' && !choices.rarely(3)
        ? 'return'
        : `goto ${choices.oneOf(['Done', ...targets])}`;
    const form = choices.below(kind === 'macro' ? 8 : 10);
    if (form === 0) return 'skip';
    if (form < 3) return beside(choices.oneOf(['await ', 'when ', 'print ', 'assert ']), value());
    if (form === 3)
      return choices.many(2, 3, () => beside(variable(), path(), ' := ', value())).join(' ||\n');
    if (form === 4 && macros.length > 0) return applied('M', macros, target);
    if (form === 7) return jump();
    if (form > 7 && procedures.length > 0)
      return applied('call Q', procedures, value) + (choices.rarely(3) ? `; ${jump()}` : '');
    return beside(target(), ' := ', value());
  }
}
