/** Step properties of the origin, for every page and method. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Request, Response, Written } from '../../impl/http-cache/message.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import { sha256 } from '../../impl/lib/hash/sha256.ts';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';
import { cached } from '../lib/cached.ts';
import { received, sent } from './cache-properties.ts';
import { throughGateway } from './gateway.ts';
import { clientHas, hasChanged, header, normalized } from './reference.ts';

export const httpDate = (seconds: number): string => new Date(seconds * 1000).toUTCString();

/** The ETags of a page's contents, which take time to hash. */
const etagsOf = cached((_page: Written) => new Map<string, string>());

/** The response to an unconditional GET with the fields of this request, without its `Date`. */
export function pageFor(origin: Origin, request: Request): Response | undefined {
  const page = origin.pages.get(request.uri);
  if (page === undefined) return undefined;
  const body = `${page.body}`
    .split(/(\{[\w-]+\})/)
    .map((part, at) =>
      at % 2 && at < 32 ? (header(request, part.slice(1, -1)) ?? 'nobody') : part,
    )
    .join('');
  const etag = etagsOf(page).get(body) ?? `"${sha256(body).slice(0, 16)}"`;
  etagsOf(page).set(body, etag);
  const fields = [...page.fields, ['ETag', etag] as const];
  if (origin.datesPages && header(page, 'last-modified') === undefined)
    fields.push(['Last-Modified', httpDate(page.date)]);
  return { status: 200, fields, body };
}

function responseTo(origin: Origin, request: Request): Response {
  const { method } = request;
  const empty = (status: number, ...fields: Fields): Response => ({ status, fields, body: '' });
  if (['POST', 'OPTIONS'].includes(method)) return empty(405, ['Allow', 'GET, HEAD, PUT, DELETE']);
  if (!['GET', 'HEAD', 'PUT', 'DELETE'].includes(method)) return empty(501);
  const page = pageFor(origin, request);
  if (page === undefined && method !== 'PUT') return empty(404);
  if (hasChanged(request, page)) return empty(412);
  const isKnown = page !== undefined && clientHas(request, page);
  if (page === undefined || method === 'PUT' || method === 'DELETE')
    return empty(isKnown ? 412 : 204);
  if (isKnown) return { ...page, status: 304, body: '' };
  return method === 'HEAD' ? { ...page, body: '' } : page;
}

const requestIn = (step: NodeStep<Origin>): Request | undefined =>
  step.node === 'origin' ? received(step, 'Request')?.request : undefined;

const pageFields = ['cache-control', 'content-type', 'expires', 'last-modified', 'vary'];

export const originProperties: readonly StepProperty[] = [
  stepProperty<Origin>(
    'the origin responds as RFC 9110 defines for the method and its preconditions',
    (step) => requestIn(step) !== undefined,
    (step) => {
      const request = requestIn(step) as Request;
      const plain = responseTo(step.before, request);
      const fields: Fields = [...plain.fields, ['Date', httpDate(step.before.date)]];
      const wanted = normalized(throughGateway(request, { ...plain, fields }));
      const responses = sent(step, 'Response').map(({ response }) => normalized(response));
      return sameData(responses, [wanted]) || `the response must be ${JSON.stringify(wanted)}`;
    },
  ),
  stepProperty<Origin>(
    'a page changes exactly with a successful write, and keeps only its own fields',
    (step) => requestIn(step) !== undefined,
    (step) => {
      const { before, after } = step;
      const request = requestIn(step) as Request;
      if (responseTo(before, request).status !== 204) return sameData(after.pages, before.pages);
      const { method, uri, body = '' } = request;
      const fields = request.fields.filter(([name]) => pageFields.includes(name.toLowerCase()));
      const page: Written = { type: 'written', uri, fields, date: before.date, body };
      return sameData(after.pages.get(uri), method === 'PUT' ? page : undefined);
    },
  ),
  // The harness compares compacted records only at crashes. By then a later write has usually
  // hidden the loss of a deletion.
  stepProperty<Origin>(
    'after every write, the compacted records restore the same pages and date',
    (step) => requestIn(step) !== undefined && step.after !== step.before,
    ({ node, world, after }) => {
      const program = world.protocol.program(node);
      const records = program.compacted?.(node, world.nodes.get(node)?.records ?? []) ?? [];
      const { pages, date } = program.start(node, records, new Map()).state as Origin;
      return sameData(pages, after.pages) && date === after.date;
    },
  ),
];
