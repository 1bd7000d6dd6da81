/**
 * What clients rely on. A GET returns a page that was written for its URI, in the reader's
 * language. And a purge is a barrier: a GET that begins after it has succeeded returns nothing that
 * was replaced before the purge began.
 */
import type { Condition, ConditionVerdict, RecordedOperation } from 'lockstep/model';
import type { Request, Response } from '../../impl/http-cache/message.ts';
import { render } from '../../impl/http-cache/origin.ts';
import { firstPage } from './pages.ts';

interface Call {
  readonly client: string;
  readonly request: Request;
  readonly invoke: number;
  /** Infinite unless the call has succeeded. */
  readonly end: number;
  readonly response?: Response;
}

function callOf({ process, operation, invoke, outcome, ...rest }: RecordedOperation): Call {
  const call = { client: process, request: operation as Request, invoke, end: Infinity };
  return outcome?.type === 'ok'
    ? { ...call, end: rest.return as number, response: outcome.output as Response }
    : call;
}

/** The start of the latest write that had ended at this time. */
const latestBefore = (writes: readonly Call[], time: number): number =>
  writes.findLast(({ end }) => end < time)?.invoke ?? -1;

function judgePage(uri: string, calls: readonly Call[]): ConditionVerdict | undefined {
  const of = (...methods: string[]) =>
    calls.filter(({ request }) => methods.includes(request.method));
  const first = { request: { ...firstPage(uri, 'lasting'), method: 'PUT' }, invoke: -1, end: -1 };
  const writes = [{ ...first, client: '' }, ...of('PUT', 'DELETE')];
  const barriers = of('PURGE').map(({ invoke, end }) => ({
    end,
    cutoff: latestBefore(writes, invoke),
  }));
  for (const { client, request, invoke, end, response } of of('GET')) {
    if (response === undefined) continue;
    const sources = writes.filter(
      ({ request: { method, body = '' }, invoke: begun }) =>
        begun < end &&
        (method === 'DELETE'
          ? response.status === 404
          : render(body, request.fields) === response.body),
    );
    const words = `${client} got ${response.status} ${JSON.stringify(response.body)} for ${uri}`;
    if (sources.length === 0) return { verdict: 'violation', broken: 'VariantRespected', words };
    const passed = barriers.filter((barrier) => barrier.end < invoke);
    const cutoff = Math.max(-1, ...passed.map((barrier) => barrier.cutoff));
    if (sources.every((source) => source.end < cutoff))
      return {
        verdict: 'violation',
        broken: 'NoServeAfterPurgeAck',
        words: `${words} after its purge`,
      };
  }
  return undefined;
}

export const purgeBarrier: Condition = {
  name: 'consistent with acknowledged purges',
  judge({ world }) {
    const calls = world.history.map(callOf);
    for (const uri of new Set(calls.map(({ request }) => request.uri))) {
      const verdict = judgePage(
        uri,
        calls.filter(({ request }) => request.uri === uri),
      );
      if (verdict !== undefined) return verdict;
    }
    return { verdict: 'ok' };
  },
};
