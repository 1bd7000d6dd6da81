/** Single requests that are put to the origin directly, since they need a certain date, method or kind of resource. */
import { type Scenario, scenario } from 'lockstep/model';
import type { Request, Response } from '../../impl/http/message.ts';
import { serveRequest } from '../../impl/http/origin.ts';
import { type Resources, respond } from '../../impl/http/resources.ts';

/** The HTTP date of this second of 1970, from 10 to 59. */
const dateAt = (second: number): string => `Thu, 01 Jan 1970 00:00:${second} GMT`;

const resources: Resources = new Map([
  ['a', { path: 'a', version: 1, texts: ['milk'], modified: 20 }],
]);

function responseTo(request: Partial<Request>, seconds = 30): Response {
  const context = { hasLifecycle: true, seconds };
  return respond(resources, { method: 'GET', path: 'a', ...request }, context).response;
}

const statuses = (requests: readonly Partial<Request>[]) => (): string =>
  requests.map((request) => responseTo(request).status).join(' ');

function unconditionalPut(requiresPrecondition: boolean): number {
  const resource = { methods: ['PUT'], current: { etag: '"1"' }, requiresPrecondition };
  return serveRequest<number>(
    { method: 'PUT' },
    { ...resource, read: (status) => status, write: () => 200, refuse: (status) => status },
  );
}

export const originScenarios: readonly Scenario[] = [
  scenario('a known method that is not allowed gets 405, and an unknown one gets 501')
    .from('RFC 9110, section 9.1')
    .expect(statuses([{ method: 'PATCH' }, { method: 'BREW' }, { method: 'get' }]), '405 501 501'),
  scenario('a change one second after If-Modified-Since is sent in full')
    .from('RFC 9110, section 13.1.3')
    .expect(statuses([19, 20, 21].map((at) => ({ ifModifiedSince: dateAt(at) }))), '200 304 304'),
  scenario('Last-Modified is not in the future after the clock is set back')
    .from('RFC 9110, section 8.8.2.1')
    .expect(() => `${responseTo({}, 30).lastModified}`, dateAt(20))
    .expect(() => `${responseTo({}, 15).lastModified}`, dateAt(15)),
  scenario('only a resource that requires a precondition refuses an unconditional PUT')
    .from('RFC 6585, section 3')
    .expect(() => [true, false].map(unconditionalPut).join(' '), '428 200'),
];
