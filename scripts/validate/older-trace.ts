/**
 * A trace of an older revision of its protocol. If the specification has changed since, a rejection
 * proves nothing about the system.
 */
import {
  currentName,
  gapLines,
  type Model,
  provenanceProblem,
  type Revision,
  type RevisionGap,
  revisionGap,
  revisionsSince,
} from '../../harness/conformance/api.ts';
import type { Spec } from '../../harness/tla/api.ts';
import { TraceError, type TraceHeader, type ValidateResult } from '../../harness/validation/api.ts';

/** The result for a trace that the current specification cannot read. */
const unread = {
  seconds: 0,
  events: 0,
  explained: 0,
  states: 0,
  widest: 0,
  surviving: 0,
  unlogged: 0,
  skipped: 0,
  invariants: [],
  properties: [],
  unchecked: [],
  actions: {},
} as const;

/** Gives the variables of a specification the names that they have in the trace. */
export type AsRecorded = <S extends Spec>(spec: S) => S;

type Result = ValidateResult & { readonly skipped: number; readonly older?: RevisionGap };

/**
 * Runs `check`, and corrects its verdict for the revision of the trace. `check` must read the trace
 * with `asRecorded(spec)`. Throws TraceError if the trace is not for this model.
 */
export async function inItsRevision(
  model: Model | undefined,
  header: TraceHeader,
  check: (asRecorded: AsRecorded) => Promise<Result>,
): Promise<Result> {
  // A log that names no protocol is compared with the specification as it is.
  if (model === undefined || (header.protocol ?? header.revision) === undefined)
    return check((spec) => spec);
  const problem = provenanceProblem(model, header);
  if (problem !== undefined) throw new TraceError(`the trace ${problem}`);
  const revisions = revisionsSince(model, header);
  const kinds = revisions.flatMap(({ specification }) => specification ?? []);
  const older = revisionGap(model, header);
  const unknown = (...more: readonly string[]) => {
    const hint = `The current specification rejects the trace. If the system follows revision ${older.current}, put "revision": ${older.current} in the header.`;
    const error = [...gapLines(older), hint, ...more].join('\n');
    return { verdict: 'unknown', reasonCode: 'older-revision', older, error } as const;
  };
  try {
    const result = await check((spec) => withOldNames(spec, revisions));
    return result.verdict === 'violation' && kinds.length > 0
      ? { ...result, ...unknown() }
      : result;
  } catch (error) {
    if (!(error instanceof TraceError && kinds.includes('replaced'))) throw error;
    const module = header.module ?? model.mapping.module;
    return { ...unread, module, ...unknown(error.message.split('\n')[0] ?? '') };
  }
}

function withOldNames<S extends Spec>(spec: S, revisions: readonly Revision[]): S {
  const renamed = revisions.flatMap(({ variables = {} }) => Object.keys(variables));
  if (renamed.length === 0) return spec;
  const variables = spec.variables.map(
    (name) => renamed.find((old) => currentName(revisions, 'variables', old) === name) ?? name,
  );
  return Object.create(spec, { variables: { value: variables } });
}
