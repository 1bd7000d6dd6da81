/**
 * Explains why the code cannot take an edge of the spec. Either no event maps to the action; or
 * such events exist but are disabled or ignored in this state; or one leads to a different state.
 * The last case is the most informative, so it takes precedence.
 */

import { describeEvent } from '../../simulation/describe.ts';
import type { Event } from '../../simulation/event.ts';
import type { World } from '../../simulation/world.ts';
import type { Spec } from '../../tla/spec.ts';
import { type NamedAction, showAction } from '../mapping/dictionary.ts';
import { differences, stateLines } from '../mapping/difference.ts';
import type { Session } from '../mapping/session.ts';
import type { Edge } from '../refine/edges.ts';
import type { UntakenEdge } from '../result/result.ts';
import { type Option, optionsIn } from './code-steps.ts';

/** The number of worlds of the state that are examined. */
const worldsMax = 20;
/** The number of differences listed for a step that led to a different state. */
const placesMax = 4;

type Reason = Pick<UntakenEdge, 'why' | 'instead'>;

export interface Asked {
  /** Worlds of the edge's source state. The first one is reached by `events`. */
  readonly worlds: readonly World[];
  readonly events: readonly Event[];
  /** The actions that any event of the run mapped to. */
  readonly named: ReadonlySet<string>;
}

/** Describes an uncovered edge for the result. */
export function untaken(session: Session, edge: Edge, asked: Asked): UntakenEdge {
  return {
    action: edge.action,
    args: edge.text.slice(edge.action.length),
    state: stateLines(session.spec, edge.source).join('\n'),
    events: asked.events,
    ...whyNot(session, edge, asked),
  };
}

function whyNot(session: Session, edge: Edge, { worlds, named }: Asked): Reason {
  let ignored: string | undefined;
  let nearest: { readonly instead: string; readonly distance: number } | undefined;
  for (const world of worlds.slice(0, worldsMax)) {
    for (const option of optionsIn(session, world).options) {
      if (!names(session, option, edge)) continue;
      if (option.answer.kind === 'stutter') {
        ignored ??= `${describeEvent(option.event)} is ${edge.text}, but changes nothing in this state`;
        continue;
      }
      const miss = missed(session.spec, edge, option);
      if (nearest === undefined || miss.distance < nearest.distance) nearest = miss;
    }
  }
  if (nearest !== undefined) return { why: 'led elsewhere', instead: nearest.instead };
  if (ignored !== undefined) return { why: 'not enabled', instead: ignored };
  return named.has(edge.action)
    ? {
        why: 'not enabled',
        instead: `some events map to ${edge.action}, but none of them is enabled in this state`,
      }
    : {
        why: 'no event maps to it',
        instead: `no event in any explored state mapped to ${edge.action}`,
      };
}

/**
 * Whether the event maps to the edge's action. Arguments are compared if the mapping and Next give
 * the same number.
 */
function names(session: Session, { step, answer }: Option, edge: Edge): boolean {
  // An event that changes nothing needs no rule.
  if (session.mapping.actions[step.event.type] === undefined) return false;
  const actions: readonly NamedAction[] =
    answer.kind === 'stutter' ? session.actionsOf(step) : answer.actions;
  return actions.some(
    ({ name, args }) =>
      name === edge.action &&
      (args.length !== edge.args.length || args.every((value, i) => value === edge.args[i])),
  );
}

function missed(spec: Spec, edge: Edge, { event, to, answer }: Option) {
  const different = differences(spec, [edge.target, to]);
  const places = different
    .slice(0, placesMax)
    .map(({ path, values: [wanted, got] }) => `${path} is ${got}, not ${wanted}`);
  const more =
    different.length > placesMax ? [`${different.length - placesMax} more differences`] : [];
  const as =
    answer.kind === 'actions'
      ? answer.actions.map(showAction).join(', then ')
      : 'no step of the specification';
  return {
    distance: different.length,
    instead: `${describeEvent(event)} led to a different state (${as}): ${[...places, ...more].join('; ')}`,
  };
}
