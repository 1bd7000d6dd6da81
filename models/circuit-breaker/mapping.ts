/**
 * The mapping to specs/circuit-breaker/CircuitBreaker.tla, from the breaker's state and the
 * messages that were sent. The specification calls Alice's first call `alice 1`.
 */
import {
  defineSignature,
  type Effect,
  type MappedOf,
  orStutter,
  setupOf,
  stutter,
  type World,
} from 'lockstep/model';
import type { Caller, Message } from '../../impl/circuit-breaker/message.ts';
import type { ShardFault } from '../../impl/circuit-breaker/service.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { breakerOf, everSent, failingIn, type Setup } from './scopes.ts';

const spec = defineSignature({
  module: 'CircuitBreaker',
  variables: ['healthy', 'circuit', 'used', 'target', 'over', 'answers'],
  actions: {
    Begin: ['c', 's'],
    Reject: ['c', 's'],
    Result: ['c', 'ok'],
    Timeout: ['c'],
    CoolDown: ['s'],
    Crash: [],
    Serve: ['c'],
    Fail: ['s'],
    Recover: ['s'],
  },
});
type Mapped = MappedOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { shards, specShards = shards } = setupOf<Setup>(world);
    const codeName = (shard: string) => shards[specShards.indexOf(shard)] as string;
    const known = breakerOf(world)?.circuits.known ?? new Map<string, undefined>();
    const calls = [...(breakerOf(world)?.calls.values() ?? [])].map((call) => ({
      name: nameOf(call),
      ticket: call.ticket,
    }));
    const isInFlight = (name: string) => calls.some((call) => call.name === name);
    const rejected = everSent(world, 'Answer')
      .filter(({ ending }) => ending.type === 'rejected')
      .map(({ dest: client, number }) => nameOf({ client, number }));
    const begun = everSent(world, 'Request').map(nameOf);
    return {
      healthy: new Set(specShards.filter((shard) => !failingIn(world).has(codeName(shard)))),
      circuit: new Map(
        specShards.map((shard) => {
          const circuit = known.get(codeName(shard));
          const current = calls.filter(
            ({ ticket }) => ticket.shard === codeName(shard) && ticket.epoch === circuit?.epoch,
          );
          return [
            shard,
            {
              mode: circuit?.mode ?? 'closed',
              failures: new Set(circuit?.failures),
              passed: circuit?.probesPassed ?? 0,
              current: new Set(current.map(({ name }) => name)),
            },
          ];
        }),
      ),
      used: [...(breakerOf(world)?.circuits.byUse.values() ?? [])].map((one) => inSpec(world, one)),
      target: new Map(calls.map(({ name, ticket }) => [name, inSpec(world, ticket.shard)])),
      over: new Set([...begun, ...rejected].filter((name) => !isInFlight(name))),
      answers: new Set(
        everSent(world, 'Result')
          .map((result) => ({ call: nameOf(result), ok: result.reply.type === 'ok' }))
          .filter(({ call }) => isInFlight(call)),
      ),
    };
  },

  actions: {
    deliver: ({ event, effects, before }) => received(before, event.message as Message, effects),
    timer({ event, node, before }) {
      if (node !== 'breaker') return stutter;
      const [what, subject] = timerParts(event.timer);
      if (what === 'cool') return ['CoolDown', inSpec(before, subject)];
      const call = breakerOf(before)?.calls.get(subject);
      return call === undefined ? stutter : ['Timeout', nameOf(call)];
    },
    call: stutter,
    input({ event, before }) {
      const { type, shard } = event.input as ShardFault;
      return [type === 'fail' ? 'Fail' : 'Recover', inSpec(before, shard)];
    },
    crash: ({ node, before }) => crashed(node, before),
    restart: stutter,
  },
});

const nameOf = ({ client, number }: Caller): string => `${client} ${number}`;

function inSpec(world: World, shard: string): string {
  const { shards, specShards = shards } = setupOf<Setup>(world);
  return specShards[shards.indexOf(shard)] ?? shard;
}

function received(world: World, message: Message, effects: readonly Effect[]): Mapped {
  const types = effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message.type] : []));
  switch (message.type) {
    case 'Ask': {
      const name = nameOf({ client: message.source, number: message.number });
      if (types.includes('Request')) return ['Begin', name, inSpec(world, message.shard)];
      return types.includes('Answer') ? ['Reject', name, inSpec(world, message.shard)] : stutter;
    }
    case 'Request':
      // The call may have ended meanwhile, and its answer is then in no variable.
      return types.includes('Result') ? orStutter(['Serve', nameOf(message)]) : stutter;
    case 'Result':
      return ['Result', nameOf(message), message.reply.type === 'ok'];
    default:
      return stutter;
  }
}

/** The service restarts with all shards healthy. */
function crashed(node: string, before: World): Mapped {
  if (node === 'breaker') return ['Crash'];
  return node === 'service'
    ? [...failingIn(before)].map((shard) => ['Recover', inSpec(before, shard)])
    : stutter;
}
