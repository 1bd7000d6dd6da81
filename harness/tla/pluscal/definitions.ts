/**
 * Writes the declarations and definitions of a translation: the variables, Init, the actions, Next
 * and Spec.
 */
import { type Action, ActionWriter, isEndless } from './actions.ts';
import {
  type Binding,
  defaultValue,
  type Fairness,
  type Program,
  type Routine,
  statementsIn,
} from './ast.ts';
import { calleesOf, reachedFrom } from './call-graph.ts';
import {
  bullets,
  conjunction,
  disjunction,
  from,
  type Layout,
  list,
  rows,
  textOf,
} from './layout.ts';
import { type Declared, Names } from './names.ts';
import type { Options } from './options.ts';
import { operand, protect, Scope } from './scope.ts';

type Process = Routine & { readonly id: Binding };

/**
 * The columns from which the official translator measures whether a list in Next or Spec fits on a
 * line.
 */
const nextMargin = 36;
const specMargin = 11;

export class DefinitionWriter {
  readonly usesDefault: boolean;
  readonly hasTermination: boolean;
  private readonly program: Program;
  private readonly options: Options;
  private readonly names: Names;
  private readonly global: Scope;
  private readonly processes: readonly Process[];
  /** An algorithm that only repeats one step in each process needs no program counter. */
  private readonly hasPc: boolean;

  constructor(program: Program, options: Options) {
    const { routines, variables, jumps } = program;
    this.program = program;
    this.options = options;
    this.processes = routines.filter((each): each is Process => each.id !== undefined);
    const all = routines.flatMap(({ body }) => statementsIn(body));
    const endless = routines.filter(
      ({ kind, body }) => kind !== 'procedure' && isEndless(body[0], ['TRUE']) && body.length === 1,
    );
    this.hasPc =
      jumps.length > 0 ||
      all.some(({ label }) => label?.fairness) ||
      all.filter(({ label }) => label).length > endless.length;
    this.hasTermination = endless.length === 0 || jumps.includes('Done');
    this.names = new Names(program, this.hasPc);
    this.global = new Scope(this.names);
    const declared = [
      ...variables,
      ...routines.flatMap((each) => [...each.parameters, ...each.variables]),
    ];
    this.usesDefault = declared.some(
      ({ name, value: [first] }) => first?.line === name.line && first.column === name.column,
    );
  }

  all(): Layout {
    const { program, processes, names, hasTermination } = this;
    const ids = processes.map(({ id }, i) => {
      const value = this.global.expression(id.value);
      return [i > 0 ? ' \\cup ' : '', id.isMember ? ['(', value, ')'] : ['{', value, '}']];
    });
    const done = processes.length > 0 ? '\\A self \\in ProcSet: pc[self] = "Done"' : 'pc = "Done"';
    const stutters = hasTermination && this.options.hasDoneDisjunct;
    const terminating = rows([
      '(* Allow infinite stuttering to prevent deadlock on termination. *)',
      [
        'Terminating == ',
        processes.length > 0 ? bullets([done, 'UNCHANGED vars']) : `${done} /\\ UNCHANGED vars`,
      ],
    ]);
    const actions = program.routines.map((each) =>
      new ActionWriter(this.scopeOf(each), each, { ...this.options, hasPc: this.hasPc }).actions(),
    );
    const paragraphs = [
      ...this.declarations(),
      ['vars == << ', list(names.variables.map(({ name }) => name)), ' >>'],
      processes.length > 0 && ['ProcSet == ', ids],
      ['Init == ', this.init()],
      ...program.routines.flatMap((each, i) => this.routine(each, actions[i] ?? [])),
      stutters && terminating,
      (this.hasPc || processes.length > 0) && [
        'Next == ',
        this.next(actions.at(-1) ?? [], stutters),
      ],
      ['Spec == ', conjunction(['Init /\\ [][Next]_vars', ...this.fairness()])],
      hasTermination && `Termination == <>(${done})`,
    ];
    const head = [...names.renamings, ...(this.usesDefault ? [`CONSTANT ${defaultValue}`] : [])];
    return from(
      program.at,
      rows([...head, ...paragraphs.flatMap((each) => (each === false ? [] : [each, '']))]),
    );
  }

