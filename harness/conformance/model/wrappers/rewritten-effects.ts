/**
 * Wrappers that change the effects of a program: to leave out messages or timers in a scope, or to
 * change the length of a tick.
 */
import type { Effect, NodeId, Protocol, Step, Time } from '../../../../impl/protocol.ts';
import { timerKind } from '../common-properties.ts';

type AnyProgram = ReturnType<Protocol['program']>;
type AnyStep = Step<unknown> | undefined;

/**
 * `state` is the state after the step. The fields of `now` may be read only if the protocol has
 * `readsClock`.
 */
type OfEffect<Result> = (effect: Effect, state: never, now: Time) => Result;

function rewritten(program: AnyProgram, rewrite: OfEffect<readonly Effect[]>): AnyProgram {
  const wrapped =
    (handler: (...all: unknown[]) => AnyStep) =>
    (...all: unknown[]): AnyStep => {
      const step = handler(...all);
      if (step === undefined) return undefined;
      const now = all.at(-1) as Time;
      const lists = step.effects.map((one) => rewrite(one, step.state as never, now));
      // `flatMap` is several times as slow.
      const effects = ([] as Effect[]).concat(...lists);
      return { state: step.state, effects };
    };
  const handlers = Object.entries(program).map(([name, handler]) => [
    name,
    name === 'compacted' || typeof handler !== 'function' ? handler : wrapped(handler),
  ]);
  return Object.fromEntries(handlers);
}

/** The program without the effects that `isDropped` selects. */
export function withoutEffects(program: AnyProgram, isDropped: OfEffect<boolean>): AnyProgram {
  return rewritten(program, (effect, state, now) =>
    isDropped(effect, state, now) ? [] : [effect],
  );
}

/** The protocol in which each effect of a node is replaced by those that `rewrite` returns. */
export function withRewrittenEffects(
  protocol: Protocol,
  rewrite: (effect: Effect, node: NodeId) => readonly Effect[],
): Protocol {
  const programOf = (node: NodeId): AnyProgram =>
    rewritten(protocol.program(node), (effect) => rewrite(effect, node));
  const programs = new Map(protocol.nodes.map((node) => [node, programOf(node)]));
  return { ...protocol, program: (node) => programs.get(node) ?? programOf(node) };
}

/** The protocol that never sets some timers. `isRemoved` gets the first word of a timer's name. */
export function withoutTimers(
  protocol: Protocol,
  isRemoved: (kind: string, node: NodeId) => boolean,
): Protocol {
  return withRewrittenEffects(protocol, (effect, node) =>
    effect.kind === 'setTimer' && isRemoved(timerKind(effect.timer), node) ? [] : [effect],
  );
}

/** The protocol with every timer `factor` times as long, rounded to at least one tick. */
export function withScaledTimers(protocol: Protocol, factor: number): Protocol {
  return withRewrittenEffects(protocol, (effect) => [
    effect.kind === 'setTimer'
      ? { ...effect, ticks: Math.max(1, Math.round(effect.ticks * factor)) }
      : effect,
  ]);
}
