/** For exhaustive scopes that leave out a message or a timer, or that stand in for a node that they lack. */
import type { Effect, NodeId, Protocol, Step } from 'lockstep/model';

type AnyStep = Step<unknown> | undefined;

/** The protocol in which each effect of a node is replaced by those that `rewrite` returns. */
export function withRewrittenEffects(
  protocol: Protocol,
  rewrite: (effect: Effect, node: NodeId) => readonly Effect[],
): Protocol {
  const programOf = (node: NodeId): ReturnType<Protocol['program']> => {
    const rewritten =
      (handler: (...all: unknown[]) => AnyStep) =>
      (...all: unknown[]): AnyStep => {
        const step = handler(...all);
        return step && { ...step, effects: step.effects.flatMap((one) => rewrite(one, node)) };
      };
    return Object.fromEntries(
      Object.entries(protocol.program(node)).map(([name, handler]) => [
        name,
        name === 'compacted' ? handler : rewritten(handler),
      ]),
    ) as ReturnType<Protocol['program']>;
  };
  const programs = new Map(protocol.nodes.map((node) => [node, programOf(node)]));
  return { ...protocol, program: (node) => programs.get(node) ?? protocol.program(node) };
}