  private scopeOf(routine: Routine): Scope {
    const self = routine.id?.isMember === false ? this.global.expression(routine.id.value) : 'self';
    return new Scope(this.names, routine, this.processes.length > 0 ? self : undefined);
  }

  /** The definitions see only the global variables. */
  private declarations(): Layout[] {
    const declare = (all: readonly Declared[]): Layout[] =>
      all.length === 0
        ? []
        : [
            [
              all.length > 1 ? 'VARIABLES ' : 'VARIABLE ',
              list(
                all.map(({ name }) => name),
                all.map(({ at }) => at),
              ),
            ],
          ];
    const { variables } = this.names;
    const { definitions: words } = this.program;
    if (words.length === 0) return declare(variables);
    return [
      ...declare(variables.filter(({ owner }) => owner === undefined)),
      rows(['(* define statement *)', { words, parts: words.map(({ text }) => text) }]),
      ...declare(variables.filter(({ owner }) => owner !== undefined)),
    ];
  }

  private init(): Layout {
    const { program, processes, names } = this;
    const section = (title: string, bindings: readonly Binding[], scope: Scope): Layout[] =>
      bindings.length === 0
        ? []
        : [
            `(* ${title} *)`,
            bullets(bindings.map((each) => from(each.name, this.initial(each, scope)))),
          ];
    const forEach = (value: Layout): Layout =>
      processes.length > 0 ? ['[self \\in ProcSet |-> ', value, ']'] : value;
    const arms = processes.map((each, i) => [
      i > 0 ? '  [] self ' : 'CASE self ',
      each.id.isMember ? '\\in ' : '= ',
      this.global.expression(each.id.value),
      ` -> "${names.entry(each)}"`,
    ]);
    const start =
      arms.length > 1 ? rows(arms) : `"${names.entry(program.routines.at(-1) as Routine)}"`;
    return rows([
      ...section('Global variables', program.variables, this.global),
      ...program.routines.flatMap((each) =>
        section(
          `${each.id ? 'Process' : 'Procedure'} ${names.routine(each)}`,
          [...each.parameters, ...each.variables],
          this.scopeOf(each),
        ),
      ),
      ...(names.procedures.size > 0 ? [['/\\ stack = ', forEach('<< >>')]] : []),
      ...(this.hasPc ? [['/\\ pc = ', forEach(start)]] : []),
    ]);
  }

  private initial({ name: word, isMember, value }: Binding, scope: Scope): Layout {
    const { routine, names } = scope;
    const { name } = names.variable(word.text, routine) as Declared;
    if (scope.self !== 'self') {
      const text = new Scope(names, routine).expression(value);
      return [name, isMember ? ' \\in ' : ' = ', routine?.id ? protect(text) : operand(text)];
    }
    const ids = routine?.id === undefined ? 'ProcSet' : this.global.expression(routine.id.value);
    if (!isMember) return [name, ' = [self \\in ', ids, ' |-> ', scope.expression(value), ']'];
    const ofAny = new Scope(names, routine, ['CHOOSE self \\in ', ids, ' : TRUE']);
    return [name, ' \\in [', ids, ' -> ', ofAny.expression(value), ']'];
  }

  private routine(routine: Routine, actions: readonly Action[]): Layout[] {
    const self = this.scopeOf(routine).self === 'self' ? '(self)' : '';
    const whole = routine.kind === 'main' ? 'Next' : this.names.routine(routine);
    const defined = actions.map(({ name, at, formula }) =>
      from(at, [`${this.hasPc ? name : whole}${self} == `, formula]),
    );
    if (!this.hasPc || routine.kind === 'main') return defined;
    return [
      ...defined,
      from(routine.at, [
        `${whole}${self} == `,
        disjunction(actions.map(({ name }) => name + self)),
      ]),
    ];
  }

