/**
 * Keeps the accounts of one check. An account counts how often one declared item, such as an
 * invariant or a fault, was exercised. Every account starts at zero, so an item that no run has
 * exercised stays visible. If that account is required, the verdict is `vacuous`.
 */

import type { Applied } from '../../simulation/apply.ts';
import { enabledEvents } from '../../simulation/enabled.ts';
import { actsOn } from '../../simulation/event.ts';
import type { Fault } from '../../simulation/fault.ts';
import { hasFairness } from '../../tla/fair-steps.ts';
import type { Spec } from '../../tla/spec.ts';
import { checkedActions, type Explained } from '../mapping/explained.ts';
import { isFailureName } from '../mapping/following/failure-actions.ts';
import { isOrdinary } from '../mapping/inferred-steps.ts';
import { timerKind } from '../model/common-properties.ts';
import type { Model, Scope } from '../model/model.ts';
import type { Account, AccountKind } from '../result/accounts.ts';
import { accountShortfalls } from '../result/accounts.ts';
import type { Failure } from '../result/result.ts';
import {
  type Declaring,
  declared,
  defaultFaults,
  isRequiredOfRuns,
  survivorName,
} from './declared.ts';
import type { Run } from './run.ts';
import { faultCountsOf, timedCountsOf } from './run-counts.ts';
import { reachedIn } from './sometimes.ts';
import { unlessThrown } from './what-if.ts';

/** An account whose counts can still change. */
type Entry = { -readonly [Key in keyof Account]: Account[Key] };

/** Looks for mistakes in the test itself. See unchecked/audit.ts. */
export interface Auditor {
  add(run: Run, model: Model): void;
  accounts(): readonly Account[];
  /** Called once, after a search without a failure. */
  checkRestarts(): Promise<Failure | undefined>;
}

/**
 * The number of runs that are searched for a point at which a default fault was possible. It is
 * small, because that search runs handlers again.
 */
const probedRunsMax = 3;

export class Ledger {
  /** In the order in which they were opened. */
  readonly #entries = new Set<Entry>();
  readonly #entriesByName: { [Kind in AccountKind]?: Map<string, Entry> } = {};
  /** The variations of the model whose items have been declared. */
  readonly #models = new WeakSet<Declaring>();
  /** The inferred actions that have explained a crash, and those of ordinary steps. */
  readonly #inferred = { crash: new Set<string>(), ordinary: new Set<string>() };
  readonly #isSearch: boolean;
  #probedRuns = 0;
  /** The auditor sees every run, including a failing one, and has accounts of its own. */
  auditor: Auditor | undefined;

  /**
   * A `search` of the replay scope must reach what the model declares. A `sample`, such as one run
   * or a small scope, need not.
   */
  constructor(model: Declaring, extent: 'search' | 'sample') {
    this.#isSearch = extent === 'search';
    this.declare(model);
  }

