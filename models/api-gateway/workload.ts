/**
 * Clients log in, call, refresh and revoke with any token of the history, so every token is also a
 * stolen one. Some forge.
 */

import { call, type Event, freeClients, input, type World } from 'lockstep/model';
import { requestSignature } from '../../impl/api-gateway/authenticate.ts';
import type {
  ApiCall,
  Operation,
  Result,
  TokenKind,
  Tokens,
} from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import type { Instance } from '../../impl/api-gateway/service.ts';
import type { Sessions } from '../../impl/api-gateway/sessions.ts';
import { cached } from '../lib/cached.ts';
import { stateOf } from '../lib/world.ts';
import { settingsIn } from './cluster.ts';
import { forgeriesOf, symbolic } from './symbolic.ts';

type Target = Pick<ApiCall, 'method' | 'path' | 'body'>;

export function target(line: string, body = ''): Target {
  const [method = '', path = ''] = line.split(' ');
  return { method, path, body };
}

export const login = (user: string, kind: TokenKind): Operation => ({
  type: 'login',
  user,
  password: `${user}-password`,
  kind,
});

export const bearer = (token: string, to: Target = target('GET /me')): ApiCall => ({
  type: 'call',
  credential: { type: 'bearer', token },
  ...to,
});

export function signed(user: string, at: number, to: Target, apiKey = `${user}-key`): ApiCall {
  const signature = requestSignature(symbolic, apiKey, { ...to, at });
  return { type: 'call', credential: { type: 'signature', user, at, signature }, ...to };
}

export const rotateKey: Event = input('auth', { type: 'rotateKey' });
export const deploy = (instance: string, version: number): Event =>
  input(instance, { type: 'deploy', version });

export const lines = [
  'GET /me',
  'POST /orders',
  'GET /orders/7',
  'GET /orders/recent',
  'PUT /orders/recent',
  'DELETE /orders/a',
];
export const wrongLines = [
  'GET /orders',
  'GET /me/',
  'GET /orders/',
  'GET /orders/..',
  'PUT /orders/.',
  'GET /orders/7/8',
  'GET /mem',
  'PUT /me',
  'GET ',
];

export const tokensOf = cached((history: World['history']): readonly Tokens[] =>
  history.flatMap(({ outcome }) => {
    const result = outcome?.type === 'ok' ? (outcome.output as Result) : undefined;
    return result?.type === 'tokens' ? [result] : [];
  }),
);

/** Operations that must be refused, or that are at the edge of the window. */
export function attacks(
  settings: Settings,
  tokens: Tokens | undefined,
  now: number,
): readonly Operation[] {
  const [user = ''] = settings.accounts.keys();
  const to = target('PUT /orders/7', 'a');
  const { windowTicks } = settings;
  const genuine = signed(user, now, to);
  const always: Operation[] = [
    { type: 'login', user, password: '', kind: 'signed' },
    { type: 'login', user: 'root', password: '', kind: 'opaque' },
    signed('root', now, to, ''),
    signed(user, now, to, 'guess'),
    { ...genuine, body: 'b' },
    { ...genuine, path: '/orders/8' },
    { ...genuine, method: 'DELETE' },
    { ...genuine, credential: { ...genuine.credential, at: now + 1 } as ApiCall['credential'] },
    ...[-1, 0, 1, 2].flatMap((late) =>
      [-1, 1].map((sign) => signed(user, now + late + sign * windowTicks, to)),
    ),
    ...['', 'a.b.c', 'bnVsbA.e30.', 'opaque.1.1.99999.'].map((token) => bearer(token)),
    { type: 'revoke', token: 'refresh.1.1.99999.' },
  ];
  if (tokens === undefined) return always;
  const { accessToken, refreshToken } = tokens;
  const forged = accessToken.startsWith('opaque.')
    ? [accessToken.replace(/^(opaque\.\d+\.\d+\.)/, '$19')]
    : Object.values(forgeriesOf(settings, accessToken));
  return [
    ...always,
    ...[...forged, refreshToken, refreshToken.replace('refresh', 'opaque')].map((token) =>
      bearer(token),
    ),
    { type: 'refresh', token: accessToken },
    { type: 'refresh', token: refreshToken.replace(/^refresh\.\d+/, 'refresh.0') },
  ];
}

/** A few operations for each call, so that most are valid, and all come up over many histories. */
function operationsIn(world: World): readonly Operation[] {
  const settings = settingsIn(world);
  const { history } = world;
  const turn = history.length;
  const pick = <T>(items: readonly T[]): T =>
    items[(turn + (history.at(-1)?.invoke ?? 0)) % items.length] as T;
  const user = pick([...settings.accounts.keys()]);
  const all = tokensOf(history);
  const logins = [login(user, 'signed'), login(user, 'opaque')];
  if (all.length === 0) return logins;
  const now = world.clock?.now ?? 0;
  const to = target(pick(lines), `v${turn}`);
  const recent = [all.at(-1) as Tokens, pick(all.slice(-3))];
  const calls = [
    ...recent.map(({ accessToken }) => bearer(accessToken, to)),
    signed(user, now, to),
  ];
  const refreshes = recent.map(
    ({ refreshToken: token }): Operation => ({ type: 'refresh', token }),
  );
  const turns: readonly (() => readonly Operation[])[] = [
    () => calls,
    () => [...refreshes, { type: 'revoke', token: pick(all).refreshToken }],
    () => [...calls, { type: 'keys' }, bearer('', target(pick(wrongLines)))],
    () => logins,
    () => [...calls, pick(attacks(settings, all.at(-1), now))],
    () => [...calls, ...refreshes],
  ];
  return turns[turn % turns.length]?.() ?? [];
}

export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const free = freeClients(world, callsMax);
    if (free.length === 0) return [];
    const turn = world.history.length;
    const instances = [...settingsIn(world).services.values()].flat();
    const instance = instances[turn % instances.length] as string;
    const key = stateOf<Sessions>(world, 'auth')?.key ?? Number.POSITIVE_INFINITY;
    const operations = operationsIn(world);
    return [
      ...free.flatMap((client) => operations.map((operation) => call(client, operation))),
      ...(key <= 1 + turn / 5 ? [rotateKey] : []),
      ...(turn % 3 === 0 && stateOf<Instance>(world, instance)?.version === 1
        ? [deploy(instance, 2)]
        : []),
    ];
  };
}
