/**
 * Revisions of a model. An event list replays exactly only on the code that wrote it, and a trace
 * fits only the specification that it was recorded with. Both files therefore carry the revision of
 * their model. See docs/upgrading.md.
 */

/** One change to a protocol, after which its older event lists or traces may no longer fit. */
export interface Revision {
  /**
   * What changed, as a clause: `a server syncs twice more when it starts`. Reports on older files
   * quote it.
   */
  readonly change: string;
  /**
   * `changed`: the specification refuses steps that it allowed. `replaced`: it has also lost
   * variables or actions.
   */
  readonly specification?: 'changed' | 'replaced';
  /**
   * The new names of timers, by old name. In a name with arguments, such as `retry 3`, only the
   * first word counts.
   */
  readonly timers?: Readonly<Record<string, string>>;
  /** The new names of the specification's variables, by old name. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Converts a drawn setting of the previous revision. */
  // biome-ignore lint/suspicious/noExplicitAny: the old setting has no type any more.
  setting?(old: any): unknown;
}

/** The model that wrote a stored file. A file without a revision has revision 1. */
export interface Provenance {
  readonly protocol?: string;
  readonly revision?: number;
}

interface Revised {
  readonly name: string;
  readonly revisions?: readonly Revision[];
}

export function provenanceOf({ name, revisions = [] }: Revised): Required<Provenance> {
  return { protocol: name, revision: revisions.length + 1 };
}

export function isRevisionNumber(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 1;
}

/**
 * Why the model cannot read a file, as the end of a sentence about that file; undefined if it can.
 */
export function provenanceProblem(model: Revised, stored: Provenance): string | undefined {
  const { protocol, revision } = provenanceOf(model);
  if ((stored.protocol ?? protocol) !== protocol)
    return `is for ${stored.protocol}, not ${protocol}`;
  if ((stored.revision ?? 1) <= revision) return undefined;
  return `was recorded with revision ${stored.revision} of ${protocol}, which is newer than this one (${revision})`;
}

/** The revisions that the model has had since it wrote a file, oldest first. */
export function revisionsSince(model: Revised, { revision = 1 }: Provenance): readonly Revision[] {
  return model.revisions?.slice(revision - 1) ?? [];
}

/** The current name of a timer or a variable, after these revisions. */
export function currentName(
  revisions: readonly Revision[],
  kind: 'timers' | 'variables',
  old: string,
): string {
  return revisions.reduce(
    (name, { [kind]: names = {} }) => (Object.hasOwn(names, name) ? (names[name] as string) : name),
    old,
  );
}

/** Both revisions of an older file, and what changed between them. */
export interface RevisionGap {
  readonly recorded: number;
  readonly current: number;
  readonly changes: readonly string[];
}

export function revisionGap(model: Revised, stored: Provenance): RevisionGap {
  const changes = revisionsSince(model, stored).map(({ change }) => change);
  return { recorded: stored.revision ?? 1, current: provenanceOf(model).revision, changes };
}

export function gapLines({ recorded, current, changes }: RevisionGap): readonly string[] {
  return [
    `Recorded with revision ${recorded} of the protocol, which now has revision ${current}:`,
    ...changes.map((change, index) => `  revision ${recorded + index + 1}: ${change}`),
  ];
}
