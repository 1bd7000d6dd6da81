/**
 * The users' condition in the soak. Its pages have the form `v7 cookie={cookie}`, so a body shows
 * for which request it was made.
 */
import type { Condition } from 'lockstep/model';
import type { Request, Response } from '../../impl/http-cache/message.ts';
import { render } from '../../impl/http-cache/origin.ts';
import { generated } from './generated-requests.ts';

export const ownPages: Condition = {
  name: 'pages made for their user, and no older than that user’s last write',
  judge({ world: { history } }) {
    const writes = new Map(history.map((entry) => [versionOf(entry.operation as Request), entry]));
    /** When each user's last successful write to each URI began. */
    const ownWrites = new Map<string, number>();
    for (const { process, operation, invoke, outcome } of history) {
      if (outcome?.type !== 'ok') continue;
      const request = operation as Request;
      const response = outcome.output as Response;
      if (request.uri.startsWith(generated)) continue;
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
