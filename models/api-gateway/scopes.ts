/** The settings that random histories draw, and the small scopes of refinement. */

import {
  call,
  defineSettings,
  type Effect,
  type Event,
  freeClients,
  input,
  type Protocol,
  type World,
  withoutEffects,
} from 'lockstep/model';
import type { Message, Operation, TokenKind } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import type { Sessions } from '../../impl/api-gateway/sessions.ts';
import { stateOf } from '../lib/world.ts';
import { build, clusterOf, drawSetting, replayed, settingsFor, skewMax } from './cluster.ts';
import { compositionMapping } from './composition-mapping.ts';
import { realTime, tokensIn } from './mapping.ts';
import { timedOf } from './properties.ts';
import { grantOf } from './symbolic.ts';
import { deploy, login, rotateKey, signed, target } from './workload.ts';

export const settings = defineSettings({
  keptOptions: ['routes', 'secondTicks'],
  draw: drawSetting,
  scope(drawn) {
    const own = settingsFor(drawn);
    return {
      protocol: build(own),
      timed: timedOf(own, skewMax),
      constants: {
        Gateway: new Set(own.gateways),
        Ttl: own.tokenTicks,
        Life: own.sessionTicks,
        Lag: own.lagTicks,
        Capacity: own.sessionsMax,
        Tries: own.triesMax,
      },
    };
  },
});

const small: Settings = {
  ...replayed,
  ...clusterOf(1, 1),
  clients: ['alice'],
  tokenTicks: 2,
  lagTicks: 1,
  sessionsMax: 2,
};

const messageIn = (effect: Effect) =>
  effect.kind === 'send' ? (effect.message as Message) : undefined;

/**
 * The server takes operations as inputs, and sends only tokens, so request numbers and refusals do
 * not multiply the states.
 */
function withDirectOperations(own: Settings): Protocol {
  const protocol = build(own);
  const program = protocol.program('auth');
  const direct: typeof program.input = (state, operation, now) =>
    operation.type === 'rotateKey'
      ? program.input?.(state, operation, now)
      : program.receive(
          state,
          { type: 'Auth', source: 'alice', dest: 'auth', number: 0, operation },
          now,
        );
  const auth = withoutEffects({ ...program, input: direct }, (effect) => {
    const message = messageIn(effect);
    return message?.type === 'Response' && message.result.type !== 'tokens';
  });
  return {
    ...protocol,
    program: (node) => (node === 'auth' ? auth : protocol.program(node)),
    validateInput: (given, node) =>
      node === 'auth' ? undefined : protocol.validateInput?.(given, node),
  };
}

interface SessionBounds {
  readonly kinds: readonly TokenKind[];
  readonly sessionTicks: number;
  readonly serialMax: number;
  readonly keyMax: number;
  readonly timeMax: number;
  /** By default 1. */
  readonly loginsMax?: number;
}

/** Sessions of one user. */
export function sessionScope(config: string, bounds: SessionBounds) {
  const { kinds, sessionTicks, serialMax, keyMax, timeMax, loginsMax = 1 } = bounds;
  const workload = (world: World): readonly Event[] => {
    const elapse: Event[] = realTime(world) < timeMax ? [{ type: 'elapse', ticks: 1 }] : [];
    const server = stateOf<Sessions>(world, 'auth');
    if (server === undefined) return elapse;
    // A revocation that changes nothing would still add a record.
    const affected = tokensIn(world).filter(
      (tokens) => server.sessions.has(grantOf(tokens).session) || server.time < realTime(world),
    );
    const operations = affected.flatMap((tokens): Operation[] => [
      { type: 'revoke', token: tokens.refreshToken },
      ...(grantOf(tokens).serial < serialMax
        ? [{ type: 'refresh', token: tokens.refreshToken } as const]
        : []),
    ]);
    const logins = server.opened < loginsMax ? kinds.map((kind) => login('ann', kind)) : [];
    const inputs = [...logins, ...operations].map((operation) => input('auth', operation));
    return [...elapse, ...inputs, ...(server.key < keyMax ? [rotateKey] : [])];
  };
  return {
    config,
    protocol: withDirectOperations({ ...small, sessionTicks }),
    options: { network: 'set' },
    workload,
    faults: [],
    crashesMax: 0,
    worldsMax: 20_000,
  } as const;
}

/**
 * Calls with an API key, which needs no view: one with two rounds and a crash, one with two
 * versions, or two at once.
 */
export function compositionScope(
  options: World['options'],
  variant: 'Retry' | 'Versions' | 'Calls',
) {
  const clients = variant === 'Calls' ? ['alice', 'bob'] : ['alice'];
  const own = { ...small, clients, callsMax: 2, triesMax: variant === 'Retry' ? 2 : 1 };
  const protocol = build(own);
  const client = withoutEffects(protocol.program('alice'), ({ kind }) => kind === 'setTimer');
  const gateway = withoutEffects(
    protocol.program('g1'),
    (effect) => messageIn(effect)?.type === 'FetchView',
  );
  const lines = ['GET /me', 'POST /orders'];
  const linesOf = (client: string) =>
    lines.filter((_, at) => variant !== 'Calls' || client === clients[at]);
  const workload = (world: World): readonly Event[] => [
    ...freeClients(world, 1).flatMap((client) =>
      linesOf(client).map((line) => call(client, signed('ann', 0, target(line)))),
    ),
    ...(variant === 'Versions' ? ['users1', 'orders1'] : []).map((node) => deploy(node, 2)),
  ];
  return {
    config: `MCCompositionRefine${variant}.cfg`,
    mapping: compositionMapping,
    protocol: {
      ...protocol,
      program: (node: string) =>
        ({ g1: gateway, alice: client, bob: client })[node] ?? protocol.program(node),
    },
    options,
    workload,
    faults: ['reordering', 'crash'],
    crashable: ['g1'],
    crashesMax: variant === 'Retry' ? 1 : 0,
    worldsMax: 20_000,
  } as const;
}
