/** What the server has on its disk: texts by path, each with the number of its changes, which is its tag. */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { matchesStrongly } from '../lib/http-fields/entity-tags.ts';
import type { Change, Request, Response } from './message.ts';

export type Resources = ReadonlyMap<string, Change>;

export function afterChange(resources: Resources, change: Change): Resources {
  return withEntry(resources, change.path, change);
}

/** A path that nobody has written to is an empty resource. So the first PUT has a tag to name as well. */
export function resourceAt(resources: Resources, path: string): Change {
  return resources.get(path) ?? { path, version: 0, texts: [] };
}

export function respond(
  resource: Change,
  request: Request,
): { readonly response: Response; readonly change?: Change } {
  const { version, texts } = resource;
  const etag = `"${version}"`;
  switch (request.method) {
    case 'GET':
      return { response: { status: 200, etag, body: texts } };
    case 'HEAD':
      return { response: { status: 200, etag } };
    case 'POST':
      return changed(resource, [...texts, request.body]);
    case 'PUT':
      if (request.ifMatch === undefined) return { response: { status: 428 } };
      if (!matchesStrongly(request.ifMatch, etag)) return { response: { status: 412 } };
      return changed(resource, [request.body]);
    default:
      return { response: { status: 405 } };
  }
}

function changed({ path, version }: Change, texts: readonly string[]) {
  const change = { path, version: version + 1, texts };
  return { change, response: { status: 200, etag: `"${change.version}"` } };
}
