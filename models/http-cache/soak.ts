/**
 * The soak of HTTP caching: variants, private pages, conditional writes and generated requests, and
 * an origin that falls silent.
 */
import { defineSoak, input, type SoakClientView, type SoakView } from 'lockstep/model';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import type { Request, Response, Written } from '../../impl/http-cache/message.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import { type Fields, fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { build, secondTicks, defaultTimeoutTicks as timeoutTicks } from './checks.ts';
import { withGateway } from './gateway.ts';
import { generated, generatedRequest } from './generated-requests.ts';
import { siteWith } from './settings.ts';
import { ownPages } from './soak-condition.ts';

const origin = 'origin';
const proxy = 'proxy';
const clients = ['alice', 'bob', 'carol', 'dave'];
const uris = ['a', 'a/b', 'ab'];

const stale = 'stale-if-error=3600';
const both = 'accept-language={accept-language} cookie={cookie}';

/**
 * Each page says correctly on which fields of the request its text depends, in one of the ways that
 * HTTP allows.
 */
const pages: readonly (readonly [text: string, ...fields: Fields])[] = [
  ['all', ['Cache-Control', `max-age=1, ${stale}`]],
  ['all', ['Cache-Control', 'max-age=2, stale-while-revalidate=2'], ['cache-control', stale]],
  [both, ['Cache-Control', `max-age=3, ${stale}`], ['Vary', 'Accept-Language, Cookie']],
  [both, ['Vary', 'accept-language'], ['Cache-Control', `max-age=3, ${stale}`], ['VARY', 'Cookie']],
  [both, ['Cache-Control', 'max-age=3'], ['Cache-Control', 'Private']],
  [both, ['Cache-Control', 'no-store, max-age=3']],
];

/**
 * A page that never changes. Clients ask for it once they have recovered, so the proxy has
 * something to serve in the next outage.
 */
const staticPage: Written = {
  type: 'written',
  uri: `${generated}static`,
  fields: [['Cache-Control', `max-age=1, ${stale}`]],
  body: 'static',
  date: 0,
};
const site = [...siteWith(`${generated}a`), staticPage];

/** Two users share each language, and each has a cookie. */
const fieldsOf = (user: string): Fields => [
  ['Accept-Language', clients.indexOf(user) % 2 ? 'de' : 'en'],
  ['Cookie', user],
];

const isOriginSilent = ({ faulty, state }: SoakView): boolean =>
  faulty.includes(origin) && state(origin) !== undefined;

/** A request for a response that the proxy has stored with `stale-if-error`. */
function storedRequest({ state, random }: SoakClientView): Request | undefined {
  const stored = [...(state<Cache>(proxy)?.pages.values() ?? [])].flat();
  const usable = stored.filter(({ policy }) => policy.ifError > 3000);
  return usable.length === 0 ? undefined : random.pick(usable).request;
}

function requestFor(view: SoakClientView): Request | undefined {
  const { client, random, sequence, last } = view;
  if (isOriginSilent(view)) return storedRequest(view);
  if (random.chance(0.7)) {
    const uri = generated + random.pick(['a', 'a', 'a', 'ab']);
    const context = { uri, text: `v${sequence}`, origin: view.state<Origin>(origin) };
    return generatedRequest((all) => random.pick(all), context);
  }
  const fields = fieldsOf(client);
  if (random.chance(0.8))
    return { method: random.chance(0.9) ? 'GET' : 'HEAD', uri: random.pick(uris), fields };
  // A write follows up on the user's last request, whose ETag may be out of date.
  const uri = uris.find((one) => one === (last?.operation as Request | undefined)?.uri) ?? 'a';
  const seen = last?.outcome?.type === 'ok' ? (last.outcome.output as Response).fields : [];
  const etag = fieldOf(seen, 'etag') ?? '"none"';
  const tags = random.pick([etag, `W/${etag}`, `"other", ${etag}`, '"other"', '*']);
  const condition: Fields = random.chance(0.5)
    ? []
    : [[random.pick(['If-Match', 'If-None-Match']), tags]];
  if (random.chance(0.1)) return { method: 'DELETE', uri, fields: [...fields, ...condition] };
  const [text, ...about] = random.pick(pages);
  const body = `v${sequence} ${text}`;
  return { method: 'PUT', uri, fields: [...fields, ...condition, ...about], body };
}

const thinkTicksMax = 80;
/** The way to the origin and back, twice if the response for another user did not fit. */
const callTicks = 6;
/** The proxy answers within two timeouts, and the browser waits a little longer than that. */
const failedTicks = 2 * timeoutTicks + secondTicks;

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      capacity: fc.constantFrom(2, 8, 1, 3),
      answersHead: fc.constantFrom(true, true, false),
      datesPages: fc.constantFrom(true, true, false),
    }),
  cluster: (setting) => withGateway(build({ origin, proxy, clients, site, ...setting })),
  // Generated requests ask the gateway for errors. Only a timeout is a failure of the service.
  isSuccess: (outcome) => outcome.type === 'ok' || /^status (?!504)/.test(outcome.reason),
  memory: () => ({ calledInRecovery: new Set<string>() }),
  load(view) {
    const {
      client,
      last,
      phase,
      memory: { calledInRecovery },
    } = view;
    const hasRecovered = calledInRecovery.has(client) && last?.outcome?.type === 'ok';
    if (phase === 'recovery') calledInRecovery.add(client);
    else calledInRecovery.delete(client);
    if (phase !== 'recovery' || !hasRecovered) return requestFor(view);
    return { method: 'GET', uri: staticPage.uri, fields: fieldsOf(client) };
  },
  thinkTicks: [0, thinkTicksMax],
  operatorTicks: 50,
  // Browsers lose their pages during an outage, or their own stale copies would hide what the proxy
  // does.
  operator(view) {
    const { random, isLoaded, phase } = view;
    if (isOriginSilent(view)) return clients.map((node) => input(node, { type: 'evict' }));
    if (!isLoaded || phase === 'recovery' || random.chance(0.9)) return [];
    return [input(random.pick([proxy, ...clients]), { type: 'evict' })];
  },
  finalReads: ({ client }) => uris.map((uri) => ({ method: 'GET', uri, fields: fieldsOf(client) })),
  survives: [{ kind: 'node isolated', among: [origin] }],
  recoversFrom: [
    { kind: 'node down', among: [proxy] },
    { kind: 'node down', among: [origin], ticks: 8 * timeoutTicks },
    { kind: 'network outage', ticks: timeoutTicks },
  ],
  ticks: timeoutTicks,
  runs: 5,
  condition: ownPages,
  stress: { extended: true, build: (options) => withGateway(build(options)) },
  bounds: {
    // The open call fails, and the next one may join a request that was lost.
    recoveryTicks: failedTicks + thinkTicksMax + timeoutTicks + callTicks,
    // The open call fails, and the next one gets the stale page after one timeout.
    failoverTicks: failedTicks + thinkTicksMax + timeoutTicks + callTicks,
    // A request may join one that was lost in the phase before.
    starvationTicks: timeoutTicks + callTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // The caches are anywhere between empty and full.
    stateGrowth: { factor: 1.5, slackBytes: 10_000 },
    diskGrowth: { factor: 1.5, slackBytes: 1000 },
  },
});
