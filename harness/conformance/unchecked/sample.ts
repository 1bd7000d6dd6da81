/**
 * Collects what a sample of runs contains: the fields that change, the message types and the
 * timers, each with some steps.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import type { Model } from '../model/model.ts';
import { fieldsOf, lookUp, roleOf } from './state-fields.ts';

/** A run, and the model in its variation. */
export interface SampledRun {
  readonly model: Model;
  readonly initial: World;
  readonly steps: readonly Applied[];
}

export interface Occurrence {
  readonly run: SampledRun;
  readonly step: Applied;
}

/** A step that gave a field a new value, and another value that the field has had. */
export interface Change extends Occurrence {
  readonly keys: readonly unknown[];
  readonly other: unknown;
}

export interface Role {
  readonly nodes: readonly NodeId[];
  /** By path. */
  readonly changes: Map<string, Change[]>;
  /** The first value of each field. */
  readonly first: Map<string, unknown>;
}

export class Sample {
  readonly runs: readonly SampledRun[];
  readonly roles = new Map<string, Role>();
  /** The steps that send or receive each type of message, and those that set or fire each timer. */
  readonly messages = new Map<string, Occurrence[]>();
  readonly timers = new Map<string, Occurrence[]>();

  constructor(runs: readonly SampledRun[]) {
    this.runs = runs;
    for (const run of runs) {
      for (const step of run.steps) {
        if (step.ignored || !run.initial.nodes.has(step.node)) continue;
        this.#addChanges({ run, step });
        this.#addTraffic({ run, step });
      }
    }
  }

  #addChanges({ run, step }: Occurrence): void {
    const stateIn = ({ nodes }: World): unknown => nodes.get(step.node)?.state;
    // A restart is compared with the first start.
    const was = stateIn(step.before) ?? stateIn(run.initial);
    const is = stateIn(step.after);
    if (was === is || is === undefined) return;
    const { changes, first } = this.#roleOf(run.initial, step.node);
    for (const { path, keys, value } of fieldsOf(is, run.initial.protocol.nodes)) {
      if (!first.has(path)) first.set(path, value);
      // A field of a new record is compared with the same field of an earlier one.
      const [other] = [...lookUp(was, keys), first.get(path)];
      if (!isSame(value, other)) append(changes, path, { run, step, keys, other });
    }
  }

  #roleOf({ nodes }: World, node: NodeId): Role {
    const key = roleOf(nodes.get(node)?.state);
    const role = this.roles.get(key) ?? {
      nodes: [...nodes.keys()].filter((each) => roleOf(nodes.get(each)?.state) === key),
      changes: new Map(),
      first: new Map(),
    };
    this.roles.set(key, role);
    return role;
  }

  #addTraffic(occurrence: Occurrence): void {
    const { event, effects, before } = occurrence.step;
    const { nodes } = before.protocol;
    if (event.type === 'deliver') append(this.messages, event.message.type, occurrence);
    if (event.type === 'timer') append(this.timers, timerKind(event.timer, nodes), occurrence);
    for (const effect of effects) {
      if (effect.kind === 'send') append(this.messages, effect.message.type, occurrence);
      if (effect.kind === 'setTimer')
        append(this.timers, timerKind(effect.timer, nodes), occurrence);
    }
  }
}

/** A timer's name without its parameters: `retry 3` is `retry *`, and `lease:x` is `lease:*`. */
export function timerKind(timer: string, nodes: readonly NodeId[]): string {
  return timer
    .replace(/([:/]).*$/s, '$1*')
    .split(' ')
    .map((word, i) => (i > 0 && (nodes.includes(word) || /\d|^.?$/.test(word)) ? '*' : word))
    .join(' ')
    .replace(/\d+/g, '*');
}

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key) ?? [];
  list.push(item);
  lists.set(key, list);
}

/** At most `count` items, evenly spaced. */
export function spread<T>(items: readonly T[], count: number): readonly T[] {
  const stride = Math.ceil(items.length / count);
  return items.filter((_, index) => index % stride === 0);
}

/**
 * Whether a function of the model gives another result for altered input, or throws only for that.
 */
export function differs<T>(compute: (input: T) => unknown, original: T, altered: T): boolean {
  const attempt = (input: T): unknown => {
    try {
      return { result: compute(input) };
    } catch {
      return 'threw';
    }
  };
  return !isSame(attempt(original), attempt(altered));
}

/** What is not plain data cannot be compared, and counts as the same. */
function isSame(a: unknown, b: unknown): boolean {
  try {
    return sameData(a, b);
  } catch (error) {
    if (error instanceof TypeError) return true;
    throw error;
  }
}
