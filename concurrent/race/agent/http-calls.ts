/** Records the responses to a request's own HTTP calls, and gives them to its repetitions. */
import http from 'node:http';
import { memorySocket } from './memory-socket.ts';
import { recordedRequests } from './outside-calls.ts';
import { attributeCall, transport } from './strays.ts';
import { current, type HttpCall, noteOutsideCall, patch, type Work } from './work.ts';

const framingHeaders = /^(content-length|transfer-encoding|connection)$/i;
const statusesWithoutBody = [204, 205, 304];

function newCall(method: string, host: string, path: string): HttpCall {
  return { host, target: `${method.toUpperCase()} ${host}${path.replace(/\?.*/s, '')}` };
}

type Answer = NonNullable<HttpCall['response']> | Error;

/** Removes and returns the original's next response from this target, or else refuses the call. */
function answerOf(work: Work, { host, target }: HttpCall): Answer {
  const at = work.callsToReplay.findIndex((call) => call.target === target && call.response);
  if (at >= 0) return work.callsToReplay.splice(at, 1)[0]!.response!;
  return noteOutsideCall(host, work)!;
}

/** Calls `onChunk` for each part of a stream's content, and with null at its end. */
export function tap(stream: object, onChunk: (chunk: Buffer | null) => void): void {
  patch(stream, 'push', (push) => (chunk, encoding) => {
    onChunk(chunk === null ? null : Buffer.from(chunk, encoding));
    return push.call(stream, chunk, encoding);
  });
}

/** Turns Node's `rawHeaders`, in which names and values alternate, into pairs. */
export function pairsOf(raw: readonly string[]): [string, string][] {
  return raw.flatMap((name, at): [string, string][] => (at % 2 ? [] : [[name, raw[at + 1]!]]));
}

/** An HTTP/1.1 message with a body of known length. */
export function messageOf(startLine: string, headers: [string, string][], body: Buffer): Buffer {
  const lines = [
    startLine,
    ...headers.flatMap(([name, value]) => (framingHeaders.test(name) ? [] : `${name}: ${value}`)),
    `Content-Length: ${body.length}`,
    'Connection: close',
  ];
  return Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), body]);
}

/** Copies the request's response into `call`, as the application receives it. */
function record(request: http.ClientRequest, call: HttpCall): void {
  recordedRequests.add(request);
  // This patches `emit`, because a listener would keep Node from discarding an unread response.
  patch(request, 'emit', (emit) => (event, ...args) => {
    const [response] = args as [http.IncomingMessage];
    const chunks: Buffer[] = [];
    if (event === 'response')
      tap(response, (chunk) => {
        if (chunk !== null) return void chunks.push(chunk);
        const headers = pairsOf(response.rawHeaders);
        call.response = { status: response.statusCode!, headers, body: Buffer.concat(chunks) };
      });
    return emit.call(request, event, ...args);
  });
}

/** Answers a repetition's call from the recording. A call without a recording fails. */
function replay(request: http.ClientRequest, work: Work, call: HttpCall): void {
  const answer = answerOf(work, call);
  const socket = memorySocket();
  request.onSocket(socket);
  request.once('socket', () => {
    if (answer instanceof Error) return void socket.destroy(answer);
    const { status, headers, body } = answer;
    socket.push(messageOf(`HTTP/1.1 ${status} ${http.STATUS_CODES[status]}`, headers, body));
  });
}

/** Patches the method of `http.Agent` through which `http.request` and `https.request` go. */
function patchHttpClients(): void {
  patch(
    http.Agent.prototype,
    'addRequest',
    (addRequest) =>
      function (request: http.ClientRequest, ...rest) {
        const host = String(request.getHeader('host') ?? request.host);
        const call = newCall(request.method, host, request.path);
        const work = attributeCall(host);
        if (work?.isRepetition) return replay(request, work, call);
        work?.httpCalls.push(call);
        if (work) record(request, call);
        // The callbacks of the request still belong to the work, but its connection does not.
        patch(request, 'emit', (emit) => (...args) => {
          return current.run(work, () => emit.apply(request, args));
        });
        return current.run(transport, () => addRequest.call(this, request, ...rest));
      },
  );
}

function patchFetch(): void {
  patch(globalThis, 'fetch', (fetch) => async (input, init) => {
    const url = URL.parse(String(input?.url ?? input));
    const method = String(init?.method ?? input?.method ?? 'GET');
    const work = url?.host ? attributeCall(url.host) : undefined;
    const send = (): Promise<Response> => current.run(transport, () => fetch(input, init));
    if (!work || !url) return send();
    const call = newCall(method, url.host, url.pathname);
    if (work.isRepetition) {
      const answer = answerOf(work, call);
      if (answer instanceof Error) throw answer;
      const { status, headers, body } = answer;
      const content = statusesWithoutBody.includes(status) ? null : body;
      return new Response(content, { status, headers });
    }
    work.httpCalls.push(call);
    const response = await send();
    const { status, headers } = response;
    const keep = (body: ArrayBuffer): void => {
      call.response = { status, headers: [...headers], body: Buffer.from(body) };
    };
    response
      .clone()
      .arrayBuffer()
      .then(keep, () => {});
    return response;
  });
}

export function recordHttpCalls(): void {
  patchHttpClients();
  if (typeof globalThis.fetch === 'function') patchFetch();
}
