/**
 * Invariants and step properties of every cache and all its pages, by the definitions of reference.ts. The specification covers
 * one page of one cache.
 */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Asker } from '../../impl/http-cache/answer.ts';
import type { Cache, Open } from '../../impl/http-cache/cache-state.ts';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import type { Stored } from '../../impl/http-cache/store.ts';
import { cached } from '../lib/cached.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import {
  ageIn,
  dateIn,
  forwardable,
  header,
  isPlainGet,
  isSameVariant,
  isStorable,
  limitsOf,
  namesIn,
  normalized,
  updated,
  viewOf,
} from './reference.ts';

export const { received, sent } = messageReaders<Message>();

type Step = NodeStep<Cache>;
type Limit = keyof ReturnType<typeof limitsOf>;

const isCache = ({ node }: Pick<Step, 'node'>): boolean => node !== 'origin';
const isSafe = ({ method }: Request): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method);

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Cache>(
    'pages and their variants fit the capacity, and each page is queued once',
    (_, node) => isCache({ node }),
    ({ pages, queue, setting: { capacity } }) =>
      pages.size <= capacity &&
      [...pages.values()].every(({ length }) => length <= capacity) &&
      sameData([...queue.values()].sort(), [...pages.keys()].sort()),
  ),
];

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
  const isValidated = given.status === 304 && open.old !== undefined;
  const response = isValidated ? updated(open.old.response, given.fields) : given;
  return { open, response, hasFailed: given.status >= 500 };
});

export function arrivedIn(step: Pick<Step, 'node' | 'event' | 'effects'>): Asker | undefined {
  if (step.event.type === 'call')
    return { node: step.node, id: '', request: step.event.operation as Request };
  const message = received(step, 'Request');
  return message && { node: message.source, id: message.id, request: message.request };
}

/** The requests that the step must handle, each with the whole response that is due, if there is one. */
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

