/** Translates the body of a routine into one action for each label. */
import {
  type Binding,
  type Block,
  type Label,
  PlusCalError,
  type Routine,
  type Statement,
  type Word,
} from './ast.ts';
import { isReentered } from './call-graph.ts';
import { endsStep } from './labels.ts';
import { bullets, conjunction, from, type Layout, rows, withCommas } from './layout.ts';
import { calledRoutine } from './macros.ts';
import type { Declared } from './names.ts';
import type { Options } from './options.ts';
import { type Assigned, Scope, type Update } from './scope.ts';

export interface Action {
  readonly name: string;
  readonly at: Word;
  readonly formula: Layout;
}

/** The statements from one label to the next of the same block, and the label that follows them. */
interface Segment {
  readonly statements: Block;
  /** Undefined if the step goes on after the block. */
  readonly next: string | undefined;
}

/** The first segment has no label, and is empty if the block starts with one. */
function segmentsOf(block: Block, next: string | undefined): [Segment, ...Segment[]] {
  const runs: Statement[][] = [[]];
  for (const statement of block) {
    if (statement.label !== undefined) runs.push([]);
    runs.at(-1)?.push(statement);
  }
  const segments = runs.map(
    (statements, i): Segment => ({
      statements,
      next: runs[i + 1]?.[0]?.label?.name ?? next,
    }),
  );
  return segments as [Segment, ...Segment[]];
}

/**
 * The labelled segments inside one, in the order in which the official translator defines their
 * actions.
 */
function segmentsInside({ statements, next }: Segment): Segment[] {
  const reachable = isEndless(statements[0]) ? statements.slice(0, 1) : statements;
  return reachable.flatMap(({ kind, blocks, label }) => {
    const parts = blocks.map((block) => segmentsOf(block, kind === 'while' ? label?.name : next));
    if (kind === 'either')
      return parts.flatMap(([first, ...labelled]) => [
        ...segmentsInside(first),
        ...labelled.flatMap(withInner),
      ]);
    return [
      ...parts.flatMap(([, ...labelled]) => labelled.flatMap(withInner)),
      ...parts.flatMap(([first]) => segmentsInside(first)),
    ];
  });
}

function withInner(segment: Segment): Segment[] {
  return [segment, ...segmentsInside(segment)];
}

/**
 * The official translator drops the test `(TRUE)`, but still gives such a loop a program counter.
 */
export function isEndless(statement: Statement | undefined, tests = ['TRUE', '( TRUE )']): boolean {
  return (
    statement?.kind === 'while' && tests.includes(statement.value.map(({ text }) => text).join(' '))
  );
}

export class ActionWriter {
  private readonly scope: Scope;
  private readonly routine: Routine;
  private readonly pc: Declared | undefined;
  /**
   * What a tail call restores. An outer call of a recursive procedure goes on to read its
   * parameters.
   */
  private readonly restoredByTailCall: readonly Binding[];

  constructor(
    scope: Scope,
    routine: Routine,
    { hasPc, keepsParameters }: Options & { hasPc: boolean },
  ) {
    this.scope = scope;
    this.routine = routine;
    this.pc = hasPc ? scope.names.variable('pc') : undefined;
    const hasOuterCall = !keepsParameters && isReentered(routine, scope.names.procedures);
    this.restoredByTailCall = [...routine.variables, ...(hasOuterCall ? routine.parameters : [])];
  }

  actions(): Action[] {
    const { scope, routine, pc } = this;
    const [, ...segments] = segmentsOf(
      routine.body,
      routine.kind === 'procedure' ? 'Error' : 'Done',
    );
    return segments.flatMap(withInner).map((segment) => {
      const { label, at } = segment.statements[0] as Statement;
      const name = scope.names.label((label as Label).name, routine) as string;
      const assigned: Assigned = new Set();
      const guard = pc === undefined ? [] : [[scope.read(pc), ` = "${name}"`]];
      const body = this.segment(segment, assigned);
      return {
        name,
        at,
        formula: conjunction([
          ...guard,
          ...body,
          ...scope.unchanged((each) => !assigned.has(each)),
        ]),
      };
    });
  }

