/**
 * Replaces one node of a protocol with a relay to a real HTTP server (`lockstep run --origin`). The
 * user names the server. A request chooses only the path, and redirects are passed on, never
 * followed.
 */
import { type IncomingMessage, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { HttpAdapter } from '../../adapter.ts';
import { send } from '../../lib/effects.ts';
import { type Fields, fieldOf, withFields } from '../../lib/http-fields/fields.ts';
import { parseDate } from '../../lib/http-fields/http-date.ts';
import type { Envelope, Program, Protocol } from '../../protocol.ts';
import { messageOf } from '../file-calls.ts';
import {
  bodyBytesMax,
  headerBytesMax,
  headersOf,
  readBody,
  withoutFraming,
} from './http-message.ts';

type Origin = NonNullable<HttpAdapter['origin']>;
type Forwarded = NonNullable<ReturnType<Origin['forward']>>;
type Reply = Parameters<Forwarded['reply']>[0];

const timeoutMillis = 30_000;
const requestsMax = 256;

/** `input` gives a reply to the relay's node, which then sends it. */
export function withOriginRelay(
  protocol: Protocol,
  origin: Origin,
  { url, input }: { readonly url: URL; readonly input: (reply: Envelope) => void },
): Protocol {
  let open = 0;
  const relay = async (forwarded: Forwarded): Promise<void> => {
    open += 1;
    const reply = await (open > requestsMax
      ? failure(502, `${requestsMax} requests to the origin are open`)
      : exchange(url, forwarded).catch((error) => failure(502, messageOf(error))));
    open -= 1;
    input(forwarded.reply(reply));
  };
  const program: Program<object, Envelope, never, never, Envelope> = {
    start: () => ({ state: { origin: url.origin }, effects: [] }),
    receive(_, message) {
      const forwarded = origin.forward(message);
      if (forwarded !== undefined) void relay(forwarded);
      return undefined;
    },
    input: (state, reply) => ({ state, effects: [send(reply)] }),
  };
  return {
    ...protocol,
    program: (node) => (node === origin.node ? program : protocol.program(node)),
    validateInput: (value, node) =>
      node === origin.node ? undefined : protocol.validateInput?.(value, node),
  };
}

function failure(status: number, reason: string): Reply {
  return { status, headers: [['Content-Type', 'text/plain']], body: `${reason}\n` };
}

/** A response without a valid `Date` gets the time of its arrival (RFC 9110, section 6.6.1). */
function dated(fields: Fields): Fields {
  const isValid = !Number.isNaN(parseDate(fieldOf(fields, 'date')));
  return isValid ? fields : withFields(fields, [['Date', new Date().toUTCString()]]);
}

/** Each request has its own connection, so none fails on one that the server has just closed. */
function exchange(url: URL, { method, target, headers, body }: Forwarded): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const content = Buffer.from(body, 'latin1');
    const hasContent = content.length > 0 || /^(POST|PUT|PATCH)$/.test(method);
    const fields = withFields(withoutFraming(headers), [
      ['Host', url.host],
      ...(hasContent ? [['Content-Length', String(content.length)] as const] : []),
    ]);
    const path = target.startsWith('/') ? target : `/${target}`;
    const options = {
      method,
      path,
      headers: fields.flat(),
      agent: false,
      maxHeaderSize: headerBytesMax,
    };
    const request = (url.protocol === 'https:' ? requestHttps : requestHttp)(url, options);
    const end = (reply: Reply): void => {
      resolve(reply);
      request.destroy();
    };
    const late = failure(
      504,
      `the origin has not responded within ${timeoutMillis / 1000} seconds`,
    );
    const timer = setTimeout(() => end(late), timeoutMillis).unref();
    request.on('close', () => clearTimeout(timer));
    let received: IncomingMessage | undefined;
    // Bytes after a complete response are a parse error, which does not concern that response.
    request.on('error', (error) => received?.complete || reject(error));
    request.on('upgrade', (_, socket) => {
      socket.destroy();
      end(failure(502, 'the origin has switched protocols'));
    });
    request.on('response', async (response) => {
      received = response;
      const read = await readBody(response);
      if (read === 'incomplete')
        return end(failure(502, 'the response of the origin is incomplete'));
      if (read === 'too large')
        return end(failure(502, `the response of the origin has more than ${bodyBytesMax} bytes`));
      end({
        status: response.statusCode ?? 502,
        headers: dated(headersOf(response)),
        body: read.toString('latin1'),
      });
    });
    request.end(content);
  });
}
