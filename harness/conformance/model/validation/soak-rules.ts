/**
 * The fields of a model's `soak`. soak/plan.ts checks the values that depend on a run's setting.
 */
import { type GrowthRule, growthSizes } from '../growth-scope.ts';
import {
  type Growth,
  type LastingFault,
  lastingFaultKinds,
  type SoakBounds,
  type SoakCheck,
  type SoakScope,
  type TransientFaults,
  transientFaultKinds,
  type Waiver,
} from '../soak-scope.ts';
import { type Stress, stressConditions } from '../stress-scope.ts';
import { condition, nodeChecks, object } from './requirement-rules.ts';
import {
  anything,
  callback,
  either,
  flag,
  listOf,
  number,
  oneOf,
  type Rule,
  recordOf,
  required,
  section,
  text,
  texts,
  textsByName,
} from './rule.ts';
import { options } from './scope-rules.ts';

const orComputed = (...rules: readonly Rule[]): Rule => either(...rules, callback);

const duration = either(number, listOf(number));

const waiver: Rule = {
  ...section<Waiver>({ waived: required(text) }),
  wanted: "{ waived: 'the reason' }",
  accepts: (value) => 'waived' in Object(value),
};

const bound = orComputed(number, waiver);

const growth = either(
  bound,
  section<Growth>({ factor: required(number), slackBytes: number, except: textsByName }),
);

const growthRule = closed(
  section<GrowthRule>({
    ticks: number,
    steps: number,
    bytes: number,
    reads: number,
    state: number,
    recovery: number,
    timeout: number,
    silence: number,
    loss: number,
    unanswered: number,
    why: text,
    setting: callback,
  }),
);

const lastingKind = oneOf(lastingFaultKinds);

const lastingFault = section<LastingFault>(
  {
    kind: lastingKind,
    name: text,
    among: orComputed(texts),
    ticks: number,
    failoverTicks: number,
    serves: callback,
    delayTicks: number,
    lossRate: number,
    begin: callback,
    end: callback,
    blocks: callback,
  },
  ({ kind, begin, blocks }) =>
    (kind ?? begin ?? blocks) ? undefined : 'needs a kind, begin or blocks',
);

const check = section<SoakCheck>(
  {
    name: required(text),
    holds: required(callback),
    at: oneOf(['always', 'end of load', 'rest', 'end']),
    withinTicks: orComputed(number),
  },
  ({ at, withinTicks }) =>
    (at ?? withinTicks) === undefined ? 'needs `at` or `withinTicks`' : undefined,
);

export const soak: Rule = section<SoakScope>({
  draw: callback,
  memory: callback,
  cluster: required(callback),
  servers: orComputed(texts),
  options: orComputed(options),
  delayTicks: orComputed(duration),
  syncTicks: duration,
  load: callback,
  thinkTicks: orComputed(duration),
  arrivalTicks: orComputed(duration),
  giveUpTicks: orComputed(number),
  isSuccess: callback,
  isError: callback,
  isProgress: callback,
  operator: callback,
  operatorTicks: {
    wanted: 'a positive number',
    accepts: (value) => typeof value === 'number' && value > 0,
  },
  finalReads: callback,
  faults: section<TransientFaults>({
    kinds: listOf(oneOf(transientFaultKinds)),
    crashable: orComputed(texts),
    downMax: orComputed(number),
    crashesMax: orComputed(number),
    diskFaultsMax: number,
  }),
  survives: listOf(either(lastingKind, lastingFault)),
  recoversFrom: listOf(either(lastingKind, lastingFault)),
  stress: section<Stress>({
    build: callback,
    extended: flag,
    convergence: callback,
    keepsRate: flag,
    exactInputs: textsByName,
    uncheckedOptions: textsByName,
    adaptsToDelay: flag,
    servesWithout: texts,
    waived: recordOf(text, oneOf(stressConditions)),
    keptOptions: textsByName,
  }),
  bounds: required(
    closed(
      section<SoakBounds>({
        recoveryTicks: bound,
        failoverTicks: bound,
        starvationTicks: bound,
        errorRate: bound,
        errorRateWithFault: bound,
        messagesPerOperation: bound,
        messagesPerOperationWithFault: bound,
        bytesPerOperation: bound,
        bytesPerOperationWithFault: bound,
        messagesPerTickInOutage: bound,
        messagesPerTickAtRest: bound,
        openCallsAtRest: bound,
        stateGrowth: growth,
        diskGrowth: growth,
      }),
    ),
  ),
  growth: recordOf(either(waiver, growthRule), oneOf(growthSizes)),
  checks: listOf(check),
  object: orComputed(waiver, object),
  condition: orComputed({ wanted: 'true', accepts: (value) => value === true }, waiver, condition),
  invariants: orComputed(nodeChecks.invariants),
  stepProperties: orComputed(nodeChecks.stepProperties),
  timed: orComputed(nodeChecks.timed),
  ticks: orComputed(number),
  settleTicks: orComputed(number),
  runs: number,
  successesMin: number,
});

/** Refuses every unknown field, for a section in which each field is a requirement. */
function closed(rule: Rule): Rule {
  const names = recordOf(anything, oneOf(Object.keys(rule.table ?? {})));
  return {
    ...rule,
    inspect(value, path, found) {
      const before = found.problems.length;
      names.inspect?.(value, path, found);
      if (found.problems.length === before) rule.inspect?.(value, path, found);
    },
  };
}