  private segment({ statements, next }: Segment, assigned: Assigned): Layout[] {
    const conjuncts: Layout[][] = [];
    const [first] = statements;
    if (first?.kind === 'while') {
      const [body] = segmentsOf(first.blocks[0] as Block, first.label?.name);
      if (isEndless(first)) return this.segment(body, assigned);
      const test = this.scope.expression(first.value);
      return [
        conditional(
          test,
          this.branches([body, { statements: statements.slice(1), next }], assigned),
        ),
      ];
    }
    for (const [i, statement] of statements.entries()) {
      const isLast = endsStep(statement);
      const rest = { statements: statements.slice(i + 1, i + 2), next: isLast ? next : undefined };
      conjuncts.push(
        this.statement(statement, rest, assigned).map((each) => from(statement.at, each)),
      );
      if (isLast) return conjuncts.flat();
    }
    const jump =
      next === undefined
        ? []
        : this.jump(this.target({ ...this.routine.at, text: next }), assigned);
    return [...conjuncts.flat(), ...jump];
  }

  private statement(statement: Statement, rest: Segment, assigned: Assigned): Layout[] {
    const { scope } = this;
    const { at, calledAt } = statement;
    const value = 'value' in statement ? scope.expression(statement.value, assigned) : '';
    const inner = statement.blocks.map((block) => segmentsOf(block, rest.next)[0]);
    switch (statement.kind) {
      case 'assign': {
        const updates = statement.assignments.map((each) => ({
          variable: this.variable(each.variable),
          path: each.paths.map((path) => scope.expression(path, assigned)),
          value: scope.expression(each.value, assigned),
        }));
        return [scope.assign(updates, assigned, at)];
      }
      case 'await':
        return [value];
      case 'print':
        return [['PrintT(', value, ')']];
      case 'assert': {
        const call = calledAt === undefined ? '' : ` of macro called at ${position(calledAt)}`;
        return [
          [
            'Assert(',
            withCommas([value, `"Failure of assertion at ${position(at)}${call}."`]),
            ')',
          ],
        ];
      }
      case 'if':
        return [conditional(value, this.branches(inner, assigned))];
      case 'either':
        return [bullets(this.branches(inner, assigned), '\\/')];
      case 'with': {
        const { name, isMember } = statement.binding;
        const bound = scope.expression(statement.binding.value, assigned);
        const head = isMember
          ? [`\\E ${name.text} \\in `, bound, ':']
          : [`LET ${name.text} == `, bound, ' IN'];
        return [rows([head, ['  ', conjunction(this.segment(inner[0] as Segment, assigned))]])];
      }
      case 'goto':
        return this.jump(this.target(statement.target), assigned);
      case 'call':
        return this.call(statement, rest, assigned);
      case 'return':
        return this.leave(at, assigned);
      default:
        return ['TRUE'];
    }
  }

  /** Each branch keeps the variables that only the others assign. */
  private branches(segments: readonly Segment[], assigned: Assigned): Layout[] {
    const all = segments.map((segment) => {
      const own = new Set(assigned);
      return { own, conjuncts: this.segment(segment, own) };
    });
    for (const { own } of all) for (const variable of own) assigned.add(variable);
    return all.map(({ own, conjuncts }) =>
      bullets([
        ...(conjuncts.length === 0 ? ['TRUE'] : conjuncts),
        ...this.scope.unchanged((each) => assigned.has(each) && !own.has(each)),
      ]),
    );
  }

  private jump(value: Layout, assigned: Assigned): Layout[] {
    return this.pc === undefined
      ? []
      : [this.scope.assign([{ variable: this.pc, value }], assigned, this.routine.at)];
  }

