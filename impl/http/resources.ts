/** The server's resources: a list of texts for each path, and what each method does to it. */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { formatDate } from '../lib/http-fields/http-date.ts';
import type { Change, Request, Resource, Response } from './message.ts';
import { serveRequest } from './origin.ts';

export type Resources = ReadonlyMap<string, Resource>;

/** Applies a record, in normal operation and in recovery. */
export function afterChange(resources: Resources, { isAppend, ...change }: Change): Resources {
  const earlier = isAppend ? (resources.get(change.path)?.texts ?? []) : [];
  return withEntry(resources, change.path, { ...change, texts: [...earlier, ...change.texts] });
}

interface Context {
  readonly hasLifecycle: boolean;
  /** The current time, if the server has a clock. */
  readonly seconds: number | undefined;
}

interface Handled {
  readonly response: Response;
  readonly change?: Change;
}

const methods = ['GET', 'HEAD', 'POST', 'PUT'];

export function respond(resources: Resources, request: Request, context: Context): Handled {
  const { hasLifecycle, seconds } = context;
  const stored = resources.get(request.path);
  const { version = 0, texts = [], modified } = stored ?? {};
  const exists = stored === undefined ? !hasLifecycle : !stored.isDeleted;
  const validators = (date: number | undefined): Pick<Response, 'etag' | 'lastModified'> => ({
    etag: `"${version}"`,
    ...(date !== undefined && { lastModified: formatDate(date) }),
  });
  // Last-Modified must not be in the future, even if the clock was set back (RFC 9110, section
  // 8.8.2.1).
  const shown = validators(modified && Math.min(modified, seconds ?? modified));
  return serveRequest<Handled>(request, {
    methods: hasLifecycle ? [...methods, 'DELETE'] : methods,
    current: exists ? validators(modified) : undefined,
    requiresPrecondition: true,
    read: (status, hasContent) => ({
      response: { status, ...shown, ...(hasContent && { body: texts }) },
    }),
    write: () =>
      changeOf(request, { version: version + 1, exists, seconds: nextDate(modified, seconds) }),
    refuse: (status) => ({ response: { status } }),
  });
}

/** A client may hold the last date, so a change gets a later one even if the clock was set back. */
function nextDate(modified = 0, seconds: number | undefined): number | undefined {
  return seconds !== undefined && seconds < modified ? modified + 1 : seconds;
}

interface Write extends Pick<Context, 'seconds'> {
  readonly version: number;
  readonly exists: boolean;
}

function changeOf({ method, path, body }: Request, { version, exists, seconds }: Write): Handled {
  const date = seconds !== undefined && { modified: seconds };
  if (method === 'DELETE')
    return {
      change: { path, version, texts: [], isDeleted: true, ...date },
      response: { status: 204 },
    };
  const change: Change = {
    path,
    version,
    texts: [body as string],
    ...date,
    ...(method === 'POST' && { isAppend: true }),
  };
  return { change, response: { status: exists ? 200 : 201, etag: `"${version}"` } };
}
