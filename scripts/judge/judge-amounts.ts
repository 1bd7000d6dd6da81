/**
 * The levels of banks and counters below linearizability: `--level jepsen`, the conditions of
 * Jepsen's own checkers, which need no search, and a bank's snapshot isolation.
 */
import {
  type AnyObject,
  checkQuickly,
  checkSerializable,
  explainViolation,
  type Finding,
  type History,
  listOperations,
  type Operation,
  problemText,
  type Recording,
  VacuityCheck,
  vacuous,
  validateHistory,
} from '../../harness/consistency/api.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { reportOf } from './judge-findings.ts';
import { type LevelOptions, limitsOf } from './level-options.ts';

/** By the value of `--object`. */
export const levelsOfAmounts: ReadonlyMap<string, readonly string[]> = new Map([
  ['bank', ['jepsen', 'snapshot-isolation', 'serializable']],
  ['counter', ['jepsen']],
]);

const conditions: Readonly<Record<string, string>> = {
  bank: 'every read has the same total, and no balance is negative',
  counter: 'every read lies between the acknowledged and the attempted additions',
};

interface Subject extends Recording {
  readonly object: AnyObject;
}

export function judgeAmounts(
  name: string,
  subject: Subject,
  options: LevelOptions,
): AccountedReport {
  const { level = 'jepsen' } = options;
  const begin = performance.now();
  // The stronger levels imply Jepsen's conditions, so their search runs only if those hold.
  const quick = jepsenFinding(subject);
  const finding =
    level === 'jepsen' || quick.verdict !== 'ok' ? quick : serialFinding(subject, options);
  const report = reportOf(finding, { name, level, history: subject.history, begin }, options);
  return withAccounts(report, subject.history, () => {
    // The total of a bank and the count of a counter show in every read.
    if (!hasRead(subject)) return { result: vacuous('observation') };
    return new VacuityCheck().add(subject.history, { object: subject.object });
  });
}

/** For a history that was not found to be linearizable: says so if Jepsen would accept it. */
export function jepsenAdvice(
  name: string,
  history: History,
  object: AnyObject,
): string | undefined {
  const subject = { history, object, faults: [] };
  if (!levelsOfAmounts.has(name) || !hasRead(subject) || jepsenFinding(subject).verdict !== 'ok')
    return undefined;
  const snapshots =
    name === 'bank' ? '\nIf reads may see old snapshots, check --level snapshot-isolation.' : '';
  return jepsenHoldsText(name) + snapshots;
}

const jepsenHoldsText = (name: string): string =>
  `Jepsen's weaker condition holds (--level jepsen):\n${conditions[name]}.`;

function hasRead({ history, object }: Subject): boolean {
  return history.some(
    ({ input, outcome, output }) =>
      outcome === 'ok' && object.additive?.shows(input, output) !== undefined,
  );
}

function jepsenFinding({ history, object, faults }: Subject): Finding {
  const reason = problemText(validateHistory(history, { afterInfo: 'go on' }));
  if (reason !== '') return { verdict: 'unknown', reason };
  const violation = checkQuickly(history, object);
  if (violation === undefined) return { verdict: 'ok' };
  const words = explainViolation(history, object, violation, { faults });
  return { verdict: 'violation', words, operations: violation.core! };
}

function serialFinding({ history, object, faults }: Subject, options: LevelOptions): Finding {
  const finding = checkSerializable(history, object, limitsOf(options));
  if (finding.verdict === 'ok') return { verdict: 'ok' };
  if (finding.verdict !== 'violation')
    return {
      verdict: 'unknown',
      reason: `No order of the transfers that explains every read was found within the limits.\n${jepsenHoldsText(object.name)}`,
    };
  const describe = ({ input, output, outcome }: Operation) =>
    object.describe(input, output, outcome);
  const lines = [
    'bank: every read has the right total, but no order of the transfers explains them all, however old',
    'their snapshots are. No order gets past this operation:',
    '',
    ...listOperations([history[finding.stuck]!], describe, faults),
  ];
  return { verdict: 'violation', words: lines.join('\n'), operations: [finding.stuck] };
}
