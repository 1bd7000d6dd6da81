/**
 * A scene is a run as plain data for drawing: the steps, the send and delivery of each message,
 * downtimes, partitions and client calls. The diagrams, the SARIF flow and the report's table are
 * built from it alone.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { EventType } from '../../simulation/event.ts';

/** Lines and columns from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column?: number;
}

/** One event, with its spec action and its function. */
export interface SceneStep {
  /** The node that takes the step; '' for an event of the whole network. */
  readonly node: NodeId;
  readonly type: EventType;
  /** The true time after the step, in a run on a clock. */
  readonly at?: number;
  readonly event: string;
  /** The content of the event, and its effects. */
  readonly effect: string;
  /** The spec actions, in TLA+ syntax. Absent for a stuttering step. */
  readonly action?: string;
  /** The specification does not allow it. */
  readonly forbidden?: true;
  readonly tla?: Place;
  /**
   * The function. Also set for a step that a crash interrupted before the specification saw any of
   * it.
   */
  readonly code?: Place & { readonly name: string };
}

/** The event with its time, if it has one: `t=12 timer retry`. */
export function timedEvent({ at, event }: SceneStep): string {
  return at === undefined ? event : `t=${at} ${event}`;
}

/** One copy of a message. Steps are named by their index in `Scene.steps`. */
export interface Arrow {
  readonly label: string;
  readonly content: string;
  readonly source: NodeId;
  readonly dest: NodeId;
  readonly sent: number;
  /** Absent if the message is still in flight when the run ends. */
  readonly ended?: number;
  readonly fate: 'delivered' | 'dropped' | 'under way';
}

/** An interval of steps. `to` is absent if it lasts to the end. */
export interface Stretch {
  readonly from: number;
  readonly to?: number;
}

export interface Scene {
  readonly nodes: readonly NodeId[];
  readonly steps: readonly SceneStep[];
  readonly arrows: readonly Arrow[];
  readonly down: readonly (Stretch & { readonly node: NodeId })[];
  readonly cut: readonly (Stretch & { readonly links: string })[];
  readonly calls: readonly (Stretch & {
    readonly node: NodeId;
    readonly call: string;
    readonly outcome: string;
  })[];
  /** The index of the first step of settling, if there is one. */
  readonly settles?: number;
}
