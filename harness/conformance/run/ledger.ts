/** Keeps the accounts of one check. Everything that the model declares starts at zero, so what no run reports stays visible. */

import type { Applied } from '../../simulation/apply.ts';
import { enabledEvents } from '../../simulation/enabled.ts';
import type { Fault } from '../../simulation/fault.ts';
import type { Model, Scope } from '../model/model.ts';
import type { Account, AccountKind } from '../result/accounts.ts';
import { accountShortfalls } from '../result/accounts.ts';
import {
  type Declaring,
  declared,
  defaultFaults,
  isRequiredOfRuns,
  survivorName,
} from './declared.ts';
import type { Run } from './run.ts';
import { faultCountsOf, timedCountsOf } from './run-counts.ts';
import { unlessThrown } from './what-if.ts';

type Entry = { -readonly [Key in keyof Account]: Account[Key] };

/** The runs in which a default fault that has not occurred is tested for being possible. The test runs handlers again. */
const probedRunsMax = 3;

export class Ledger {
  readonly #entries = new Map<string, Entry>();
  readonly #models = new WeakSet<Declaring>();
  readonly #isSearch: boolean;
  #probedRuns = 0;

  /** A `search` of the replay scope must reach what the model declares. A `sample`, such as one run or a small scope, need not. */
  constructor(model: Declaring, extent: 'search' | 'sample') {
    this.#isSearch = extent === 'search';
    this.declare(model);
  }

  /** Adds the items of a variation of the model. */
  declare(model: Declaring): void {
    if (this.#models.has(model)) return;
    this.#models.add(model);
    for (const kind of Object.keys(declared) as AccountKind[])
      for (const name of declared[kind](model)) {
        const entry = this.#entry(kind, name) ?? { kind, name, count: 0, required: false };
        entry.required ||= this.#isSearch && isRequiredOfRuns(model, kind, name);
        this.#entries.set(`${kind} ${name}`, entry);
      }
  }

  /** Does nothing for an item that the model does not declare. */
  add(kind: AccountKind, name = '', count: number | boolean = 1): void {
    const entry = this.#entry(kind, name);
    if (entry !== undefined) entry.count += Number(count);
  }

  /** The model with node properties that count their evaluations here, for searches that make no checked runs. */
  counting(model: Model): Model {
    this.declare(model);
    const counted =
      <A extends unknown[], R>(entry: Entry | undefined, check: (...args: A) => R) =>
      (...args: A): R => {
        if (entry !== undefined) entry.count += 1;
        return check(...args);
      };
    return {
      ...model,
      invariants: (model.invariants ?? []).map((each) => ({
        ...each,
        violation: counted(this.#entry('invariants', each.name), each.violation),
      })),
      stepProperties: (model.stepProperties ?? []).map((each) => ({
        ...each,
        holds: counted(this.#entry('stepProperties', each.name), each.holds),
      })),
    };
  }

  /** `model` is the one that the run was checked with, in its variation. A failing run is not counted. */
  addRun(run: Run, model: Model): void {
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
    this.add('settings', '', setting !== undefined);
    this.add('clock', '', world.clock !== undefined);
    if (down?.every((node) => world.nodes.get(node)?.up === false))
      this.add('survives', survivorName(model.replay, down));
    for (const [fault, { injected }] of Object.entries(faultCountsOf(run.steps)))
      this.add('faults', fault, injected);
    if (this.#isSearch && this.#probedRuns++ < probedRunsMax) this.#probe(run, model.replay);
  }

  hasShortfalls(): boolean {
    return accountShortfalls([...this.#entries.values()]).length > 0;
  }

  total(): readonly Account[] {
    return [...this.#entries.values()].map((entry) => ({ ...entry }));
  }

  #addSteps(run: Run, model: Model): void {
    const { world, steps, further = [] } = run;
    this.declare(model);
    for (const [index, name] of declared.specification(model).entries()) {
      const { explained = [] } = [run, ...further][index] ?? {};
      this.add('specification', name, explained.filter(({ kind }) => kind === 'actions').length);
    }
    for (const [name, count] of run.applied ?? [])
      for (const kind of ['invariants', 'stepProperties'] as const) this.add(kind, name, count);
    for (const [name, counts] of timedCountsOf(steps, model))
      this.add('timed', name, counts?.decided);
    this.add('fairness', '', run.wasAtRest === true);
    this.add('messageChecks', 'retries', run.rest !== undefined);
    if (model.replay.faults.includes('duplication'))
      this.add(
        'messageChecks',
        'duplicates',
        steps.some(({ event }) => event.type === 'deliver'),
      );
    for (const [node, { records }] of world.nodes)
      if (records.length > 0 && world.protocol.program(node).compacted) this.add('compaction');
  }

  /** A default fault is required once it was possible. */
  #probe({ steps, chosen }: Run, scope: Scope): void {
    for (const fault of defaultFaults(scope.faults)) {
      const entry = this.#entry('faults', fault);
      if (entry?.count === 0)
        entry.required ||= steps.slice(0, chosen).some((step) => wasPossible(fault, step, scope));
    }
  }

  #entry(kind: AccountKind, name: string): Entry | undefined {
    return this.#entries.get(`${kind} ${name}`);
  }
}

function wasPossible(fault: Fault, { before }: Applied, scope: Scope): boolean {
  const count = (...faults: Fault[]): number => enabledEvents(before, { ...scope, faults }).length;
  return unlessThrown(() => count(fault) > count()) === true;
}
