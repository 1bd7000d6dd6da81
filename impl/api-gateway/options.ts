/** The options of the API gateway. The defaults are for ticks of 10 ms. */
import type { Cryptography } from '../adapter.ts';
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';
import type { Route } from './routes.ts';

export interface Account {
  readonly password: string;
  readonly apiKey: string;
}

export interface Cluster {
  /** The authorization server. */
  readonly auth: NodeId;
  readonly gateways: readonly NodeId[];
  /** The instances of each service. */
  readonly services: ReadonlyMap<string, readonly NodeId[]>;
  readonly clients: readonly NodeId[];
  readonly routes: readonly Route[];
  readonly accounts: ReadonlyMap<string, Account>;
  /** The authorization server derives all its keys from this. No other node reads it. */
  readonly secret: string;
  readonly cryptography: Cryptography;
}

export interface Limits {
  /** The lifetime of an access token. */
  readonly tokenTicks: number;
  /** The lifetime of a session. Refreshing does not extend it. */
  readonly sessionTicks: number;
  /** The greatest age of a gateway's view, and so the delay of a revocation. */
  readonly lagTicks: number;
  /** How far the time of a signed request may be from the gateway's clock. */
  readonly windowTicks: number;
  /** A gateway waits this long for the authorization server, and for each round of parts. */
  readonly tryTicks: number;
  /** The rounds of an idempotent call. */
  readonly triesMax: number;
  readonly clientTicks: number;
  readonly secondTicks: number;
  /** At each gateway, a user may make `burst` calls at once, and gains one every `refillTicks`. */
  readonly burst: number;
  readonly refillTicks: number;
  /** The sessions that the authorization server holds, including recently revoked ones. */
  readonly sessionsMax: number;
  /** The calls in progress at one gateway. */
  readonly callsMax: number;
}

export type Settings = Cluster & Limits;

const defaults = {
  tokenTicks: 30_000,
  sessionTicks: 360_000,
  lagTicks: 200,
  windowTicks: 3_000,
  tryTicks: 100,
  triesMax: 2,
  clientTicks: 400,
  secondTicks: 100,
  burst: 20,
  refillTicks: 10,
  sessionsMax: 10_000,
  callsMax: 256,
} satisfies Limits;

/** Throws RangeError if an option is out of range. */
export function settingsOf(options: Cluster & Partial<Limits>): Settings {
  const settings = { ...defaults, ...options };
  const limits = Object.keys(defaults).map((name) => [name, settings[name as keyof Limits]]);
  checkPositive({
    ...Object.fromEntries(limits),
    // A second need not be a whole number of ticks.
    secondTicks: Math.ceil(settings.secondTicks),
    'the number of gateways': options.gateways.length,
  });
  for (const { path, required, optional } of options.routes) {
    const all = [...required, ...optional];
    const unknown = all.find((service) => !options.services.get(service)?.length);
    if (unknown !== undefined)
      throw new RangeError(`${path} needs ${unknown}, which has no instance`);
    if (required.length === 0 || new Set(all).size < all.length)
      throw new RangeError(`${path} must have a required service, and no service twice`);
  }
  return settings;
}
