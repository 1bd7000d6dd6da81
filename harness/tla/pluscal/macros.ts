/** Replaces each macro call by the macro's body, with the arguments in place of the parameters. */
import {
  type Assignment,
  type Block,
  type Command,
  type Expression,
  isField,
  nestingMax,
  PlusCalError,
  type Program,
  type Routine,
  type Statement,
  type Word,
} from './ast.ts';

/** Macros that call others twice grow exponentially. */
const sizeMax = 1_000_000;

interface Call {
  /** The outermost call. */
  readonly at?: Word;
  readonly active: readonly Routine[];
  readonly args: ReadonlyMap<string, Expression>;
}

export function expandMacros(program: Program): Program {
  const expansion = new Expansion(program.routines.filter(({ kind }) => kind === 'macro'));
  const routines = program.routines
    .filter(({ kind }) => kind !== 'macro')
    .map((each) => ({
      ...each,
      body: expansion.block(each.body, { active: [], args: new Map() }, 0),
    }));
  return { ...program, routines };
}

class Expansion {
  private readonly macros = new Map<string, Routine>();
  private size = 0;

  constructor(macros: readonly Routine[]) {
    for (const macro of macros) {
      if (this.macros.has(macro.name))
        throw new PlusCalError(`the macro ${macro.name} is defined twice`, macro.at);
      this.macros.set(macro.name, macro);
    }
  }

  block(block: Block, call: Call, depth: number): Block {
    return block.flatMap((statement): Block => {
      const { at, label } = statement;
      this.count([at]);
      if (depth > nestingMax) throw new PlusCalError('the statements are nested too deeply', at);
      if (call.at && label) throw new PlusCalError('a macro cannot contain a label', at);
      const command = this.command(statement, call);
      if (command.kind !== 'macro') {
        const blocks = statement.blocks.map((inner) => this.block(inner, call, depth + 1));
        return [{ ...command, at, label, blocks, ...(call.at && { calledAt: call.at }) }];
      }
      const macro = calledRoutine(command, this.macros);
      if (call.active.includes(macro))
        throw new PlusCalError(`the macro ${macro.name} is recursive`, at);
      const args = new Map(
        macro.parameters.map(({ name }, i) => [name.text, command.args[i] ?? []]),
      );
      const body = this.block(
        macro.body,
        { at: call.at ?? at, active: [...call.active, macro], args },
        depth + 1,
      );
      (body[0] as Statement).label = label;
      return body;
    });
  }

  private command(command: Command, call: Call): Command {
    if ('value' in command) return { ...command, value: this.substituted(command.value, call) };
    if ('args' in command)
      return { ...command, args: command.args.map((each) => this.substituted(each, call)) };
    if (command.kind === 'assign')
      return {
        ...command,
        assignments: command.assignments.map((each) => this.assignment(each, call)),
      };
    if (command.kind !== 'with') return command;
    return {
      ...command,
      binding: { ...command.binding, value: this.substituted(command.binding.value, call) },
    };
  }

  private assignment({ variable, paths, value }: Assignment, call: Call): Assignment {
    const result = {
      variable,
      paths: paths.map((path) => this.substituted(path, call)),
      value: this.substituted(value, call),
    };
    for (
      let target = call.args.get(variable.text);
      target !== undefined;
      target = result.variable.argument
    ) {
      const [head = variable, ...path] = target;
      if (!['[', '.', undefined].includes(path[0]?.text))
        throw new PlusCalError(
          `the macro assigns to ${variable.text}, so this argument must be a variable or a part of one`,
          head,
        );
      result.variable = head;
      if (path.length > 0) result.paths.unshift(this.count(path));
    }
    return result;
  }

  private substituted(expression: Expression, { args }: Call): Expression {
    const words = expression.map((word, i) => {
      const argument = isField(expression, i) ? undefined : args.get(word.text);
      return argument === undefined ? word : { ...word, argument };
    });
    return this.count(words);
  }

  private count(expression: Expression): Expression {
    for (const word of expression) {
      if (++this.size > sizeMax)
        throw new PlusCalError(
          `with its macros expanded, the algorithm has more than ${sizeMax} tokens`,
          word,
        );
      if (word.argument !== undefined) this.count(word.argument);
    }
    return expression;
  }
}

/** Throws PlusCalError if there is none, or the number of arguments is wrong. */
export function calledRoutine(
  { kind, name, args }: Extract<Command, { args: unknown }>,
  routines: ReadonlyMap<string, Routine>,
): Routine {
  const routine = routines.get(name.text);
  if (routine === undefined)
    throw new PlusCalError(
      `there is no ${kind === 'call' ? 'procedure' : 'macro'} ${name.text}`,
      name,
    );
  const { length } = routine.parameters;
  if (length === args.length) return routine;
  throw new PlusCalError(
    `${name.text} takes ${length} argument${length === 1 ? '' : 's'}, not ${args.length}`,
    name,
  );
}
