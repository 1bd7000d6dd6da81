/** Short names for the moves of scenarios with detectors, and their expected results. */
import {
  type Applied,
  type Event,
  type Move,
  type NodeId,
  type RunCheck,
  timer,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/failure-detector/message.ts';
import { detectorOf } from './mapping.ts';

/** Time passes for this node, and no message arrives. */
export function silence(node: NodeId, beats: number): readonly (Event | Move)[] {
  return Array.from({ length: beats }, () => timer(node, 'beat'));
}

/** Time passes, and messages between these nodes take less than a beat. */
export function calm(beats: number, ...nodes: readonly NodeId[]): readonly (Event | Move)[] {
  const round = [...nodes.map((node) => timer(node, 'beat')), work(...nodes)];
  return [work(...nodes), ...Array.from({ length: beats }, () => round).flat()];
}

/** After a pause, overdue timers fire before any message is read. */
export function resume(node: NodeId): Move {
  return ({ nodes }) => [...(nodes.get(node)?.timers.keys() ?? [])].map((it) => timer(node, it));
}

/** The membership lists of these nodes: `a: b alive 1, c dead 1`. */
export function hasViews(...wanted: readonly string[]): RunCheck {
  return ({ world }) => {
    for (const line of wanted) {
      const [node = ''] = line.split(':');
      const others = [...(detectorOf(world, node)?.members ?? [])].filter(([it]) => it !== node);
      const listed = others.map(
        ([it, { status, incarnation }]) => `${it} ${status} ${incarnation}`,
      );
      const is = `${node}: ${listed.join(', ')}`;
      if (is !== line) return `it is ${is}; wanted: ${line}`;
    }
    return undefined;
  };
}

/** The same, and none of them has declared a node dead in the whole run. */
export function neverDeclaredDead(...wanted: readonly string[]): RunCheck {
  const observers = new Set(wanted.map((line) => line.split(':')[0]));
  return (run) => {
    for (const { after, node } of run.steps)
      for (const [other, { status }] of detectorOf(after, node)?.members ?? [])
        if (status === 'dead' && observers.has(node)) return `${node} declares ${other} dead`;
    return hasViews(...wanted)(run);
  };
}

function sentIn(steps: readonly Applied[]): readonly Message[] {
  const effects = steps.flatMap((step) => step.effects);
  return effects.flatMap((effect) => (effect.kind === 'send' ? (effect.message as Message) : []));
}

/** The number of messages of each type in the last beats, and of the claims in them. */
export function costing(
  beats: number,
  wanted: Partial<Record<Message['type'] | 'claims', number>>,
): RunCheck {
  return ({ steps }) => {
    const begun = steps.flatMap(({ event }, index) => (event.type === 'timer' ? index : []));
    const messages = sentIn(steps.slice(begun.at(-beats)));
    for (const [what, number] of Object.entries(wanted)) {
      const counted =
        what === 'claims'
          ? messages.flatMap(({ claims }) => claims)
          : messages.filter(({ type }) => type === what);
      if (counted.length !== number) return `${what}: ${counted.length}; wanted: ${number}`;
    }
    return undefined;
  };
}

/** No ping is longer than the setting allows, however many updates are pending. */
export const brief =
  (claimsMax: number): RunCheck =>
  ({ steps }) => {
    const pings = sentIn(steps).filter(({ type }) => type === 'Ping');
    const long = pings.find(({ claims }) => claims.length > claimsMax);
    return long && `a ping carries ${long.claims.length} claims`;
  };

/** The local health multiplier of these nodes stays 0 in the whole run. */
export const staysHealthy =
  (...observers: readonly string[]): RunCheck =>
  ({ steps }) => {
    const doubting = steps.find(
      ({ after, node }) =>
        observers.includes(node) && (detectorOf(after, node)?.localHealth ?? 0) > 0,
    );
    return doubting && `${doubting.node} doubts itself`;
  };
