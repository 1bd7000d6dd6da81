/**
 * A run as a space-time diagram, in plain data: a lane for each node that takes part, and a row for
 * each stop.
 */
import { sceneOf } from '../../harness/conformance/explain/scene-of-run.ts';
import type { Arrow } from '../../harness/conformance/result/scene.ts';
import type { Applied } from '../../harness/simulation/apply.ts';
import type { State } from '../../harness/tla/spec.ts';
import { type Phase, phasesOf } from './lanes.ts';
import type { Play } from './player.ts';
import { sentenceOf } from './sentences.ts';
import { plainText } from './words.ts';

export interface Lane {
  readonly node: string;
  readonly phases: readonly Phase[];
}

export interface Row {
  readonly node: string;
  readonly sentence: string;
  readonly type: Applied['event']['type'];
  /** A check fails here. */
  readonly isBad: boolean;
}

export interface Diagram {
  readonly kind: 'diagram';
  readonly lanes: readonly Lane[];
  readonly rows: readonly Row[];
  /** `sent` and `ended` are rows. A step that is no stop lies halfway between two rows. */
  readonly arrows: readonly Arrow[];
  /** The names of all phases, whose order decides their colours. */
  readonly phases: readonly string[];
}

/**
 * For a stop at which a disk sync completes: the hidden step of the same node that began it. The
 * two are shown as one.
 */
export function causeOf(
  steps: readonly Applied[],
  stops: readonly number[],
  stop: number,
): number | undefined {
  const index = stops[stop] ?? 0;
  const { event, node } = steps[index] as Applied;
  if (event.type !== 'sync') return undefined;
  const since = stops.slice(0, stop).findLast((each) => steps[each]?.node === node) ?? -1;
  const offset = steps
    .slice(since + 1, index)
    .findLastIndex(
      (step) =>
        step.node === node &&
        step.event.type !== 'sync' &&
        step.effects.some(({ kind }) => kind === 'sync'),
    );
  return offset < 0 ? undefined : since + 1 + offset;
}

/** `states`: the initial state, and that of each stop. */
export function diagramOf(
  { session, run, findings, data }: Play,
  stops: readonly number[],
  states: readonly (State | undefined)[],
): Diagram {
  const scene = sceneOf(session, run, () => undefined);
  const steps = stops.map((index) => run.steps[index] as Applied);
  const synced = new Map(stops.map((_, row) => [causeOf(run.steps, stops, row), row]));
  const rowOf = (index: number): number => {
    if (synced.has(index)) return synced.get(index) as number;
    const next = stops.findIndex((stop) => stop >= index);
    if (next < 0) return stops.length - 0.5;
    return stops[next] === index ? next : next - 0.5;
  };
  const arrows = scene.arrows
    .filter(({ ended }) => ended === undefined || ended >= (stops[0] ?? 0))
    .map((arrow) => ({
      ...arrow,
      sent: rowOf(arrow.sent),
      ...(arrow.ended === undefined ? {} : { ended: rowOf(arrow.ended) }),
    }));
  const active = new Set([
    ...steps.map(({ node }) => node),
    ...arrows.flatMap(({ source, dest }) => [source, dest]),
  ]);
  const nodes = scene.nodes.filter((node) => active.has(node));
  const phases = phasesOf({ session, run: { initial: run.initial, steps }, states }, nodes);
  return {
    kind: 'diagram',
    lanes: nodes.map((node) => ({ node, phases: phases.get(node) ?? [] })),
    rows: steps.map((step, row) => ({
      node: step.node,
      sentence: plainText(sentenceOf(step)),
      type: step.event.type,
      isBad: findings.some(({ index }) => index === stops[row]),
    })),
    arrows,
    phases: data.phases,
  };
}
