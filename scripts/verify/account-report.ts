/** The lines that the reports of replay and fuzz take from their accounts. */

import type { Accounted } from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { count, plural } from '../command/output.ts';

/** A predicate that no run reached is named with the verdict. */
export function reachedLines({ accounts = [] }: Accounted): readonly string[] {
  return accounts
    .filter(({ kind, count: runs }) => kind === 'sometimes' && runs > 0)
    .map(({ name, count: runs }) => `'${printable(name)}' reached in ${plural(runs, 'run')}`);
}

/** The actions that some stuttering step was not compared with. */
export function actionCounts({ accounts = [] }: Accounted): readonly string[] {
  return accounts.flatMap(({ kind, name, count: evaluated, named = 0 }) =>
    kind === 'actions' && evaluated < named
      ? [`${printable(name)} named ${count(named)}, evaluated ${count(evaluated)}`]
      : [],
  );
}
