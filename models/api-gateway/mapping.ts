/**
 * The mapping to specs/api-gateway/GatewaySessions.tla. `accepted` is what the code would accept,
 * at every instant.
 */

import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  timeOf,
  type World,
} from 'lockstep/model';
import { introspect } from '../../impl/api-gateway/auth-server.ts';
import { type KnownView, verifyToken } from '../../impl/api-gateway/authenticate.ts';
import type { Gateway } from '../../impl/api-gateway/gateway.ts';
import type { AuthOperation, Message, Tokens, View } from '../../impl/api-gateway/message.ts';
import {
  advanced,
  recoverSessions,
  type SessionRecord,
  type Sessions,
} from '../../impl/api-gateway/sessions.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { stateOf } from '../lib/world.ts';
import { settingsIn } from './cluster.ts';
import { forgeriesOf, grantOf } from './symbolic.ts';

const spec = defineSignature({
  module: 'GatewaySessions',
  variables: ['now', 'skew', 'server', 'issued', 'views', 'view', 'accepted'],
  actions: {
    Login: ['kind'],
    Refresh: ['t'],
    Revoke: ['t'],
    RotateKey: [],
    PublishView: [],
    ReceiveView: ['g', 'v'],
    CrashGateway: ['g'],
    Elapse: ['ticks'],
    Jump: ['n', 'offset'],
  },
});

type Actions = readonly ActionOf<typeof spec>[];

/** Without a simulated clock all nodes have the same time, because no timer is set. */
export const realTime = (world: World): number => world.clock?.now ?? timeOf(world, 'auth').wall;

const viewOf = cached(({ at, keys, revoked }: View | KnownView) => ({
  at,
  keys: new Set(keys.map(({ key }) => key)),
  revoked: new Set(revoked),
}));

const timesOf = (table: ReadonlyMap<number, number>) =>
  new Set([...table].map(([id, at]) => ({ id, at })));

const serverOf = cached(({ sessions, revoked, retired, ...counters }: Sessions) => ({
  ...counters,
  sessions: new Set([...sessions].map(([id, { user: _, ...rest }]) => ({ id, lead: 0, ...rest }))),
  revoked: timesOf(revoked),
  retired: timesOf(retired),
}));

const messagesOf = cached((everSent: World['network']['everSent']) => {
  const all = everSent as readonly Message[];
  const tokens = all.flatMap((one) =>
    one.type === 'Response' && one.result.type === 'tokens' ? [one.result] : [],
  );
  const views = new Set(all.flatMap((one) => (one.type === 'View' ? [viewOf(one.view)] : [])));
  return { tokens, issued: new Set(tokens.map(grantOf)), views };
});

export const tokensIn = (world: World): readonly Tokens[] =>
  messagesOf(world.network.everSent).tokens;

/** For each view, the results so far by time and token. Most events change neither. */
const verdictsOf = cached((_: KnownView) => new Map<string, Map<Tokens, readonly unknown[]>>());

/**
 * Forgeries of a token are tried while the token itself is accepted. The workload presents the
 * others.
 */
function acceptedBy(world: World, gateway: string): ReadonlySet<unknown> {
  const view = stateOf<Gateway>(world, gateway)?.view;
  if (!view) return new Set();
  const settings = settingsIn(world);
  const now = timeOf(world, gateway);
  const moment = `${now.wall} ${now.monotonic}`;
  const accepts = (token: string): boolean => {
    const verdict = verifyToken(settings, view, { token, ...now });
    return typeof verdict === 'object' && 'user' in verdict;
  };
  const pairsOf = (tokens: Tokens): readonly unknown[] => {
    if (grantOf(tokens).kind === 'opaque' || !accepts(tokens.accessToken)) return [];
    const forgeries = forgeriesOf(settings, tokens.accessToken);
    const forged = (['none', 'HS256', 'own key'] as const).filter((name) =>
      accepts(forgeries[name]),
    );
    return ['genuine', ...forged].map((signature) => [grantOf(tokens), signature]);
  };
  const known = verdictsOf(view).get(moment) ?? new Map<Tokens, readonly unknown[]>();
  verdictsOf(view).set(moment, known);
  for (const tokens of tokensIn(world)) if (!known.has(tokens)) known.set(tokens, pairsOf(tokens));
  return new Set(tokensIn(world).flatMap((tokens) => known.get(tokens) ?? []));
}

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const settings = settingsIn(world);
    const { gateways } = settings;
    const { tokens, issued, views } = messagesOf(world.network.everSent);
    const now = realTime(world);
    const records = world.nodes.get('auth')?.records as readonly SessionRecord[];
    const server = stateOf<Sessions>(world, 'auth') ?? recoverSessions(settings, records);
    const { wall } = timeOf(world, 'auth');
    const present = { ...advanced(settings, server, wall), wall };
    const active = tokens.filter((one) => introspect(settings, present, one.accessToken) !== null);
    const knownTo = (gateway: string) => {
      const view = stateOf<Gateway>(world, gateway)?.view;
      const started = now - timeOf(world, gateway).monotonic;
      return view ? { ...viewOf(view), until: started + view.until } : 'None';
    };
    return {
      now,
      skew: mapOf(
        ['auth', ...gateways],
        (node) => (world.clock && world.nodes.get(node)?.clock?.offset) ?? 0,
      ),
      server: serverOf(server),
      issued,
      views,
      view: mapOf(gateways, (gateway) => knownTo(gateway)),
      accepted: new Map([
        ['auth', new Set(active.map((one) => [grantOf(one), 'genuine']))],
        ...gateways.map((gateway) => [gateway, acceptedBy(world, gateway)] as const),
      ]),
    };
  },
  actions: {
    deliver(context) {
      const { node, event, effects } = context;
      const message = event.message as Message;
      // The gateway may have this view already.
      if (message.type === 'View') return orStutter(['ReceiveView', node, viewOf(message.view)]);
      if (message.type === 'FetchView' && effects.length > 0) return ['PublishView'];
      return message.type === 'Auth' ? committed(context, message.operation) : stutter;
    },
    input: (context) => committed(context, context.event.input as AuthOperation),
    call: stutter,
    timer: stutter,
    restart: stutter,
    // A gateway without a view loses nothing.
    crash: ({ node, before }) =>
      settingsIn(before).gateways.includes(node) ? orStutter(['CrashGateway', node]) : stutter,
    jump: ({ event, before }) =>
      ['auth', ...settingsIn(before).gateways].includes(event.node)
        ? ['Jump', event.node, event.offset]
        : stutter,
    elapse({ before, after }) {
      const bits = [...(realTime(after) - realTime(before)).toString(2)].reverse();
      return bits.flatMap((bit, at): Actions => (bit === '1' ? [['Elapse', 2 ** at]] : []));
    },
  },
});

/** A wrong password or a token that was never issued has no action, so it must change nothing. */
function committed(
  { effects, before }: MappingContext,
  operation: AuthOperation | { readonly type: 'rotateKey' },
): Actions {
  if (!effects.some(({ kind }) => kind === 'persist') || operation.type === 'keys') return [];
  if (operation.type === 'rotateKey') return [['RotateKey']];
  if (operation.type === 'login') {
    const isRight =
      settingsIn(before).accounts.get(operation.user)?.password === operation.password;
    return isRight ? [['Login', operation.kind]] : [];
  }
  const tokens = tokensIn(before).find(({ refreshToken }) => refreshToken === operation.token);
  return tokens ? [[operation.type === 'refresh' ? 'Refresh' : 'Revoke', grantOf(tokens)]] : [];
}
