/**
 * The sequential specification of a resource, written from RFC 9110 without the server's code.
 * Callers' histories must be linearizable against it, and properties.ts compares every single
 * response with it.
 */
import type { SequentialObject } from 'lockstep/model';
import type { Request, Response } from '../../impl/http/message.ts';

export interface Register {
  readonly version: number;
  /** Null if the resource does not exist. */
  readonly texts: readonly string[] | null;
}

interface Context {
  readonly hasLifecycle: boolean;
  /**
   * Whether the resource was modified after this date; undefined if it has no date, or the text is
   * not one.
   */
  readonly isModifiedAfter: (date: string | undefined) => boolean | undefined;
}

export const isRead = ({ method }: Request): boolean => method === 'GET' || method === 'HEAD';

/** The status of a request that changes nothing, and returns no content. */
function refusalOf(state: Register, request: Request, context: Context): number | undefined {
  const { method, ifMatch, ifNoneMatch } = request;
  const etag = `"${state.version}"`;
  const lists = (field: string, ...tags: readonly string[]): boolean =>
    state.texts !== null && field.split(/ *, */).some((tag) => tag === '*' || tags.includes(tag));
  if (['PATCH', 'OPTIONS', 'TRACE', 'CONNECT'].includes(method)) return 405;
  if (!['GET', 'HEAD', 'POST', 'PUT', 'DELETE'].includes(method)) return 501;
  if (method === 'DELETE' && !context.hasLifecycle) return 405;
  if (state.texts === null && method !== 'POST' && method !== 'PUT') return 404;
  const isModified =
    state.texts === null ? undefined : context.isModifiedAfter(request.ifUnmodifiedSince);
  if (ifMatch === undefined ? isModified === true : !lists(ifMatch, etag)) return 412;
  if (ifNoneMatch !== undefined && (isRead(request) || /[^\s,]/.test(ifNoneMatch))) {
    if (!lists(ifNoneMatch, etag, `W/${etag}`)) return undefined;
    return isRead(request) ? 304 : 412;
  }
  if (isRead(request))
    return context.isModifiedAfter(request.ifModifiedSince) === false ? 304 : undefined;
  return method !== 'POST' && ifMatch === undefined && isModified === undefined ? 428 : undefined;
}

/** The next state, and the response without its `Last-Modified`. */
export function perform(
  state: Register,
  request: Request,
  context: Context,
): { readonly state: Register; readonly output: Response } {
  const etag = `"${state.version}"`;
  const status = refusalOf(state, request, context);
  if (status !== undefined)
    return { state, output: status === 304 ? { status, etag } : { status } };
  if (request.method === 'HEAD') return { state, output: { status: 200, etag } };
  if (request.method === 'GET')
    return { state, output: { status: 200, etag, body: state.texts ?? [] } };
  const version = state.version + 1;
  if (request.method === 'DELETE')
    return { state: { version, texts: null }, output: { status: 204 } };
  const earlier = request.method === 'POST' ? (state.texts ?? []) : [];
  return {
    state: { version, texts: [...earlier, request.body as string] },
    output: { status: state.texts === null ? 201 : 200, etag: `"${version}"` },
  };
}

/**
 * One register for each path. A history has no clock, so a precondition by date may hold, fail or
 * be ignored.
 */
export function resourcesOf({
  hasLifecycle,
}: Pick<Context, 'hasLifecycle'>): SequentialObject<Register, Request, Response> {
  return {
    name: 'resources with compare-and-set',
    initial: { version: 0, texts: hasLifecycle ? null : [] },
    partition: ({ path }) => path,
    apply(state, request, observed) {
      const { lastModified } = (observed?.output ?? {}) as Partial<Response>;
      const isByDate = (request.ifModifiedSince ?? request.ifUnmodifiedSince) !== undefined;
      return (isByDate ? [undefined, false, true] : [undefined]).map((isModified) => {
        const isModifiedAfter = (date?: string) => (date === undefined ? undefined : isModified);
        const next = perform(state, request, { hasLifecycle, isModifiedAfter });
        return { ...next, output: { ...next.output, ...(lastModified && { lastModified }) } };
      });
    },
    key: (state) => JSON.stringify(state),
    isRead,
    describe: (request, output, outcome) =>
      `${showRequest(request)} -> ${output === undefined ? outcome : showResponse(output)}`,
  };
}

/**
 * For the fixed scope, which has no lifecycle and sends no DELETE, and for a real cluster, which
 * has one. The two differ only in whether a resource exists before its first write.
 */
export function resourcesOfEitherKind(): SequentialObject<Register, Request, Response> {
  const object = resourcesOf({ hasLifecycle: true });
  return {
    ...object,
    apply(state, request, observed) {
      const states = state.version === 0 ? [state, { version: 0, texts: [] }] : [state];
      return states
        .flatMap((one) => object.apply(one, request, observed))
        .map((next) => (next.state.version === 0 ? { ...next, state } : next));
    },
  };
}

function showRequest({ method, path, body, ...preconditions }: Request): string {
  return [method, path, body ?? [], ...Object.entries(preconditions).flat()].flat().join(' ');
}

/** `200 "2" milk, eggs` */
export function showResponse({ status, etag, body }: Response): string {
  return [status, etag, body?.join(', ')].filter((part) => part !== undefined).join(' ');
}
