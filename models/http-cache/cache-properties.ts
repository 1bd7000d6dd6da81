/**
 * Step properties of every cache and all its pages, by the definitions of reference.ts. The
 * specification covers one page of one cache.
 */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Asker } from '../../impl/http-cache/answer.ts';
import type { Cache, Open } from '../../impl/http-cache/cache-state.ts';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import type { Stored } from '../../impl/http-cache/store.ts';
import { cached } from '../lib/cached.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import {
  ageIn,
  forwardable,
  header,
  isPlainGet,
  isSameVariant,
  isStorable,
  limitsOf,
  normalized,
  updated,
  viewOf,
  withoutNames,
} from './reference.ts';

export const { received, sent } = messageReaders<Message>();

type Step = NodeStep<Cache>;
type Limit = keyof ReturnType<typeof limitsOf>;

const isCache = ({ node }: Pick<Step, 'node'>): boolean => node !== 'origin';
const isSafe = ({ method }: Request): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method);

export function variantFor({ pages }: Cache, request: Request): Stored | undefined {
  const variants = isPlainGet(request) ? pages.get(request.uri) : [];
  return variants?.find((one) => isSameVariant(one.response, one.request, request));
}

function isWithin(cache: Cache, stored: Stored, ...limits: readonly Limit[]): boolean {
  const all = limitsOf(stored.response, cache.setting.isShared);
  return limits.some((limit) => cache.now - stored.born < all[limit]);
}

export const mayServe = (cache: Cache, stored: Stored): boolean =>
  isWithin(cache, stored, 'revalidating', 'failing');

/** The stored response for a request, with its age, if that is below one of the limits. */
function hitFor(cache: Cache, request: Request, ...limits: readonly Limit[]): Response | undefined {
  if (request.method === 'HEAD' && cache.setting.answersHead && limits.includes('revalidating')) {
    const whole = hitFor(cache, { ...request, method: 'GET' }, 'fresh');
    return whole && { ...whole, body: '' };
  }
  const stored = variantFor(cache, request);
  if (stored === undefined || !isWithin(cache, stored, ...limits)) return undefined;
  return updated(stored.response, [['Age', `${cache.now - stored.born}`]]);
}

/** An upstream request that has ended, and its whole response. A timeout counts as a 504. */
interface Ended {
  readonly open: Open;
  readonly response: Response;
  readonly hasFailed: boolean;
}

const endedIn = cached((step: Step): Ended | undefined => {
  const message = received(step, 'Response');
  const id = step.event.type === 'timer' ? step.event.timer.replace('wait ', '') : message?.id;
  const open = id === undefined ? undefined : step.before.open.get(id);
  if (open === undefined) return undefined;
  const given = forwardable(message?.response ?? { status: 504, fields: [], body: '' });
  const old = given.status === 304 && open.old?.response;
  const ageless = old && { ...old, fields: withoutNames(old.fields, ['age']) };
  const response = ageless ? updated(ageless, given.fields) : given;
  return { open, response, hasFailed: given.status >= 500 };
});

export function arrivedIn(step: Pick<Step, 'node' | 'event' | 'effects'>): Asker | undefined {
  if (step.event.type === 'call')
    return { node: step.node, id: '', request: step.event.operation as Request };
  const message = received(step, 'Request');
  return message && { node: message.source, id: message.id, request: message.request };
}

/**
 * The requests that the step must handle, each with the whole response that is due, if there is
 * one.
 */
const dueIn = cached((step: Step): readonly (readonly [Asker, Response | undefined])[] => {
  const { after } = step;
  const arrived = arrivedIn(step);
  if (arrived !== undefined) return [[arrived, hitFor(after, arrived.request, 'revalidating')]];
  const { open, response, hasFailed } = endedIn(step) ?? {};
  const onError: readonly Limit[] = hasFailed ? ['failing'] : [];
  return (open?.askers ?? []).map((asker, index) => [
    asker,
    index === 0
      ? (hitFor(after, asker.request, ...onError) ?? response)
      : hitFor(after, asker.request, 'revalidating', ...onError),
  ]);
});

function repliesAreDue(step: Step): boolean | string {
  const wanted = dueIn(step).flatMap(([{ node, id, request }, whole]): readonly unknown[] => {
    if (whole === undefined) return [];
    const response = normalized(viewOf(request, whole));
    if (node !== step.node) return [[node, id, response]];
    return [response.status < 500 ? response : isSafe(request) ? 'fail' : 'info'];
  });
  const outcome = outcomeIn(step);
  const own = outcome?.type === 'ok' ? normalized(outcome.output as Response) : outcome?.type;
  const others = sent(step, 'Response').map(({ dest, id, response }) => [
    dest,
    id,
    normalized(response),
  ]);
  return sameData(own ? [own] : others, wanted) || `the replies must be ${JSON.stringify(wanted)}`;
}