  /** Adds the items of a variation of the model. */
  declare(model: Declaring): void {
    if (this.#models.has(model)) return;
    this.#models.add(model);
    for (const kind of Object.keys(declared) as AccountKind[])
      for (const name of declared[kind](model))
        this.#open(kind, name, isRequiredOfRuns(model, kind, name));
  }

  /**
   * Adds what a configuration requires, but no single step can show, such as liveness. These
   * accounts stay at zero and are not required, so the report lists them as not checked.
   */
  declareFormulas(names: readonly string[]): void {
    for (const name of names) this.#open('formulas', name, false);
  }

  /** Adds what the main specification requires besides its steps and invariants. */
  declareSpecification(spec: Spec, model: Declaring): void {
    this.declareFormulas(spec.undecided);
    if (hasFairness(spec)) this.#open('fairness', '', isRequiredOfRuns(model, 'fairness', ''));
  }

  /** Does nothing for an item that the model does not declare. */
  add(kind: AccountKind, name = '', count: number | boolean = 1): void {
    const entry = this.#entry(kind, name);
    if (entry !== undefined) entry.count += Number(count);
  }

  /** Counts the actions that are named for one step. A further mapping has the prefix `Module!`. */
  addActions(answer: Explained, prefix = ''): void {
    const entryOfNamed = (name: string): Entry => {
      const entry =
        this.#entry('actions', prefix + name) ?? this.#open('actions', prefix + name, false);
      entry.named = (entry.named ?? 0) + 1;
      entry.excused ??= 0;
      return entry;
    };
    for (const { name } of checkedActions(answer)) entryOfNamed(name).count += 1;
    if (answer.kind !== 'stutter') return;
    // In a stuttering step, an action is named but not evaluated, so its count does not grow.
    for (const name of answer.optional ?? []) entryOfNamed(name);
    for (const name of answer.excused ?? []) entryOfNamed(name).excused! += 1;
  }

  hasEvaluated(action: string): boolean {
    return (this.#entry('actions', action)?.count ?? 0) > 0;
  }

  /**
   * Notes two signs that an inferred action may hide a bug, for the remarks beside an `ok`. A
   * handler that loses state passes if a failure under an unusual name explains its step. So the
   * report names an action that explains both crashes and ordinary steps, and an ordinary step that
   * only actions with names such as `BackupFails` explain.
   */
  addInferred(step: Applied, answer: Explained, prefix = ''): void {
    if (answer.kind !== 'actions' || answer.equivalents === undefined) return;
    const isCrash = step.event.type === 'crash';
    if (!isCrash && !isOrdinary(step)) return;
    const { crash, ordinary } = this.#inferred;
    for (const action of answer.actions) {
      const name = prefix + action.name;
      (isCrash ? crash : ordinary).add(name);
      if (crash.has(name) && ordinary.has(name))
        this.declareFormulas([`${name} (it explains both crashes and other steps)`]);
    }
    if (isCrash || !actsOn(step.event, 'step')) return;
    for (const equivalents of answer.equivalents)
      if (equivalents.every(({ name }) => isFailureName(name)))
        this.#open('uncompared', `failure ${prefix}${equivalents[0]?.name}`, false);
  }

  /**
   * Returns a copy of the model whose invariants and step properties count their evaluations in
   * this ledger. It serves the searches that make no checked runs, and so never call `addRun`.
   */
  counting(model: Model): Model {
    this.declare(model);
    const entries = (kind: AccountKind) =>
      declared[kind](model).map((name) => this.#entry(kind, name));
    const invariantEntries = entries('invariants');
    const stepPropertyEntries = entries('stepProperties');
    const counted =
      <A extends unknown[], R>(entry: Entry | undefined, check: (...args: A) => R) =>
      (...args: A): R => {
        if (entry !== undefined) entry.count += 1;
        return check(...args);
      };
    return {
      ...model,
      invariants: (model.invariants ?? []).map((invariant, index) => ({
        ...invariant,
        violation: counted(invariantEntries[index], invariant.violation),
      })),
      stepProperties: (model.stepProperties ?? []).map((property, index) => ({
        ...property,
        holds: counted(stepPropertyEntries[index], property.holds),
      })),
    };
  }

  /**
   * `model` is the one that the run was checked with, in its variation. A failing run is not
   * counted.
   */
  addRun(run: Run, model: Model): void {
    this.auditor?.add(run, model);
    if (run.found !== undefined) return;
    const { world, rest, unjudged } = run;
    const { setting, down, restartSetting } = model.replay.variation ?? {};
    // A run with two settings is checked only by what its clients see.
    if (restartSetting === undefined) this.#addSteps(run, model);
    if (unjudged === undefined) {
      const answered = world.history.filter(({ outcome }) => outcome && outcome.type !== 'info');
      if (model.object) this.add('object', '', answered.length);
      if (model.condition) this.add('condition', model.condition.name);
    }
    this.add('settled', '', rest !== undefined);
    if (model.sometimes)
      for (const name of reachedIn(model, [run.initial, ...run.steps.map(({ after }) => after)]))
        this.add('sometimes', name);
    this.add('settings', '', setting !== undefined && hadWorkload(run));
    this.#addServerCrashes(run, model.replay);
    this.add('clock', '', world.clock !== undefined);
    if (down?.every((node) => world.nodes.get(node)?.up === false))
      this.add('survives', survivorName(model.replay, down));
    for (const [fault, { injected }] of Object.entries(faultCountsOf(run.steps)))
      this.add('faults', fault, injected);
    if (this.#isSearch && this.#probedRuns++ < probedRunsMax)
      this.#requirePossibleFaults(run, model.replay);
  }

  /** Whether some required account is still at zero, other than those of the kind `except`. */
  hasShortfalls(except?: AccountKind): boolean {
    const entries = [...this.#entries.values()].filter(({ kind }) => kind !== except);
    return accountShortfalls(entries).length > 0;
  }

  /** Whether this account is required, and still at zero. */
  isShortfall(kind: AccountKind, name: string): boolean {
    const entry = this.#entry(kind, name);
    return entry?.required === true && entry.count === 0;
  }

  total(): readonly Account[] {
    const accounts = [...this.#entries.values()].map((entry) => ({ ...entry }));
    return [...accounts, ...(this.auditor?.accounts() ?? [])];
  }

  /** Adds the checks that look at single steps, or that need the specification. */
  #addSteps(run: Run, model: Model): void {
    const { world, steps } = run;
    this.declare(model);
    this.#addMappings(run, model);
    for (const kind of ['invariants', 'stepProperties'] as const)
      for (const [index, name] of declared[kind](model).entries())
        this.add(kind, name, run.applied?.get(model[kind]?.[index] ?? {}) ?? 0);
    for (const [name, counts] of timedCountsOf(steps, model))
      this.add('timed', name, counts?.decided);
    this.#addTimers(run, model);
    this.#addFairness(run);
    this.add('messageChecks', 'retries', run.rest !== undefined);
    if (model.replay.faults.includes('duplication')) {
      const hasDelivery = steps.some(({ event }) => event.type === 'deliver');
      this.add('messageChecks', 'duplicates', hasDelivery);
    }
    for (const [node, { records }] of world.nodes)
      if (records.length > 0 && world.protocol.program(node).compacted) this.add('compaction');
  }

  #addFairness({ isFairnessChecked = false, fairnessGap }: Run): void {
    const entry = this.#entry('fairness', '');
    if (entry === undefined) return;
    entry.count += Number(isFairnessChecked);
    if (entry.count > 0) delete entry.why;
    else if (fairnessGap !== undefined)
      entry.why ??= `${fairnessGap}. To go without that check, add \`evidence: { fairness: false }\` to the model`;
  }

  /** Adds what the main mapping and each further mapping have compared, and have left out. */
  #addMappings(run: Run, model: Model): void {
    const { steps, further = [] } = run;
    for (const answer of run.atStart ?? []) this.addActions(answer, '');
    for (const gap of run.gaps ?? []) {
      const entry = this.#open('uncompared', gap, false);
      entry.named = (entry.named ?? 0) + 1;
    }
    for (const [index, name] of declared.specification(model).entries()) {
      // The main mapping has the index 0, and the run itself has its verdicts.
      const { explained = [] } = [run, ...further][index] ?? {};
      this.add('specification', name, explained.filter(({ kind }) => kind === 'actions').length);
      const prefix = index === 0 ? '' : `${name}!`;
      for (const [at, answer] of explained.entries()) {
        this.addActions(answer, prefix);
        this.addInferred(steps[at] as Applied, answer, prefix);
      }
    }
    for (const { session } of further) {
      this.declareFormulas(session.spec.undecided);
      if (hasFairness(session.spec))
        this.declareFormulas([`the fairness of ${session.mapping.module}`]);
    }
  }

  /**
   * Counts how often each timer is set that a step property bounds. One property bounds several
   * timers, so without these accounts a misspelt timer would hide behind the others.
   */
  #addTimers({ steps }: Run, { stepProperties = [] }: Model): void {
    const bounded = stepProperties.flatMap(({ timers = [] }) => timers);
    if (bounded.length === 0) return;
    for (const name of bounded) this.#open('timerBounds', name, false);
    for (const { event, effects } of steps)
      for (const effect of event.type === 'restart' ? [] : effects)
        if (effect.kind === 'setTimer') this.add('timerBounds', timerKind(effect.timer));
  }

  /**
   * `downMax` or `mayCrash` may rule out all crashes of servers by mistake, so some server must
   * crash. `mayCrash` may spare one server by design, so the accounts of single servers are
   * optional.
   */
  #addServerCrashes({ world }: Run, scope: Scope): void {
    const { downMax, mayCrash, faults, crashesMax, protocol, crashable = protocol.nodes } = scope;
    if (!(downMax || mayCrash) || !faults.includes('crash') || crashesMax === 0) return;
    for (const node of crashable.filter((name) => !protocol.clients.includes(name))) {
      const crashes = world.nodes.get(node)?.crashes ?? 0;
      this.#open('faults', 'crash of a server', true).count += crashes;
      if (mayCrash && world.nodes.has(node))
        this.#open('faults', `crash of ${node}`, false).count += crashes;
    }
  }

  /** The model did not choose the default faults, so each is required only once it was possible. */
  #requirePossibleFaults({ steps, chosen }: Run, scope: Scope): void {
    for (const fault of defaultFaults(scope.faults)) {
      const entry = this.#entry('faults', fault);
      if (entry?.count === 0)
        entry.required ||= steps.slice(0, chosen).some((step) => wasPossible(fault, step, scope));
    }
  }

  /** Returns the entry of an account, and creates it at zero if it is new. */
  #open(kind: AccountKind, name: string, isRequired: boolean): Entry {
    const entry = this.#entry(kind, name) ?? { kind, name, count: 0, required: false };
    entry.required ||= this.#isSearch && isRequired;
    this.#entries.add(entry);
    this.#entriesByName[kind] ??= new Map();
    this.#entriesByName[kind].set(name, entry);
    return entry;
  }

  #entry(kind: AccountKind, name: string): Entry | undefined {
    return this.#entriesByName[kind]?.get(name);
  }
}

/** A protocol without clients may run by its timers alone. */
function hadWorkload({ world, steps }: Run): boolean {
  const isWork = ({ event }: Applied): boolean => event.type === 'call' || event.type === 'input';
  return world.protocol.clients.length === 0 || steps.some(isWork);
}

/** A fault was possible if allowing it enables more events than allowing no fault does. */
function wasPossible(fault: Fault, { before }: Applied, scope: Scope): boolean {
  const count = (...faults: Fault[]): number => enabledEvents(before, { ...scope, faults }).length;
  return unlessThrown(() => count(fault) > count()) === true;
}
