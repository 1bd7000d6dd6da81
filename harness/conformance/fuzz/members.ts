/**
 * The groups of members that nodes name, such as the voters of a configuration. A collection of
 * names may also be the senders of replies. Those begin empty and grow, which tells them apart.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Feature } from '../replay/features.ts';
import type { StateReader } from './relations.ts';

export type Group = readonly NodeId[];

/** Of the groups in one state, such as the configurations in a log, only the last ones count. */
const groupsMax = 3;

export class Members {
  readonly #reader: StateReader;
  /** The groups of the first states, and their paths. */
  readonly #initial = new Set<string>();
  readonly #memberPaths = new Set<Feature>();
  /** The other paths that have had fewer than two names. */
  readonly #replyPaths = new Set<Feature>();
  readonly #known = new WeakMap<object, readonly (readonly [Feature, Group])[]>();

  constructor(reader: StateReader, initialStates: readonly unknown[]) {
    this.#reader = reader;
    for (const state of initialStates)
      reader.groups(state, (path, group) => {
        if (group.length < 2) return;
        this.#memberPaths.add(path);
        this.#initial.add(nameOf(group));
      });
    for (const state of initialStates) this.#groupsIn(state);
  }

  /** The distinct groups in these states. Empty as long as the members have not changed. */
  of(states: readonly unknown[]): readonly Group[] {
    const groups = new Map<string, Group>();
    for (const state of states) {
      const own = this.#groupsIn(state).filter(([path]) => !this.#replyPaths.has(path));
      for (const [, group] of own.slice(-groupsMax)) groups.set(nameOf(group), group);
    }
    const hasChanged = [...groups.keys()].some((name) => !this.#initial.has(name));
    return hasChanged ? [...groups.values()] : [];
  }

  #groupsIn(state: unknown): readonly (readonly [Feature, Group])[] {
    if (typeof state !== 'object' || state === null) return [];
    const known = this.#known.get(state);
    if (known !== undefined) return known;
    const groups: [Feature, Group][] = [];
    this.#reader.groups(state, (path, group) => {
      if (group.length < 2 && !this.#memberPaths.has(path)) this.#replyPaths.add(path);
      else if (group.length > 0) groups.push([path, group]);
    });
    this.#known.set(state, groups);
    return groups;
  }
}

const nameOf = (group: Group): string => group.toSorted().join();

export const majorityOf = ({ length }: Group): number => Math.floor(length / 2) + 1;

/** Whether two of the groups have majorities without a common member. */
export function maySplit(groups: readonly Group[]): boolean {
  return groups.some((a) =>
    groups.some((b) => majorityOf(a) + majorityOf(b) <= new Set([...a, ...b]).size),
  );
}
