/** The clusters in which the gateway is checked. */
import {
  type FastCheck,
  nodeNames,
  type Protocol,
  setupOf,
  similarNames,
  withSetup,
} from 'lockstep/model';
import { apiGateway } from '../../impl/api-gateway/api-gateway.ts';
import type { Cluster, Limits, Settings } from '../../impl/api-gateway/options.ts';
import type { Route } from '../../impl/api-gateway/routes.ts';
import { secondTicks, symbolic } from './symbolic.ts';

export const routes: readonly Route[] = [
  { method: 'GET', path: '/me', required: ['users'], optional: ['orders'] },
  { method: 'POST', path: '/orders', required: ['orders', 'users'], optional: [] },
  { method: 'GET', path: '/orders/recent', required: ['users'], optional: ['orders'] },
  { method: 'GET', path: '/orders/{id}', required: ['orders'], optional: [] },
  { method: 'PUT', path: '/orders/{id}', required: ['orders'], optional: [] },
  { method: 'DELETE', path: '/orders/{id}', required: ['orders'], optional: [] },
];

/** Routing by regular expressions, to compare with the code's. */
export function expectedRoute(method: string, path: string): Route | 404 | 405 {
  const atPath = routes.filter((_, at) => patterns[at]?.test(path));
  return atPath.find((route) => route.method === method) ?? (atPath.length > 0 ? 405 : 404);
}

const patterns = routes.map(
  ({ path }) => new RegExp(`^${path.replace('{id}', '(?!\\.\\.?$)[^/]+')}$`),
);

export function clusterOf(
  gateways: number,
  instances: number,
  users: readonly string[] = ['ann', 'ben'],
): Cluster {
  return {
    auth: 'auth',
    gateways: nodeNames('g', gateways),
    services: new Map(['users', 'orders'].map((name) => [name, nodeNames(name, instances)])),
    clients: ['alice', 'bob'],
    routes,
    accounts: new Map(
      users.map((user) => [user, { password: `${user}-password`, apiKey: `${user}-key` }]),
    ),
    secret: 'secret',
    cryptography: symbolic,
  };
}

/** How far a clock may be from the true time in random histories. */
export const skewMax = 2;

export const replayed: Settings = {
  ...clusterOf(2, 2),
  tokenTicks: 60,
  sessionTicks: 150,
  lagTicks: 14,
  windowTicks: 9,
  tryTicks: 8,
  triesMax: 2,
  clientTicks: 41,
  secondTicks,
  burst: 3,
  refillTicks: 5,
  sessionsMax: 50,
  callsMax: 50,
};

/** These are constants of the specification, which is compiled for each combination. */
const constants = [
  [2, 60, 150, 14, 2],
  [1, 23, 45, 6, 50],
  [3, 23, 150, 90, 50],
  [1, 60, 45, 14, 1],
  [2, 23, 45, 14, 2],
  [2, 60, 150, 2, 50],
] as const;

/** In a JWT this name needs UTF-8, and both characters in which base64url differs from base64. */
const stem = 'zoë???>>>';

export const drawSetting = (fc: FastCheck) =>
  fc
    .record({
      constants: fc.constantFrom(...constants),
      instances: fc.constantFrom(2, 1, 3),
      users: fc.constantFrom(2, 1).chain((count) => similarNames(fc, count, { stem })),
      windowTicks: fc.constantFrom(9, 4),
      tryTicks: fc.constantFrom(8, 5),
      triesMax: fc.constantFrom(2, 1, 3),
      clientTicks: fc.constantFrom(41, 37),
      burst: fc.constantFrom(3, 1, 2),
      refillTicks: fc.constantFrom(5, 17),
      callsMax: fc.constantFrom(50, 1, 2),
    })
    .map(
      ({
        constants: [gateways, tokenTicks, sessionTicks, lagTicks, sessionsMax],
        ...rest
      }): Drawn => ({
        gateways,
        tokenTicks,
        sessionTicks,
        lagTicks,
        sessionsMax,
        ...rest,
      }),
    );

export interface Drawn extends Omit<Limits, 'secondTicks'> {
  readonly gateways: number;
  readonly instances: number;
  readonly users: readonly string[];
}

export function settingsFor({ gateways, instances, users, ...limits }: Drawn): Settings {
  return { ...clusterOf(gateways, instances, users), ...limits, secondTicks };
}

/** A protocol whose settings the mappings, the workload and the checks can look up. */
export const build = (settings: Settings): Protocol => withSetup(apiGateway(settings), settings);

export const settingsIn = setupOf<Settings>;
