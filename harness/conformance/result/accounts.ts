/**
 * The accounts of a check: how often it evaluated each requirement of the model, and tried each
 * fault and variation.
 */

/** What a count of zero means, for each kind of account. Most kinds are fields of the model. */
const zeroTexts = {
  configs: (name) => `${name} was not model-checked`,
  refine: (name) => `the scope of ${name} was not refined`,
  formulas: (name) => `${name} cannot be checked step by step`,
  specification: (name) => `the mapping of ${name} saw only stuttering steps`,
  uncompared: (name) => `the mapping did not compare everything: ${name}`,
  actions: (name) => `the mapping named ${name} only for stuttering steps, which were not checked`,
  object: () => 'no operation completed',
  requirements: () => 'the model has no requirement',
  outputs: () => 'no client history could have failed',
  updates: () => 'no acknowledged operation changed the state of the object',
  results: (name) =>
    `${name} never returns a value, so it cannot fail; if it fails by throwing, end it with \`return true\``,
  condition: (name) => `the condition '${name}' was never decided`,
  invariants: (name) => `'${name}' applied to no state or step`,
  stepProperties: (name) => `'${name}' applied to no state or step`,
  timed: (name) => `timed property "${name}" was never decided`,
  timerBounds: (name) => `no step set a timer "${name}"`,
  settled: () => 'no run was settled, so `settled` was never checked',
  answers: () => '`settled` lets calls stay open',
  fields: (name) => `a check reads the field \`${name}\`, which no state has`,
  modules: () => 'the modules could not be loaded again',
  sometimes: (name) => `no run reached '${name}'`,
  scenarios: (name) => `the scenario '${name}' did not run`,
  fairness: () => 'no history could be checked for fairness',
  messageChecks: (name) => `\`messageChecks\` never checked ${name}`,
  compaction: () => 'no program with `compacted` had records, so `compaction` was never checked',
  'soak.checks': (name) => `the check "${name}" was never decided`,
  'soak.bounds': (name) => `the bound ${name} is stated, but no run measured it`,
  'soak.stress': (name) => `stress.${name} is stated, but its condition was never applied`,
  faults: (name) =>
    `the fault '${name}' was never injected${name === 'reordering' ? ', because no message overtook another' : ''}`,
  settings: () => 'no history with a drawn setting had a workload',
  survives: (name) => `no history settled with ${name || 'a node'} of \`survives\` down`,
  clock: () => 'no history ran on a clock',
} as const satisfies Record<string, (name: string) => string>;

function zeroAdvice(kind: AccountKind, name: string): string {
  if (kind === 'updates') return '; if none should, give the model `evidence: { readOnly: true }`';
  if (kind !== 'faults' || name !== 'reordering') return '';
  return '; if a link never holds two messages, remove it from `faults`';
}

export type AccountKind = keyof typeof zeroTexts;

/**
 * One requirement, fault or variation of a model, and how often a check evaluated or injected it.
 */
export interface Account {
  readonly kind: AccountKind;
  /** Empty if the model can have only one of this kind. */
  readonly name: string;
  /** In the unit that fits the kind: steps, operations or runs. */
  readonly count: number;
  /**
   * Whether a count of zero makes the verdict `vacuous`. Otherwise the check leaves it out by
   * design, or it cannot apply.
   */
  readonly required: boolean;
  /** The cause of a zero, where it is known. */
  readonly why?: string;
  /**
   * For `actions`: how often a rule named the action, while `count` is how often it was evaluated.
   * For `uncompared`: the number of runs.
   */
  readonly named?: number;
  /** For `actions`: the stuttering steps that are not this action, and lack `orStutter`. */
  readonly excused?: number;
}

export interface Accounted {
  readonly accounts?: readonly Account[];
}

export function sumAccounts(...lists: readonly Accounted['accounts'][]): readonly Account[] {
  const sums = new Map<string, Account>();
  for (const account of lists.flatMap((list) => list ?? [])) {
    const key = `${account.kind} ${account.name}`;
    const { why, ...rest } = account;
    const { count = 0, required = false, named = 0, excused = 0 } = sums.get(key) ?? {};
    sums.set(key, {
      ...(why !== undefined && count === 0 ? account : rest),
      count: count + account.count,
      required: required || account.required,
      ...(account.named === undefined
        ? {}
        : { named: named + account.named, excused: excused + (account.excused ?? 0) }),
    });
  }
  return [...sums.values()];
}

/** A reason why the runs are too little evidence. */
export interface Shortfall {
  readonly text: string;
  /** Continues the text with what only the author of the model can use. */
  readonly advice?: string;
}

