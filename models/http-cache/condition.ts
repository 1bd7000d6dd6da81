/**
 * What the users of a chain of caches rely on. No user gets a page that was made for another,
 * misses their own write, or gets an older page than the origin allows.
 */
import type { Applied, Condition, ConditionVerdict, RecordedOperation } from 'lockstep/model';
import type { Request, Response, Written } from '../../impl/http-cache/message.ts';
import { render } from '../../impl/http-cache/origin.ts';
import { elapsedIn } from '../lib/clocks.ts';
import { generated } from './generated-requests.ts';
import { grace, lifetime, site } from './pages.ts';

const secondTicks = 100;

/** A cache counts whole seconds, so each of the two on the way may be a second behind. */
const boundTicks = (lifetime + grace + 1) * secondTicks;

interface Write {
  readonly page: Pick<Written, 'uri' | 'body'>;
  readonly user: string | undefined;
  readonly invoke: number;
  readonly end: number;
}

export const boundedStaleness: Condition = {
  name: 'private, read-your-writes, and no staler than allowed',
  judge({ world: { history }, steps }) {
    const writes = writesIn(history);
    for (const read of history) {
      const verdict = judgeRead(read, writes, steps);
      if (verdict !== undefined) return verdict;
    }
    return { verdict: 'ok' };
  },
};

function writesIn(history: readonly RecordedOperation[]): readonly Write[] {
  const first = site.map((page) => ({ page, user: undefined, invoke: -1, end: -1 }));
  const others = history.flatMap(({ process: user, operation, invoke, outcome, return: end }) => {
    const page = operation as Request;
    // A write that has certainly failed must stay invisible.
    if (page.method !== 'PUT' || outcome?.type === 'fail') return [];
    return [{ page, user, invoke, end: outcome?.type === 'ok' ? (end ?? 0) : Infinity }];
  });
  return [...first, ...others];
}

function judgeRead(
  { process: user, operation, invoke, outcome }: RecordedOperation,
  all: readonly Write[],
  steps: readonly Applied[],
): ConditionVerdict | undefined {
  const { method, uri, fields } = operation as Request;
  if (method !== 'GET' || uri.startsWith(generated) || outcome?.type !== 'ok') return undefined;
  const { status, body } = outcome.output as Response;
  // A precondition was false, so there is no content.
  if ((status === 304 || status === 412) && fields.some(([name]) => /^if-/i.test(name)))
    return undefined;
  const writes = all.filter(({ page }) => page.uri === uri);
  const source = writes.find(({ page }) => render(page.body ?? '', fields) === body);
  if (status !== 404 && source === undefined)
    return broken('a page for its user', `${user} got ${JSON.stringify(body)}`);
  const since = source?.end ?? -1;
  const missed = writes.filter((write) => write.invoke > since && write.end < invoke);
  if (missed.some((write) => write.user === user))
    return broken('read your own writes', `${user} got ${JSON.stringify(body)} after a write`);
  const isOld = missed.some(({ end }) => elapsedIn(steps.slice(end, invoke + 1)) >= boundTicks);
  return isOld
    ? broken('bounded staleness', `${user} got ${JSON.stringify(body)} too long after a write`)
    : undefined;
}

function broken(name: string, words: string): ConditionVerdict {
  return { verdict: 'violation', broken: name, words };
}
