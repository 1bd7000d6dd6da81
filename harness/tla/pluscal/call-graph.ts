/** Which procedures may call which. */
import { type Routine, type Statement, statementsIn } from './ast.ts';

type Procedures = ReadonlyMap<string, Routine>;

export function calleesOf(statements: readonly Statement[], procedures: Procedures): Routine[] {
  return statements.flatMap((each) =>
    each.kind === 'call' ? (procedures.get(each.name.text) ?? []) : [],
  );
}

/** These procedures, and all that they may reach. */
export function reachedFrom(
  first: readonly Routine[],
  procedures: Procedures,
): ReadonlySet<Routine> {
  const reached = new Set(first);
  for (const { body } of reached)
    for (const callee of calleesOf(statementsIn(body), procedures)) reached.add(callee);
  return reached;
}

/** Whether the procedure may be called while an earlier call of it waits to continue. */
export function isReentered(procedure: Routine, procedures: Procedures): boolean {
  const blocks = [procedure.body, ...statementsIn(procedure.body).flatMap((each) => each.blocks)];
  const continued = blocks.flatMap((block) =>
    block.filter((_, i) => block[i + 1]?.kind !== 'return' || block[i + 1]?.label !== undefined),
  );
  return reachedFrom(calleesOf(continued, procedures), procedures).has(procedure);
}