/** Only a new request is collapsed. One that has waited already would otherwise wait for n responses, or n timeouts. */
function missesWait(step: Step): boolean | string {
  const arrived = arrivedIn(step);
  const isFillFor = (request: Request, one: Open): boolean =>
    isPlainGet(request) && one.good && one.askers.length > 0 && one.request.uri === request.uri;
  const [joined] =
    [...step.before.open].find(([, one]) => arrived && isFillFor(arrived.request, one)) ?? [];
  const misses = dueIn(step).flatMap(([asker, whole]) => (whole === undefined ? [asker] : []));
  const forwarded = openedIn(step).flatMap(([, { askers }]) => (askers.length > 0 ? [askers] : []));
  const isWaitingRight = [...step.before.open].every(([id, { askers }]) => {
    const wanted = id === joined ? [...askers, ...misses] : askers;
    const next = step.after.open.get(id);
    return next === undefined
      ? endedIn(step)?.open.askers === askers
      : sameData(next.askers, wanted);
  });
  const alone = joined === undefined ? misses.map((asker) => [asker]) : [];
  return isWaitingRight && sameData(forwarded, alone);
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

function upstreamRequestOf({ request, old }: Open): Request {
  if (!isPlainGet(request)) return request;
  const fields = request.fields.filter(([name]) => !/^(if-.*|range)$/i.test(name));
  const [etag, date] = ['etag', 'last-modified'].map((name) => old && header(old.response, name));
  if (etag !== undefined) fields.push(['If-None-Match', etag]);
  if (date !== undefined) fields.push(['If-Modified-Since', date]);
  return { ...request, fields };
}

function forwardsRight(step: Step): boolean | string {
  const { before, after } = step;
  const opened = openedIn(step);
  const wanted = opened.map(([id, open]) => [id, normalized(upstreamRequestOf(open))]);
  const requests = sent(step, 'Request').map(({ id, request }) => [id, normalized(request)]);
  if (!sameData(requests, wanted)) return `the requests must be ${JSON.stringify(wanted)}`;
  return (
    opened.every(([id, { request, at, good, old }], index) => {
      const isNew = sameData(id.split(/\D+/).map(Number), [
        before.starts,
        before.asked + index + 1,
      ]);
      return (
        isNew &&
        at === after.now &&
        good === isPlainGet(request) &&
        old === variantFor(after, request)
      );
    }) && after.asked === before.asked + opened.length
  );
}

type Entry = Pick<Stored, 'request' | 'response' | 'born'>;

const entryOf = ({ request, response, born }: Entry): Entry => ({
  request,
  response: normalized(response),
  born,
});

/** The variants of the page after this response; undefined if they do not change. */
function variantsAfter(
  cache: Cache,
  { open, response, hasFailed }: Ended,
): readonly Entry[] | undefined {
  const { isShared, capacity } = cache.setting;
  const { request } = open;
  if (!isSafe(request)) return hasFailed ? undefined : [];
  if (!open.good || !isStorable(request, response, isShared)) return undefined;
  const old = variantFor(cache, request);
  const isWorthless = limitsOf(response, isShared).fresh === 0 || (old && mayServe(cache, old));
  if (hasFailed && isWorthless) return undefined;
  const known = cache.pages.get(request.uri) ?? [];
  const isReplaced = (one: Stored): boolean =>
    !sameData(namesIn(one.response, 'vary'), namesIn(response, 'vary')) ||
    isSameVariant(response, one.request, request);
  const date = dateIn(response, 'date');
  if (known.some((one) => isReplaced(one) && dateIn(one.response, 'date') >= date))
    return undefined;
  const entry = { request, response, born: open.at - ageIn(response) };
  return [...known.filter((one) => !isReplaced(one)), entry].slice(-capacity);
}

function storesRight(step: Step): boolean | string {
  const { before, after, event } = step;
  const ended = endedIn(step);
  const variants = ended && variantsAfter(before, ended);
  const uri = variants && ended.open.request.uri;
  let order = [...before.queue.values()].filter((one) => one !== uri || variants?.length !== 0);
  if (uri !== undefined && variants?.length && !order.includes(uri)) order.push(uri);
  if (event.type === 'input' || order.length > before.setting.capacity) order = order.slice(1);
  if (!sameData([...after.queue.values()], order)) return `the pages must be [${order}]`;
  const isRight = (one: string): boolean =>
    one === uri
      ? sameData(after.pages.get(one)?.map(entryOf), variants?.map(entryOf))
      : after.pages.get(one) === before.pages.get(one);
  const isMarkedRight = [...before.open].every(([id, { good, request }]) => {
    const isSpoiled = request.uri === uri && variants?.length === 0;
    return after.open.get(id)?.good !== !(good && !isSpoiled);
  });
  return (
    (order.every(isRight) && isMarkedRight) || `"${uri}" must have ${JSON.stringify(variants)}`
  );
}

const handles = (step: Step): boolean =>
  isCache(step) && (arrivedIn(step) ?? endedIn(step)) !== undefined;

export const cacheProperties: readonly StepProperty[] = [
  stepProperty<Cache>(
    'a request is served from the store exactly when RFC 9111 and 5861 allow it, with the right age, status and range',
    handles,
    repliesAreDue,
  ),
  stepProperty<Cache>(
    'a new miss is collapsed into a fill of its page, and a request that has waited once is forwarded',
    handles,
    missesWait,
  ),
  stepProperty<Cache>(
    'a stale response is served with exactly one revalidation',
    handles,
    revalidatesOnce,
  ),
  stepProperty<Cache>(
    'a forwarded request has a new id, and a cacheable one the validators of the stored response',
    handles,
    forwardsRight,
  ),
  stepProperty<Cache>(
    'the store changes only by a storable response, a successful write, or first-in-first-out eviction',
    isCache,
    storesRight,
  ),
  stepProperty<Cache>(
    'a request that ends leaves no timer and no state',
    (step) => isCache(step) && endedIn(step) !== undefined,
    ({ node, world, after }) =>
      sameData(
        [...(world.nodes.get(node)?.timers.keys() ?? [])]
          .filter((name) => name !== 'second')
          .sort(),
        [...after.open.keys()].map((id) => `wait ${id}`).sort(),
      ),
  ),
];
