/**
 * The rules on where labels must stand. A step runs from one label to the next, assigns each
 * variable at most once, and contains no loop.
 */
import {
  type Block,
  PlusCalError,
  type Program,
  type Routine,
  type Statement,
  statementsIn,
} from './ast.ts';
import type { Options } from './options.ts';

/**
 * Adds the missing labels, and returns their statements. Throws PlusCalError where a label may not
 * be added.
 */
export function completeLabels({ routines }: Program, options: Options): readonly Statement[] {
  const names = new Set(
    routines.flatMap(({ body }) => statementsIn(body)).flatMap(({ label }) => label?.name ?? []),
  );
  const mayAdd = options.addsLabels || (names.size === 0 && routines.at(-1)?.kind === 'main');
  const added: Statement[] = [];
  let number = 0;
  const require = (statement: Statement, reason: string): void => {
    if (!mayAdd)
      throw new PlusCalError(
        `this statement needs a label, because ${reason}`,
        statement.calledAt ?? statement.at,
      );
    do statement.label = { name: `${options.labelRoot}${++number}` };
    while (names.has(statement.label.name));
    added.push(statement);
  };
  const rank = ({ kind }: Routine): number => (kind === 'process' ? 0 : 1);
  for (const routine of [...routines].sort((a, b) => rank(a) - rank(b)))
    visit(routine.body, new Set(), { routine, mayAdd, require });
  return added;
}

interface Place {
  readonly routine: Routine;
  readonly mayAdd: boolean;
  readonly require: (statement: Statement, reason: string) => void;
}

/** Takes and returns the variables that the current step may have assigned. */
function visit(block: Block, before: ReadonlySet<string>, place: Place): ReadonlySet<string> {
  const { routine } = place;
  let assigned = new Set(before);
  for (const [i, statement] of block.entries()) {
    const { kind, blocks } = statement;
    const previous = block[i - 1];
    const unit = block.slice(i, continuesCall(statement, block[i + 1]) ? i + 2 : i + 1);
    const whole = kind === 'with' ? statementsIn(unit) : unit;
    refuseInnerLabel(whole);
    if (statement.label === undefined && !continuesCall(previous, statement)) {
      // For `with`, the official translator also counts what was assigned before the block, in an
      // earlier step.
      const isCautious = kind === 'with' && place.mayAdd;
      const taken = isCautious ? new Set([...assigned, ...before]) : assigned;
      const twice = firstAssignedAgain(whole, taken, routine);
      const isFirst = statement === routine.body[0];
      const reason = isFirst ? 'it is the first' : reasonForLabel(previous, statement, twice);
      if (reason !== undefined) place.require(statement, reason);
    }
    if (statement.label !== undefined) assigned = new Set();
    const inner = kind === 'with' ? { routine, mayAdd: false, require: refuseInWith } : place;
    const after = blocks.flatMap((each) => [...visit(each, assigned, inner)]);
    if (kind !== 'while')
      assigned = new Set([...assigned, ...after, ...targetsOf(statement, routine)]);
  }
  return assigned;
}

/** The statements of a `with` belong to one step, so only the first may have a label. */
function refuseInnerLabel(statements: readonly Statement[]): void {
  const labelled = statements.slice(1).find(({ label }) => label !== undefined);
  if (labelled !== undefined) throw new PlusCalError('"with" cannot contain a label', labelled.at);
}

/** The first variable that these statements assign although the step has already assigned it. */
function firstAssignedAgain(
  statements: readonly Statement[],
  assigned: ReadonlySet<string>,
  routine: Routine,
): string | undefined {
  const targets = statements.flatMap((statement) => targetsOf(statement, routine));
  return targets.find((name) => assigned.has(name));
}

function refuseInWith({ at }: Statement, reason: string): never {
  throw new PlusCalError(
    `this statement needs a label, because ${reason}, but "with" cannot contain one`,
    at,
  );
}

function reasonForLabel(
  previous: Statement | undefined,
  { kind }: Statement,
  twice: string | undefined,
): string | undefined {
  if (kind === 'while') return 'it is a loop';
  if (previous !== undefined && previous.kind !== 'while' && endsStep(previous))
    return `it follows "${previous.kind}"${previous.blocks.length > 0 ? ' with a label, call, return or goto inside' : ''}`;
  return twice && `${twice} is already assigned in this step`;
}

function targetsOf(statement: Statement, routine: Routine): readonly string[] {
  if (statement.kind === 'assign')
    return statement.assignments.map(({ variable }) => variable.text);
  const replacesFrame =
    statement.kind === 'return' ||
    (statement.kind === 'call' && statement.name.text === routine.name);
  return replacesFrame
    ? [...routine.parameters, ...routine.variables].map(({ name }) => name.text)
    : [];
}

/** A `return` or `goto` right after a call only says where the callee returns to. */
export function continuesCall(
  previous: Statement | undefined,
  next: Statement | undefined,
): boolean {
  return (
    previous?.kind === 'call' &&
    previous.calledAt === next?.calledAt &&
    next?.label === undefined &&
    (next?.kind === 'return' || next?.kind === 'goto')
  );
}

/** Whether a step may end inside the statement. */
export function endsStep({ kind, blocks }: Statement): boolean {
  if (kind === 'call' || kind === 'return' || kind === 'goto') return true;
  return blocks.some((block) => block.some((each) => each.label !== undefined || endsStep(each)));
}
