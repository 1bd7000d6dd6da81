/** For scopes of refine with a finite number of messages: only a server's first election timeout has an effect. */
import type { Effect, Program, Protocol, Step } from 'lockstep/model';
import type { Node } from '../../impl/raft/node-state.ts';

const idle: Effect = { kind: 'setTimer', timer: 'idle', ticks: 1 };

/** Once a server has campaigned or seen a term, the election timer is replaced by one that does nothing, and the other timers are not set. */
function disarmed(step: Step<Node> | undefined): Step<Node> | undefined {
  const server = step?.state.server;
  if (step === undefined || (server?.currentTerm === 0 && server.role === 'Follower')) return step;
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
      input: (node, given) => disarmed(inner.input?.(node, given)),
      synced: (node, tag, outcome) => disarmed(inner.synced?.(node, tag, outcome)),
      timeout: (node, timer) =>
        timer === 'idle'
          ? { state: node, effects: [idle] }
          : disarmed(inner.timeout?.(node, timer)),
    };
  };
  return { ...protocol, program };
}