const openedIn = ({ before, after }: Step): readonly (readonly [string, Open])[] =>
  [...after.open].filter(([id]) => !before.open.has(id));

function missesWait(step: Step): boolean {
  const waiting = [...step.after.open.values()].flatMap(({ askers }) => askers);
  return dueIn(step).every(
    ([asker, whole]) => whole !== undefined || waiting.some((one) => sameData(one, asker)),
  );
}

/** Whether a revalidation of this stored response is among the requests. */
const revalidates = (requests: Iterable<Open>, { request, response }: Stored): boolean =>
  [...requests].some(
    (one) =>
      one.good && one.request.uri === request.uri && isSameVariant(response, request, one.request),
  );

function revalidatesOnce(step: Step): boolean {
  const { after } = step;
  const first = arrivedIn(step) === undefined ? 1 : 0;
  const stale = dueIn(step)
    .slice(first)
    .flatMap(([{ request }]) => variantFor(after, request) ?? [])
    .filter((one) => !isWithin(after, one, 'fresh') && isWithin(after, one, 'revalidating'));
  const requests = [...after.open.values()];
  const background = openedIn(step).filter(([, { askers }]) => askers.length === 0);
  return (
    stale.every((stored) => revalidates(requests, stored)) &&
    background.every(
      ([, one]) =>
        one.old !== undefined &&
        stale.includes(one.old) &&
        !revalidates(requests.slice(0, requests.indexOf(one)), one.old),
    )
  );
}

function upstreamRequestOf(cache: Cache, { request }: Open): Request {
  if (!isPlainGet(request)) return request;
  const old = variantFor(cache, request);
  const fields = request.fields.filter(([name]) => !/^(if-.*|range)$/i.test(name));
  const [etag, date] = ['etag', 'last-modified'].map((name) => old && header(old.response, name));
  if (etag !== undefined) fields.push(['If-None-Match', etag]);
  if (date !== undefined) fields.push(['If-Modified-Since', date]);
  return { ...request, fields };
}

function forwardsWithValidators(step: Step): boolean {
  return sent(step, 'Request').every(({ id, request }) => {
    const open = step.after.open.get(id);
    return open && sameData(normalized(request), normalized(upstreamRequestOf(step.after, open)));
  });
}

function storesOnlyWhatItMay(step: Step): boolean | string {
  const { open, response, hasFailed } = endedIn(step) as Ended;
  const [old, stored] = [step.before, step.after].map((cache) => variantFor(cache, open.request));
  const isAllowed = open.good && isStorable(open.request, response, step.node === 'proxy');
  if (stored === undefined)
    return !isAllowed || hasFailed || step.before.pages.has(open.request.uri) || 'it is not stored';
  if (stored === old) return true;
  if (hasFailed && old !== undefined && mayServe(step.after, old))
    return 'an error replaces a usable page';
  const isAged = stored.born <= open.at - ageIn(response);
  return isAllowed && isAged && sameData(normalized(stored.response), normalized(response));
}

function invalidates(step: Step): boolean {
  const { open, response } = endedIn(step) as Ended;
  if (isSafe(open.request) || response.status >= 400) return true;
  const { uri } = open.request;
  const fills = [...step.after.open.values()].filter(({ request }) => request.uri === uri);
  return !step.after.pages.has(uri) && fills.every(({ good }) => !good);
}

const ends = (step: Step): boolean => isCache(step) && endedIn(step) !== undefined;
const handles = (step: Step): boolean =>
  isCache(step) && (arrivedIn(step) ?? endedIn(step)) !== undefined;

export const cacheProperties: readonly StepProperty[] = [
  stepProperty<Cache>(
    'a request is served from the store exactly when RFC 9111 and 5861 allow it, with the right age, status and range',
    handles,
    repliesAreDue,
  ),
  stepProperty<Cache>('a miss waits for an upstream request', handles, missesWait),
  stepProperty<Cache>(
    'a stale response is served with exactly one revalidation',
    handles,
    revalidatesOnce,
  ),
  stepProperty(
    'a fill carries the validators of the stored response, not those of its user',
    handles,
    forwardsWithValidators,
  ),
  stepProperty(
    'a response is stored as RFC 9111 allows, and never as younger than it is',
    ends,
    storesOnlyWhatItMay,
  ),
  stepProperty(
    'a successful write removes its page, and spoils the fills in flight',
    ends,
    invalidates,
  ),
];
