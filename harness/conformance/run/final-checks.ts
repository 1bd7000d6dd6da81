/**
 * The checks at the end of a run that need no specification: whether the clients saw a consistent
 * history, and whether the settled world is as the model requires.
 */
import type { SequentialObject } from '../../consistency/history.ts';
import { checkLinearizable } from '../../consistency/linearizability/linearizability.ts';
import { supervised } from '../../lib/supervised.ts';
import type { Settled } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import type { Finding } from '../mapping/finding.ts';
import { conditionVerdict, problemOf, triedObject } from '../model/check-results.ts';
import type { Condition, FinishedRun } from '../model/condition.ts';
import type { Model } from '../model/model.ts';
import { isIsolationLevel } from './isolation.ts';
import { toHistory } from './operations.ts';

export interface FinalChecks {
  readonly object: SequentialObject | undefined;
  readonly condition: Condition | undefined;
  readonly settled: Model['replay']['settled'];
}

/** If both fields are undefined, the check has passed. */
interface CheckOutcome {
  readonly found: Finding | undefined;
  /** The reason why the check could not decide. */
  readonly unjudged: string | undefined;
}

const passed: CheckOutcome = { found: undefined, unjudged: undefined };

/** How many steps the linearizability checker may take for one history. */
const checkerStepsMax = 2_000_000;

/** Checks what the clients saw, against the model's object and then its condition. */
export function checkClients({ object, condition }: FinalChecks, run: FinishedRun): CheckOutcome {
  const outcome = object === undefined ? passed : checkObject(object, run.world);
  const hasPassed = outcome.found === undefined && outcome.unjudged === undefined;
  return hasPassed ? checkCondition(condition, run) : outcome;
}

function checkObject(object: SequentialObject, world: World): CheckOutcome {
  const history = toHistory(world.history);
  const verdict = checkLinearizable(history, triedObject(object, history), {
    stepsMax: checkerStepsMax,
  });
  if (verdict.verdict === 'ok') return passed;
  if (verdict.verdict === 'unknown') return { found: undefined, unjudged: verdict.reason };
  const { name } = object;
  return {
    found: { kind: 'consistency', name, class: 'consistency', history, verdict, object },
    unjudged: undefined,
  };
}

function checkCondition(condition: Condition | undefined, run: FinishedRun): CheckOutcome {
  const judge = () => conditionVerdict(condition, run);
  // An isolation level is not users' code, and has a budget of its own.
  const verdict =
    condition === undefined || isIsolationLevel(condition) ? judge() : supervised(judge);
  if (verdict.verdict === 'ok') return passed;
  if (verdict.verdict === 'unknown') return { found: undefined, unjudged: verdict.reason };
  const { broken, words } = verdict;
  const name = condition?.name ?? '';
  return {
    found: { kind: 'condition', name, class: `condition|${broken}`, broken, words },
    unjudged: undefined,
  };
}

const notesOnEnd: Readonly<Record<Settled['end'], string>> = {
  quiet: '',
  livelock: ' (from then on, the same events repeat)',
  unfinished: ' (settling is unfinished)',
};

/** Evaluates the model's `settled`. `end` says how settling has ended, for the message. */
export function checkSettled(
  checks: FinalChecks,
  run: FinishedRun,
  end: Settled['end'],
): Finding | undefined {
  const problem = problemOf(
    supervised(() => checks.settled?.(run.world, run)),
    'settled',
  );
  if (problem === undefined) return undefined;
  // A message may end in a property name (`...: EventuallyDecidedProp`), which then identifies the
  // failure.
  const [name = 'settled'] = /(?<=: )\w+$/.exec(problem) ?? [];
  const advice =
    end === 'unfinished' ? ['If settling needs more events, raise settleEventsMax.'] : [];
  return {
    kind: 'settled',
    name,
    class: `settled|${name}`,
    message: problem + notesOnEnd[end],
    advice,
  };
}
