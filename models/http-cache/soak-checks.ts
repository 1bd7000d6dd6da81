/** What the soak checks of responses. Its pages have the form `v7 cookie={cookie}`, so a body shows for which request it was made. */
import { type Condition, stepProperty, type TimedProperty, within } from 'lockstep/model';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import { type Message, type Request, type Response, ticks } from '../../impl/http-cache/message.ts';
import { type Origin, render, respond } from '../../impl/http-cache/origin.ts';
import { select } from '../../impl/http-cache/store.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';

export const ownPages: Condition = {
  name: 'pages made for their user, and no older than that user’s last write',
  judge({ world: { history } }) {
    const writes = new Map(history.map((entry) => [versionOf(entry.operation as Request), entry]));
    /** When each user's last successful write to each URI began. */
    const ownWrites = new Map<string, number>();
    for (const { process, operation, invoke, outcome } of history) {
      if (outcome?.type !== 'ok') continue;
      const [request, response] = [operation as Request, outcome.output as Response];
      const key = `${process} ${request.uri}`;
      if (response.status === 204) ownWrites.set(key, invoke);
      if (request.method !== 'GET' || response.status !== 200) continue;
      const write = writes.get(versionOf(response));
      const { uri, body = '' } = (write?.operation ?? {}) as Partial<Request>;
      const words = `${process} got ${JSON.stringify(response.body)} for ${JSON.stringify(request)}`;
      if (uri !== request.uri || render(body, request.fields) !== response.body)
        return { verdict: 'violation', broken: 'a page for its user', words };
      if (write?.outcome?.type === 'ok' && (write.return ?? 0) < (ownWrites.get(key) ?? 0))
        return { verdict: 'violation', broken: 'read your own writes', words };
    }
    return { verdict: 'ok' };
  },
};

const versionOf = ({ body = '' }: Pick<Request, 'body'>): string => body.split(' ')[0] ?? '';

export const preconditions = stepProperty<Origin>(
  'the origin performs a write if and only if its preconditions hold',
  ({ node, event }) => {
    const message = event.type === 'deliver' ? (event.message as Message) : undefined;
    return node === 'origin' && message?.type === 'Request' && isWrite(message.request);
  },
  ({ before, event, effects }) => {
    const message = event.type === 'deliver' ? (event.message as Message) : undefined;
    if (message?.type !== 'Request') return true;
    const { uri, fields } = message.request;
    const plain = fields.filter(([name]) => !name.startsWith('If-'));
    const read = respond(before, { ...message, request: { method: 'GET', uri, fields: plain } });
    const etag = fieldOf(read.effects[0]?.message.response.fields ?? [], 'etag');
    const lists = (name: string, forms: readonly string[]): boolean | undefined =>
      fieldOf(fields, name)
        ?.split(', ')
        .some((tag) => etag !== undefined && forms.includes(tag));
    const holds =
      lists('if-match', ['*', `${etag}`]) !== false &&
      lists('if-none-match', ['*', `${etag}`, `W/${etag}`]) !== true;
    const isWritten = effects.some(({ kind }) => kind === 'persist');
    return holds === isWritten || `the ETag is ${etag}, and the fields ${JSON.stringify(fields)}`;
  },
);

const isWrite = ({ method }: Request): boolean => method === 'PUT' || method === 'DELETE';

export const servedOnFailure = stepProperty<Cache>(
  'a timeout serves every waiting request that stale-if-error covers',
  ({ node, event }) => node !== 'origin' && event.type === 'timer' && event.timer !== 'second',
  ({ before, after, event }) => {
    const [, id] = timerParts((event as { readonly timer: string }).timer);
    const waiting = [...after.open.values()].flatMap(({ askers }) => askers);
    return (before.open.get(id)?.askers ?? []).every((asker) => {
      const stored = select(before.pages, asker.request);
      const isCovered = stored !== undefined && before.now - stored.born < stored.policy.ifError;
      return !isCovered || !waiting.includes(asker);
    });
  },
);

/** A request waits for at most one request of another user, and then for its own. */
export const answeredInTime: TimedProperty = within<Cache>(
  'the proxy answers every request within two timeouts',
  {
    appliesTo: (_, node) => node === 'proxy',
    pending: ({ open }) =>
      [...open.values()].flatMap(({ askers }) => askers.map(({ node, id }) => `${node} ${id}`)),
    ticks: 2 * ticks.wait,
  },
);
