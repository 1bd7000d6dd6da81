/**
 * The origin: the origin server of impl/http, on pages that are written with PUT together with
 * their header fields. A placeholder such as `{accept-language}` in a page is replaced by that
 * field of the request, so a page can differ between users.
 */

import { serveRequest } from '../http/origin.ts';
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { persist, send, setTimer } from '../lib/effects.ts';
import { sha256 } from '../lib/hash/sha256.ts';
import { type Fields, fieldOf } from '../lib/http-fields/fields.ts';
import { formatDate } from '../lib/http-fields/http-date.ts';
import { andThen } from '../lib/steps.ts';
import { checkNonNegative } from '../lib/validation/options.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type HttpEffect,
  type Message,
  type MessageOf,
  type Request,
  type Response,
  ticks,
  type Written,
} from './message.ts';
import { preconditionsOf, validatorsOf } from './policy.ts';

export interface Origin {
  readonly self: NodeId;
  readonly pages: ReadonlyMap<string, Written>;
  /** The clock, in seconds. */
  readonly date: number;
  readonly secondsMax: number;
  /** Whether a page that was written without `Last-Modified` gets the time of its write. */
  readonly datesPages: boolean;
}

type OriginStep = Step<Origin, HttpEffect>;

const nextSecond: HttpEffect = setTimer('second', ticks.second);

const methods = ['GET', 'HEAD', 'PUT', 'DELETE'];

/**
 * The fields of a PUT that describe its page. The others, such as credentials, must not be served
 * with it.
 */
const isPageField = (name: string) =>
  /^(cache-control|content-type|expires|last-modified|vary)$/i.test(name);

/** @spec HttpCache!Write */
export function write(state: Origin, { method, uri, ...given }: Request): OriginStep {
  const { date } = state;
  const fields = given.fields.filter(([name]) => isPageField(name));
  const about = { type: 'written', uri, fields, date } as const;
  const record: Written = method === 'PUT' ? { ...about, body: given.body ?? '' } : about;
  return { state: withRecord(state, record), effects: [persist(record)] };
}

/** @spec HttpCache!Respond */
export function respond(
  state: Origin,
  { source: dest, id }: MessageOf<'Request'>,
  { status, fields, body }: Response,
): OriginStep {
  const dated = [...fields, ['Date', formatDate(state.date)]] as const;
  const response = { status, fields: dated, body };
  return { state, effects: [send({ type: 'Response', source: state.self, dest, id, response })] };
}

function withoutContent(status: number): Response {
  return { status, fields: status === 405 ? [['Allow', methods.join(', ')]] : [], body: '' };
}

function handle(state: Origin, message: MessageOf<'Request'>): OriginStep {
  const { request } = message;
  const page = representationFor(state, request);
  const { fields = [], body = '' } = page ?? {};
  return serveRequest(preconditionsOf(request), {
    methods,
    current: page && validatorsOf(fields),
    requiresPrecondition: false,
    read: (status, hasContent) =>
      respond(state, message, { status, fields, body: hasContent ? body : '' }),
    write: () =>
      andThen(write(state, request), (next) => respond(next, message, withoutContent(204))),
    refuse: (status) => respond(state, message, withoutContent(status)),
  });
}

/**
 * The representation that this request selects, if the page exists. Its ETag is a hash of the
 * content.
 */
function representationFor(state: Origin, request: Request): Omit<Response, 'status'> | undefined {
  const page = state.pages.get(request.uri);
  if (page?.body === undefined) return undefined;
  const body = render(asText(page.body), request.fields);
  const needsDate = state.datesPages && fieldOf(page.fields, 'last-modified') === undefined;
  const modified: Fields = needsDate ? [['Last-Modified', formatDate(page.date)]] : [];
  return {
    fields: [...page.fields, ['ETag', `"${sha256(body).slice(0, 16)}"`], ...modified],
    body,
  };
}

/**
 * Further placeholders stay as they are. Otherwise a small request could produce a response of
 * gigabytes.
 */
const placeholdersMax = 16;

/** The content of a page for a request with these fields. */
export function render(page: string, fields: Fields): string {
  let count = 0;
  return page.replace(/\{([\w-]+)\}/g, (placeholder, name: string) => {
    count += 1;
    return count > placeholdersMax ? placeholder : (fieldOf(fields, name) ?? 'nobody');
  });
}

/** @spec HttpCache!TickOrigin */
export function tickOrigin(state: Origin): OriginStep | undefined {
  if (state.date >= state.secondsMax) return undefined;
  return { state: { ...state, date: state.date + 1 }, effects: [nextSecond] };
}

/**
 * Applies a record, in normal operation and in recovery. After a crash the clock continues from the
 * last write.
 */
function withRecord(state: Origin, record: Written): Origin {
  const { uri, body, date } = record;
  const pages =
    body === undefined ? without(state.pages, uri) : withEntry(state.pages, uri, record);
  return { ...state, pages, date };
}

/**
 * The last record of each page. A deletion is kept only if it hides a page of the site, or is the
 * last record and has the date.
 */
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

/** `site` has the initial pages. The clock stops at `secondsMax`. */
export function originProgram(
  site: readonly Written[],
  secondsMax: number,
  datesPages = false,
): OriginProgram {
  for (const { date } of site) checkNonNegative({ 'the date of a page of site': date });
  return {
    start(self, records) {
      const empty: Origin = { self, pages: new Map(), date: 0, secondsMax, datesPages };
      return { state: [...site, ...records].reduce(withRecord, empty), effects: [nextSecond] };
    },
    compacted: (_self, records) => compact(site, records),
    receive: (state, message) => (message.type === 'Request' ? handle(state, message) : undefined),
    timeout: tickOrigin,
  };
}