  private target(label: Word): string {
    const name = this.scope.names.label(label.text, this.routine);
    if (name === undefined)
      throw new PlusCalError(
        `there is no label ${label.text} in ${this.routine.name || 'the body'}`,
        label,
      );
    return `"${name}"`;
  }

  private variable(name: Word, within = this.routine): Declared {
    const variable = this.scope.names.variable(name.text, within);
    if (variable === undefined)
      throw new PlusCalError(`${name.text} is not a declared variable`, name);
    return variable;
  }

  /** A tail call replaces the caller's frame, or keeps it if the procedure calls itself. */
  private call(
    call: Extract<Statement, { args: unknown }>,
    rest: Segment,
    assigned: Assigned,
  ): Layout[] {
    const { scope, routine } = this;
    const { names } = scope;
    const { at } = call;
    const callee = calledRoutine(call, names.procedures);
    const [after] = rest.statements;
    const isTail = after?.kind === 'return';
    if (isTail) this.requireProcedure(after.at);
    const updates = callee.parameters.map(
      ({ name }, i): Update => ({
        variable: this.variable(name, callee),
        value: scope.expression(call.args[i] ?? [], assigned),
      }),
    );
    if (!isTail || callee !== routine) {
      const stack = this.variable({ ...at, text: 'stack' });
      const label = after?.kind === 'goto' ? after.target : { ...at, text: rest.next ?? '' };
      const saved = [...callee.variables, ...callee.parameters].map(({ name }) =>
        this.variable(name, callee),
      );
      const frame = withCommas([
        `procedure |-> "${names.routine(callee)}"`,
        ['pc |-> ', isTail ? this.saved('pc') : this.target(label)],
        ...saved.map((each) => [`${each.name} |-> `, scope.read(each, assigned)]),
      ]);
      const below = isTail ? ['Tail(', scope.read(stack), ')'] : scope.read(stack);
      updates.push({
        variable: stack,
        value: rows([
          ['<< [ ', frame, ' ] >>'],
          ['\\o ', below],
        ]),
      });
      if (isTail) updates.push(...this.restored(this.restoredByTailCall));
    }
    const inCallee = new Scope(names, callee, scope.self);
    const passing = scope.assign(updates, assigned, at);
    const entering = [
      ...callee.variables.map(({ name, value }) =>
        scope.assign(
          [{ variable: this.variable(name, callee), value: inCallee.expression(value, assigned) }],
          assigned,
          at,
        ),
      ),
      ...this.jump(`"${names.entry(callee)}"`, assigned),
    ];
    // The official translator writes a bullet for the arguments even if there are none.
    return updates.length > 0
      ? [passing, ...entering]
      : [bullets(entering.slice(0, 1)), ...entering.slice(1)];
  }

  private leave(at: Word, assigned: Assigned): Layout[] {
    const { scope, routine } = this;
    this.requireProcedure(at);
    const stack = this.variable({ ...at, text: 'stack' });
    const updates = [
      ...this.restored([...routine.variables, ...routine.parameters]),
      { variable: stack, value: ['Tail(', scope.read(stack), ')'] },
    ];
    return [
      ...this.jump(this.saved('pc'), assigned),
      ...updates.map((update) => scope.assign([update], assigned, at)),
    ];
  }

  private requireProcedure(at: Word): void {
    if (this.routine.kind !== 'procedure')
      throw new PlusCalError('"return" is allowed only in a procedure', at);
  }

  private restored(bindings: readonly Binding[]): Update[] {
    return bindings
      .map(({ name }) => this.variable(name))
      .map((variable) => ({ variable, value: this.saved(variable.name) }));
  }

  /** A field of the top frame. */
  private saved(field: string): Layout {
    return ['Head(', this.scope.read(this.scope.names.variable('stack') as Declared), `).${field}`];
  }
}

function conditional(test: Layout, [yes = '', no = '']: readonly Layout[]): Layout {
  return ['IF ', rows([test, ['THEN ', yes], ['ELSE ', no]])];
}

function position({ line, column }: Word): string {
  return `line ${line}, column ${column}`;
}