  /** `main`: the actions of the last routine. */
  private next(main: readonly Action[], stutters: boolean): Layout {
    const { processes, names } = this;
    const procedures = [...names.procedures.values()].map((each) => names.routine(each));
    const some = (set: Layout, actions: readonly string[]): Layout => {
      const calls = actions.map((name) => `${name}(self)`);
      const inline = calls.join(' \\/ ');
      const fits = calls.length === 1 || nextMargin + inline.length <= this.options.lineWidth;
      return ['(\\E self \\in ', set, ': ', fits ? inline : bullets(calls, '\\/'), ')'];
    };
    const plain =
      processes.length === 0
        ? [...procedures, ...main.map(({ name }) => name)]
        : processes.filter(({ id }) => !id.isMember).map((each) => names.routine(each));
    const disjuncts = [
      ...(plain.length > 0 ? [disjunction(plain)] : []),
      ...(processes.length > 0 && procedures.length > 0 ? [some('ProcSet', procedures)] : []),
      ...processes
        .filter(({ id }) => id.isMember)
        .map((each) => some(this.global.expression(each.id.value), [names.routine(each)])),
      ...(stutters ? ['Terminating'] : []),
    ];
    return rows(disjuncts.map((each, i) => [i > 0 ? '   \\/ ' : '', each]));
  }

  private fairness(): Layout[] {
    const { program, processes, options } = this;
    const { fairness = options.termination ? 'wf' : undefined } = options;
    if (fairness === 'nof')
      return program.isFair && processes.length === 0 ? ['WF_vars(Next)'] : [];
    const ofAll = fairness === 'wf' ? 'WF' : fairness === 'sf' ? 'SF' : undefined;
    const isNextFair = program.isFair || fairness === 'wfNext' || (ofAll && processes.length === 0);
    const conditions = processes.flatMap((each) => {
      const strength = each.fairness ?? ofAll;
      return strength === undefined ? [] : [from(each.at, this.fairnessOf(each, strength))];
    });
    return isNextFair ? ['WF_vars(Next)', ...conditions] : conditions;
  }

  /** The procedures that it calls itself, and then those that each of these may reach. */
  private calledBy(process: Process): ReadonlySet<Routine> {
    const { procedures } = this.names;
    const all = new Set(calleesOf(statementsIn(process.body), procedures));
    for (const first of [...all]) {
      const reached = reachedFrom([first], procedures);
      for (const each of procedures.values()) if (reached.has(each)) all.add(each);
    }
    return all;
  }

  /** The fairness of a process extends to the procedures that it may call. */
  private fairnessOf(process: Process, strength: Fairness): Layout {
    const { names } = this;
    const { isMember, value } = process.id;
    const id = this.global.expression(value);
    const isOneLine = value[0]?.line === value.at(-1)?.line;
    const self = isOneLine && !isMember ? id : 'self';
    const conditions = [process, ...this.calledBy(process)].map((routine) => {
      const marked = (sign: string): string[] =>
        statementsIn(routine.body).flatMap(({ label }) =>
          label?.fairness === sign ? (names.label(label.name, routine) ?? []) : [],
        );
      const argument = routine === process && !isMember ? '' : ['(', self, ')'];
      const unfair = marked('-').map((name) => `"${name}"`);
      const test = unfair.length > 1 ? `\\notin {${unfair.join(', ')}}` : `# ${unfair[0]}`;
      const guard = unfair.length > 0 ? ['(pc[', self, `] ${test}) /\\ `] : '';
      const strong =
        strength === 'WF' ? marked('+').map((name) => [`SF_vars(${name}`, argument, ')']) : [];
      return [
        [`${strength}_vars(`, guard, names.routine(routine), argument, ')'],
        ...(strong.length > 0 ? [inLine(strong)] : []),
      ];
    });
    const [own = [], ...called] = conditions;
    const lines = [...own, ...called.map(inLine)];
    const fits = isOneLine && specMargin + textOf(lines).length <= this.options.lineWidth;
    const formula = fits ? inLine(lines) : conjunction(lines);
    if (isMember) return ['\\A self \\in ', id, ' : ', formula];
    return isOneLine
      ? formula
      : rows([
          ['LET self == ', id],
          ['IN ', formula],
        ]);
  }
}

function inLine(conjuncts: readonly Layout[]): Layout {
  return conjuncts.map((each, i) => [i > 0 ? ' /\\ ' : '', each]);
}
