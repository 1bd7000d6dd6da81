/**
 * Byte ranges of a whole response (RFC 9110, section 14). A request for several ranges gets the
 * whole response.
 */
import { type Fields, fieldOf, withFields } from '../lib/http-fields/fields.ts';
import type { Request, Response } from './message.ts';

/** 206 with the requested range, 416 if that begins after the end, or else the response itself. */
export function requestedPart(request: Request, response: Response): Response {
  const { status, fields, body } = response;
  const [, from, to] = /^bytes=(\d*)-(\d*)$/i.exec(fieldOf(request.fields, 'range') ?? '') ?? [];
  if (request.method !== 'GET' || status !== 200 || (!from && !to)) return response;
  // Offsets count bytes, so they do not apply to text beyond Latin-1.
  if (body === '' || /[\u0100-\uffff]/.test(body) || !isCurrent(request, fields)) return response;
  if (from && to && Number(to) < Number(from)) return response;
  const { length } = body;
  const start = from ? Number(from) : Math.max(0, length - Number(to));
  const end = from && to ? Math.min(Number(to) + 1, length) : length;
  if (start >= length)
    return { status: 416, fields: [['Content-Range', `bytes */${length}`]], body: '' };
  const range: Fields = [
    ['Content-Range', `bytes ${start}-${end - 1}/${length}`],
    ['Content-Length', `${end - start}`],
  ];
  return { status: 206, fields: withFields(fields, range), body: body.slice(start, end) };
}

/**
 * `If-Range` must name the response's strong ETag. A date could stand for two versions, so it never
 * matches (section 13.1.5).
 */
function isCurrent(request: Request, fields: Fields): boolean {
  const validator = fieldOf(request.fields, 'if-range');
  return (
    validator === undefined || (validator.startsWith('"') && validator === fieldOf(fields, 'etag'))
  );
}
