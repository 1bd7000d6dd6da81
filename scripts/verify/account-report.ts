/** The lines that the reports of replay and fuzz take from their accounts. */

import type { Accounted } from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { plural } from '../command/output.ts';

/** A predicate that no run reached is named with the verdict. */
export function reachedLines({ accounts = [] }: Accounted): readonly string[] {
  return accounts
    .filter(({ kind, count }) => kind === 'sometimes' && count > 0)
    .map(({ name, count }) => `'${printable(name)}' reached in ${plural(count, 'run')}`);
}
