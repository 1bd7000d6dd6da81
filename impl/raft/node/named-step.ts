/**
 * A step with its action in the specification, and its result. The action is null if the
 * specification lacks the step.
 */
import type { RaftEffect } from '../message.ts';
import type { Server, ServerStep } from '../server.ts';

export interface NamedStep {
  readonly action: readonly [name: string, ...args: unknown[]] | null;
  readonly state: Server;
  readonly effects: readonly RaftEffect[];
}

export function named(
  action: NamedStep['action'],
  step: ServerStep | undefined,
): readonly NamedStep[] {
  return step === undefined ? [] : [{ action, ...step }];
}
