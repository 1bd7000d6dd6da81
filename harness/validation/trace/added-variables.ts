/**
 * Keeps recorded traces valid when their specification gains a variable. `replay --record` logs
 * every variable in `initial`, so one that such a trace never mentions was added later, and is
 * unknown. In a trace from any other source, `unmentioned: "unchanged"` applies to every variable.
 */
import type { Spec } from '../../tla/spec.ts';
import type { TraceHeader } from './header.ts';
import type { Logged } from './logged.ts';

type Line = Readonly<Record<string, unknown>>;

interface Parts {
  readonly header: TraceHeader;
  readonly initial: readonly Logged[];
  readonly events: Iterable<{ readonly after: readonly Logged[] }>;
}

const recordedHeader =
  /^trace,version,protocol,(revision,)?module,config,unmentioned,(hidden,)?initial$/;
const recordedFields = /^(action|action,args|actions),(state,)?event$/;

/** Whether a line has exactly the form that record.ts writes, with an event of the simulator. */
export function isRecordedLine(line: Line): boolean {
  const { type, node, message, from, ticks } = (line.event ?? {}) as Line;
  const hasSubject = (node ?? message ?? from ?? ticks) !== undefined;
  const isEvent =
    typeof type === 'string' && (hasSubject || type === 'heal' || type === 'startClock');
  return isEvent && recordedFields.test(Object.keys(line).join());
}

/**
 * The variables that a trace of recorded lines never mentions. Empty unless the header is a
 * recorded one too.
 */
export function addedVariables(spec: Spec, { header, initial, events }: Parts): readonly string[] {
  const isRecorded =
    header.unmentioned === 'unchanged' &&
    recordedHeader.test(Object.keys(header).join()) &&
    initial.every(({ place }) => place.steps.length === 0);
  if (!isRecorded) return [];
  const unmentioned = new Set(spec.variables.filter((name) => !header.hidden?.includes(name)));
  const mention = ({ place }: Logged): boolean =>
    unmentioned.delete(spec.variables[place.variable] as string);
  initial.forEach(mention);
  for (const { after } of events) {
    if (unmentioned.size === 0) break;
    after.forEach(mention);
  }
  return [...unmentioned];
}
