/**
 * What an engineer who reads a trace relies on, judged only from the requests that were made and
 * the traces that were returned.
 */
import type { Condition, RecordedOperation, World } from 'lockstep/model';
import {
  gatewayNode,
  type Limits,
  type Operation,
  type Served,
  type Trace,
  type Work,
} from '../../impl/trace-sampling/message.ts';

import { type Carried, carriedBy } from './headers.ts';
import { allOf, isInShare } from './requests.ts';
import { settingOf } from './settings.ts';

export interface Traced extends Served {
  readonly work: Work;
  readonly parent: Carried | undefined;
}

/** The requests that were served, in order. */
export function servedIn(history: readonly RecordedOperation[]): readonly Traced[] {
  return history.flatMap(({ operation: given, outcome }) => {
    const operation = given as Operation;
    if (operation.type !== 'request' || outcome?.type !== 'ok') return [];
    return [
      { ...(outcome.output as Served), work: operation.work, parent: carriedBy(operation.headers) },
    ];
  });
}

function headProblem(
  { headPercent }: Limits,
  { traceId, isSampled, parent }: Traced,
): string | undefined {
  if (!/^[\da-f]{32}$/.test(traceId)) return 'has an invalid ID';
  if (traceId !== (parent?.traceId ?? traceId)) return 'does not continue the trace of its caller';
  const expected =
    parent === undefined ? isInShare('head', traceId, headPercent) : parent.flags % 2 === 1;
  return isSampled === expected ? undefined : 'has the wrong head sampling decision';
}

/** What is wrong with the trace that the store shows for this request. */
export function traceProblem(request: Traced, { spans, isComplete }: Trace): string | undefined {
  if (!request.isSampled) return 'was stored although it is not sampled';
  const root = {
    name: 'request',
    service: gatewayNode,
    via: 'root',
    log: '',
    fails: false,
    children: [request.work],
  };
  const planned = [root, ...allOf(request.work)];
  if (new Set(spans.map(({ name }) => name)).size < spans.length) return 'has a span twice';
  if (isComplete !== (spans.length === planned.length))
    return `has ${spans.length} of ${planned.length} spans, and isComplete is ${isComplete}`;
  for (const [index, span] of spans.entries()) {
    const work = planned.find(({ name }) => name === span.name);
    const isOwn = work?.service === span.service && work.via === span.via && work.log === span.log;
    if (!isOwn || span.traceId !== request.traceId || (work.fails && !span.isError))
      return `has a wrong span ${span.name}`;
    if (work === root && span.parentId !== (request.parent?.parentId ?? null))
      return 'has lost its remote parent';
    const caller = planned.find(({ children }) => children.includes(work as Work));
    const parent = spans.find(({ name }) => name === caller?.name);
    const shown = spans.slice(0, index).findLast(({ depth }) => depth < span.depth);
    if (shown !== parent || span.depth !== (parent?.depth ?? -1) + 1)
      return `shows span ${span.name} in the wrong place`;
    if (parent !== undefined && span.start < parent.start)
      return `shows span ${span.name} before its parent`;
  }
  return undefined;
}

function problemIn(world: World): string | undefined {
  const limits = settingOf(world);
  const served = servedIn(world.history);
  const byId = new Map(served.map((request) => [request.traceId, request]));
  if (byId.size < served.length) return 'two requests have the same trace ID';
  for (const request of served) {
    const problem = headProblem(limits, request);
    if (problem !== undefined) return `trace ${request.traceId} ${problem}`;
  }
  for (const { operation: given, outcome } of world.history) {
    const operation = given as Operation;
    if (operation.type !== 'trace' || outcome?.type !== 'ok' || outcome.output === null) continue;
    const request = byId.get(operation.traceId);
    const problem = request && traceProblem(request, outcome.output as Trace);
    if (problem !== undefined) return `trace ${operation.traceId} ${problem}`;
  }
  return undefined;
}

export const truthfulTraces: Condition = {
  name: 'correct traces, each complete or marked incomplete',
  judge({ world }) {
    const words = problemIn(world);
    return words === undefined
      ? { verdict: 'ok' }
      : { verdict: 'violation', broken: 'true traces', words };
  },
};