export function shortfallText({ text, advice = '' }: Shortfall): string {
  return text + advice;
}

type Zero = Pick<Account, 'kind' | 'name' | 'why'>;

function zeroShortfall({ kind, name, why }: Zero): Shortfall {
  const text = zeroTexts[kind](name) + (why === undefined ? '' : `: ${why}`);
  return { text, advice: zeroAdvice(kind, name) };
}

export function zeroText(zero: Zero): string {
  return shortfallText(zeroShortfall(zero));
}

/** The reasons for a `vacuous` verdict. */
export function accountShortfalls(accounts: readonly Account[]): readonly Shortfall[] {
  return accounts.filter(({ required, count }) => required && count === 0).map(zeroShortfall);
}

/** How the remark words the kinds that are no fields of the model. */
const remarks: { readonly [Kind in AccountKind]?: (names: readonly string[]) => string } = {
  formulas: (names) => names.join(', '),
  requirements: () => 'states and outputs (the model has no requirement)',
  outputs: () => 'outputs (no client history could have failed)',
  answers: () => 'answers (`settled` lets calls stay open)',
  fields: (names) => `fields that no state has (${names.join('; ')})`,
  modules: () => 'module-level state (the model cannot be loaded twice)',
};

/** Longer lists of names are only counted. */
const namesLengthMax = 60;

/**
 * The remark beside an `ok`, such as `not checked: soak.bounds, faults (partition)`. Empty if no
 * count is zero.
 */
export function notCheckedRemark({ accounts = [] }: Accounted): string {
  const parts = Object.keys(zeroTexts).flatMap((kind) => {
    const all = accounts.filter((account) => account.kind === kind);
    if (kind === 'actions') return uncheckedActions(all);
    if (kind === 'uncompared') return uncomparedRemarks(all);
    const names = all.filter(({ count }) => count === 0).map(({ name }) => name);
    if (names.length === 0) return [];
    const remark = remarks[kind as AccountKind];
    if (remark !== undefined) return [remark(names)];
    if (names.length === all.length) return [kind];
    const which =
      names.length > 1 && names.join().length > namesLengthMax
        ? `${names.length} of ${all.length}`
        : names.join('; ');
    return [`${kind} (${which})`];
  });
  return parts.length === 0 ? '' : `not checked: ${parts.join(', ')}`;
}

/** The gaps that no other check closes. `verify` reports the others, if all checks leave them. */
const ownKinds: readonly AccountKind[] = [
  'uncompared',
  'actions',
  'requirements',
  'outputs',
  'answers',
  'fields',
  'modules',
];

/** The accounts of a single check, such as `replay`, without the work of the other checks. */
export function ownAccounts({ accounts = [] }: Accounted): readonly Account[] {
  return accounts.filter(({ kind }) => ownKinds.includes(kind));
}

/**
 * What a mapping by name has left out. The first word of an account is its subject: `hidden`, a
 * `field` of a node that the configuration lacks, an `addressee`, a `failure` action that explained
 * an ordinary step, or an `outgrown` bound.
 */
function uncomparedRemarks(accounts: readonly Account[]): readonly string[] {
  const about = (subject: string): readonly Account[] =>
    accounts
      .filter(({ name }) => name.startsWith(`${subject} `))
      .map((account) => ({ ...account, name: account.name.slice(subject.length + 1) }));
  const types = about('addressee').map(({ name }) => name);
  return [
    ...about('hidden').map(({ name }) => `hidden ${name}`),
    ...about('field').map(({ name }) => name),
    ...(types.length > 0 ? [`addressees (${types.sort().join(', ')})`] : []),
    ...about('failure').map(({ name }) => `${name} (it explains steps without a fault)`),
    ...about('outgrown').map(
      ({ name, named = 0 }) =>
        `the rest of ${named} ${named === 1 ? 'run' : 'runs'} (beyond ${name})`,
    ),
  ];
}

/** The actions that were never evaluated, or that passed for a step although they do not hold. */
function uncheckedActions(accounts: readonly Account[]): readonly string[] {
  const doubtful = accounts.filter(({ count, excused }) => count === 0 || excused);
  if (doubtful.length === 0) return [];
  const steps = doubtful.reduce((sum, { count, named = 0 }) => sum + named - count, 0);
  const names = doubtful.map(({ name }) => name).join('; ');
  const which =
    doubtful.length > 1 && names.length > namesLengthMax ? `${doubtful.length} actions` : names;
  return [`${which} in ${steps.toLocaleString('en')} stuttering ${steps === 1 ? 'step' : 'steps'}`];
}
