/**
 * The rules of RFC 9110, 9111 and 5861 as plain definitions, written without the code's parsers and
 * policies. They need to understand only the header fields that the workloads generate.
 */
import type { Request, Response } from '../../impl/http-cache/message.ts';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';
import { cached } from '../lib/cached.ts';

interface HasFields {
  readonly fields: Fields;
}

export function header({ fields }: HasFields, name: string): string | undefined {
  const lines = fields.filter(([other]) => other.toLowerCase() === name);
  return lines.length === 0 ? undefined : lines.map(([, value]) => value).join(', ');
}

export const members = (of: HasFields, name: string): readonly string[] =>
  header(of, name)?.split(/ *, */) ?? [];

export const namesIn = (of: HasFields, name: string): readonly string[] =>
  members(of, name).map((member) => member.toLowerCase());

/** In seconds; NaN if the field is absent or invalid. */
export function dateIn(of: HasFields, name: string): number {
  const text = header(of, name) ?? '';
  return /\d\d:\d\d:\d\d/.test(text) ? Date.parse(`${text.replace(' GMT', '')} GMT`) / 1000 : NaN;
}

export const withoutNames = (fields: Fields, names: readonly string[]): Fields =>
  fields.filter(([name]) => !names.includes(name.toLowerCase()));

export function updated(response: Response, newer: Fields): Response {
  const names = newer.map(([name]) => name.toLowerCase());
  return { ...response, fields: [...withoutNames(response.fields, names), ...newer] };
}

/** The message with its fields sorted by name, since the order of different names means nothing. */
export function normalized<Message extends HasFields>(message: Message): Message {
  const lower = message.fields.map(([name, value]) => [name.toLowerCase(), value] as const);
  return { ...message, fields: lower.sort(([a], [b]) => Number(a > b) - Number(a < b)) };
}

export const hopByHop = [
  'connection',
  'keep-alive',
  'te',
  'transfer-encoding',
  'upgrade',
  'proxy-connection',
  'proxy-authenticate',
  'proxy-authentication-info',
  'proxy-authorization',
];

export const forwardable = (response: Response): Response => ({
  ...response,
  fields: withoutNames(response.fields, [...hopByHop, ...namesIn(response, 'connection')]),
});

/** The arguments of the directives, without quotes. Of two with one name the first counts. */
const directivesIn = cached((response: Response) => {
  const text = header(response, 'cache-control') ?? '';
  const all = [...text.matchAll(/([\w-]+) *(?:= *("[^"]*"|[^,]*))?/g)].reverse();
  return new Map(
    all.map(([, name = '', value = '']) => [name.toLowerCase(), value.replaceAll('"', '')]),
  );
});

const directive = (response: Response, name: string): string | undefined =>
  directivesIn(response).get(name);

const says = (response: Response, ...names: readonly string[]): boolean =>
  names.some((name) => directive(response, name) !== undefined);

const seconds = (text = ''): number => (/^\d+$/.test(text) ? Number(text) : 0);

export const ageIn = (response: Response): number => seconds(members(response, 'age')[0]);

/** A GET without a precondition that only the origin may evaluate (RFC 9111, section 4.3.2). */
export const isPlainGet = (request: Request): boolean =>
  request.method === 'GET' &&
  (header(request, 'if-match') ?? header(request, 'if-unmodified-since')) === undefined;

export function isStorable(request: Request, response: Response, isShared: boolean): boolean {
  const { status } = response;
  if (status === 206 || status === 304 || members(response, 'vary').includes('*')) return false;
  // These are the unassigned status codes among the generated ones.
  const isUnderstood = ![299, 599].includes(status);
  if (says(response, 'must-understand') ? !isUnderstood : says(response, 'no-store')) return false;
  const isPersonal =
    header(request, 'authorization') !== undefined &&
    !says(response, 'public', 's-maxage', 'must-revalidate');
  return !isShared || !(isPersonal || says(response, 'private'));
}

/**
 * The ages below which a response may be served: as fresh, during its revalidation, and after an
 * error.
 */
export function limitsOf(response: Response, isShared: boolean) {
  const sharedAge = isShared ? directive(response, 's-maxage') : undefined;
  const explicit = sharedAge ?? directive(response, 'max-age');
  const byDate = () => Math.max(0, dateIn(response, 'expires') - dateIn(response, 'date')) || 0;
  if (says(response, 'no-cache')) return { fresh: 0, revalidating: 0, failing: 0 };
  const fresh = explicit === undefined ? byDate() : seconds(explicit);
  const isStrict =
    says(response, 'must-revalidate') ||
    (isShared && says(response, 'proxy-revalidate', 's-maxage'));
  const limit = (name: string) => fresh + (isStrict ? 0 : seconds(directive(response, name)));
  return { fresh, revalidating: limit('stale-while-revalidate'), failing: limit('stale-if-error') };
}

export const isSameVariant = (response: Response, one: Request, other: Request): boolean =>
  namesIn(response, 'vary').every((name) => header(one, name) === header(other, name));

const isRead = ({ method }: Request): boolean => method === 'GET' || method === 'HEAD';

/** Whether `If-None-Match`, or else the `If-Modified-Since` of a read, is false. */
export function clientHas(request: Request, page: HasFields): boolean {
  const strong = (tag?: string) => tag?.replace('W/', '');
  const tags = members(request, 'if-none-match');
  if (tags.length > 0)
    return tags.includes('*') || tags.map(strong).includes(strong(header(page, 'etag')));
  return isRead(request) && dateIn(page, 'last-modified') <= dateIn(request, 'if-modified-since');
}

/** Whether `If-Match`, or else `If-Unmodified-Since`, is false. */
export function hasChanged(request: Request, page: HasFields | undefined): boolean {
  const tags = members(request, 'if-match');
  if (page === undefined) return tags.length > 0;
  if (tags.length > 0) return !tags.some((tag) => tag === '*' || tag === header(page, 'etag'));
  return dateIn(page, 'last-modified') > dateIn(request, 'if-unmodified-since');
}

/** What a cache sends for this request, given the whole response. */
export function viewOf(request: Request, whole: Response): Response {
  if (whole.status !== 200 || !isRead(request)) return whole;
  if (clientHas(request, whole)) return { ...whole, status: 304, body: '' };
  const [, first, last] = /^bytes=(\d*)-(\d*)$/i.exec(header(request, 'range') ?? '') ?? [];
  const validator = header(request, 'if-range');
  const isCurrent =
    validator === undefined || (validator === header(whole, 'etag') && validator[0] === '"');
  const offsets = [...whole.body].map((_, offset) => offset);
  const isValid = first ? !last || Number(first) <= Number(last) : Boolean(last);
  const isBytes = offsets.length > 0 && [...whole.body].every((character) => character <= '\xff');
  if (request.method === 'HEAD' || !isValid || !isCurrent || !isBytes) return whole;
  const wanted = offsets.filter((offset) =>
    first
      ? offset >= Number(first) && (!last || offset <= Number(last))
      : offsets.length - offset <= Number(last),
  );
  if (wanted.length === 0)
    return { status: 416, fields: [['Content-Range', `bytes */${offsets.length}`]], body: '' };
  const body = wanted.map((offset) => whole.body[offset]).join('');
  return updated({ ...whole, status: 206, body }, [
    ['Content-Range', `bytes ${wanted[0]}-${wanted.at(-1)}/${offsets.length}`],
    ['Content-Length', `${wanted.length}`],
  ]);
}
