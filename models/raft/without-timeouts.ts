/** For scopes of refine with a finite number of messages: only election timeouts of term 0 have an effect. */
import type { Effect, Program, Protocol, Step } from 'lockstep/model';
import type { Node } from '../../impl/raft/node-state.ts';

const idle: Effect = { kind: 'setTimer', timer: 'idle', ticks: 1 };

/** From the first term on, the election timer is replaced by one that does nothing, and the other timers are not set. */
function disarmed(step: Step<Node> | undefined): Step<Node> | undefined {
  if (step === undefined || step.state.server?.currentTerm === 0) return step;
  const effects = step.effects.flatMap((effect): readonly Effect[] => {
    if (effect.kind !== 'setTimer') return [effect];
    return effect.timer === 'election' ? [idle] : [];
  });
  return { ...step, effects };
}

export function withoutTimeouts(protocol: Protocol): Protocol {
  const program = (name: string): Program<Node> => {
    const inner = protocol.program(name);
    return {
      start: inner.start,
      call: (node, operation) => disarmed(inner.call?.(node, operation)),
      receive: (node, message) => disarmed(inner.receive(node, message)),
      synced: (node, tag, outcome) => disarmed(inner.synced?.(node, tag, outcome)),
      timeout: (node, timer) =>
        timer === 'idle'
          ? { state: node, effects: [idle] }
          : disarmed(inner.timeout?.(node, timer)),
    };
  };
  return { ...protocol, program };
}
