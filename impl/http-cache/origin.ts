/**
 * The origin: pages that are written with PUT, together with the fields that they are served with. `{accept-language}` in a
 * page becomes what the request has in this field, so a page can be another one for each user.
 */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { persist, send } from '../lib/effects.ts';
import { sha256 } from '../lib/hash/sha256.ts';
import { matchesStrongly, matchesWeakly } from '../lib/http-fields/entity-tags.ts';
import { type Fields, fieldOf } from '../lib/http-fields/fields.ts';
import { formatDate, parseDate } from '../lib/http-fields/http-date.ts';
import { andThen } from '../lib/steps.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type HttpEffect,
  type Message,
  type MessageOf,
  nextSecond,
  type Request,
  type Response,
  type Written,
} from './message.ts';
import { unlessKnown } from './policy.ts';

export interface Origin {
  readonly self: NodeId;
  readonly pages: ReadonlyMap<string, Written>;
  /** In seconds. */
  readonly date: number;
  readonly secondsMax: number;
}

type OriginStep = Step<Origin, HttpEffect>;

/** Of a PUT, what is kept for its page: the rest is about the request. */
const isKept = (name: string) =>
  /^(cache-control|content-type|expires|last-modified|vary)$/i.test(name);

/** @spec HttpCache!Write */
export function write(state: Origin, { method, uri, ...given }: Request): OriginStep {
  const { date } = state;
  const fields = given.fields.filter(([name]) => isKept(name));
  const about = { type: 'written', uri, fields, date } as const;
  const record: Written = method === 'PUT' ? { ...about, body: given.body ?? '' } : about;
  return { state: withRecord(state, record), effects: [persist(record)] };
}

/** @spec HttpCache!Respond */
export function respond(
  state: Origin,
  { source: dest, id, request }: MessageOf<'Request'>,
  { status, fields, body }: Response = contentFor(state, request),
) {
  const { self: source, date } = state;
  const dated = [...fields, ['Date', formatDate(date)]] as const;
  const response = { status, fields: dated, body: request.method === 'HEAD' ? '' : body };
  return { state, effects: [send({ type: 'Response', source, dest, id, response })] };
}

const withoutContent = (status: number): Response => ({ status, fields: [], body: '' });

function contentFor(state: Origin, request: Request): Response {
  if (!['GET', 'HEAD'].includes(request.method)) return withoutContent(501);
  const page = representationFor(state, request);
  return page === undefined ? withoutContent(404) : unlessKnown(request, page);
}

/** The preconditions of a write, in the order of RFC 9110, section 13.2.2. */
function mayWrite(state: Origin, request: Request): boolean {
  const ifMatch = fieldOf(request.fields, 'if-match');
  const ifNoneMatch = fieldOf(request.fields, 'if-none-match');
  const page = representationFor(state, request);
  if (page === undefined) return ifMatch === undefined;
  const etag = fieldOf(page.fields, 'etag');
  if (ifNoneMatch !== undefined && matchesWeakly(ifNoneMatch, etag)) return false;
  if (ifMatch !== undefined) return matchesStrongly(ifMatch, etag);
  // A date that is absent or invalid is NaN, and then the condition is ignored.
  const modified = parseDate(fieldOf(page.fields, 'last-modified'));
  return !(modified > parseDate(fieldOf(request.fields, 'if-unmodified-since')));
}

/** The page as this request selects it, if there is one. */
function representationFor({ pages }: Origin, request: Request): Response | undefined {
  const page = pages.get(request.uri);
  if (page?.body === undefined) return undefined;
  const body = render(asText(page.body), request.fields);
  const tag = `"${sha256(body).slice(0, 16)}"`;
  const fields = [...page.fields, ['ETag', tag]] as const;
  return { status: 200, fields, body };
}

/** Further placeholders stay as they are. Otherwise a small request could produce a response of gigabytes. */
const placeholdersMax = 16;

/** The page for a request with these fields. */
export function render(page: string, fields: Fields): string {
  let count = 0;
  return page.replace(/\{([\w-]+)\}/g, (placeholder, name: string) => {
    count += 1;
    return count > placeholdersMax ? placeholder : (fieldOf(fields, name) ?? 'nobody');
  });
}

const isWrite = ({ method }: Request) => method === 'PUT' || method === 'DELETE';

/** @spec HttpCache!TickOrigin */
export function tickOrigin(state: Origin): OriginStep | undefined {
  if (state.date >= state.secondsMax) return undefined;
  return { state: { ...state, date: state.date + 1 }, effects: [nextSecond] };
}

/** What a record means: also how the state is found again after a crash. The clock goes on from the last write. */
function withRecord(state: Origin, record: Written): Origin {
  const { uri, body, date } = record;
  const pages =
    body === undefined ? without(state.pages, uri) : withEntry(state.pages, uri, record);
  return { ...state, pages, date };
}

/** The last record of each page. A deletion is kept only if it hides a page of the site, or is the last record and has the date. */
function compact(site: readonly Written[], records: readonly Written[]): readonly Written[] {
  const initial = new Set(site.map(({ uri }) => uri));
  const lastAt = new Map(records.map(({ uri }, index) => [uri, index]));
  return records.filter(
    ({ uri, body }, index) =>
      lastAt.get(uri) === index &&
      (body !== undefined || initial.has(uri) || index === records.length - 1),
  );
}

export type OriginProgram = Program<Origin, Message, Written, never, never, HttpEffect>;

export function originProgram(site: readonly Written[], secondsMax: number): OriginProgram {
  return {
    start(self, records) {
      const empty: Origin = { self, pages: new Map(), date: 0, secondsMax };
      return { state: [...site, ...records].reduce(withRecord, empty), effects: [nextSecond] };
    },
    compacted: (_self, records) => compact(site, records),
    receive(state, message) {
      if (message.type !== 'Request') return undefined;
      if (!isWrite(message.request)) return respond(state, message);
      if (!mayWrite(state, message.request)) return respond(state, message, withoutContent(412));
      return andThen(write(state, message.request), (next) =>
        respond(next, message, withoutContent(204)),
      );
    },
    timeout: tickOrigin,
  };
}
