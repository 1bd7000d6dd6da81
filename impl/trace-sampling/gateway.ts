/**
 * The gateway opens the root span of each request. It makes the head sampling decision, and picks
 * the trace's collector from the ring. Both travel in the context, so a collector that joins or
 * leaves splits no trace.
 */
import { ownersOnRing } from '../consistent-hashing/ring.ts';
import { persist, send } from '../lib/effects.ts';
import type { Effect, NodeId, Program, Step, Time } from '../protocol.ts';
import { type Config, type Members, type Message, type Request, replyTo } from './message.ts';
import type { Sends } from './outbox.ts';
import { isInShare, spanIdOf, traceIdOf } from './sampling.ts';
import { membersShape } from './shapes.ts';
import { collectorKey, receiveAnswer, startSpan, type Tracer, tracerTimeout } from './spans.ts';
import { extract, type TraceContext, withMember } from './trace-context.ts';

export interface Gateway extends Tracer {
  /** The collectors that get new traces. One that has left still finishes its traces. */
  readonly members: readonly NodeId[];
}

export type GatewayProgram = Program<Gateway, Message, Members, never, Members>;

function newTrace({ headPercent }: Config, request: string): Omit<TraceContext, 'spanId'> {
  const traceId = traceIdOf(request);
  return { traceId, isSampled: isInShare('head', traceId, headPercent), isRandom: true, state: [] };
}

/**
 * A valid `traceparent` is continued, with its sampling decision. The caller's choice of a
 * collector is not trusted.
 * @spec TraceContext!StartTrace
 */
function startTrace(
  config: Config,
  gateway: Gateway,
  request: Request,
  now: Time,
): Sends<Gateway> | undefined {
  const { source, number, operation } = request;
  if (operation.type !== 'request') return undefined;
  const name = `${source} ${number}`;
  const parent = extract(operation.headers);
  const trace = parent ?? newTrace(config, name);
  const { traceId, isSampled } = trace;
  const [collector] = ownersOnRing(config.ring, traceId, { members: gateway.members, copies: 1 });
  const state = withMember(trace.state, [collectorKey, collector as NodeId]);
  const root = {
    context: { ...trace, spanId: spanIdOf(name, 0), state },
    parentId: parent?.spanId ?? null,
    via: 'root',
    work: { name: 'request', fails: false, log: '', children: [operation.work] },
    answer: [replyTo(source, gateway.self, number, { type: 'ok', output: { traceId, isSampled } })],
  } as const;
  const refusal = replyTo(source, gateway.self, number, { type: 'fail', reason: 'overloaded' });
  return startSpan(config, gateway, root, now) ?? { state: gateway, effects: [send(refusal)] };
}

/** @spec TraceContext!Reconfigure */
function reconfigure(
  config: Config,
  gateway: Gateway,
  input: Members,
): Step<Gateway, Effect<Message, Members>> | undefined {
  if (membersShape(config.collectors).check(input, 'input') !== undefined) return undefined;
  return { state: { ...gateway, members: input.members }, effects: [persist(input)] };
}

export function gatewayProgram(config: Config): GatewayProgram {
  return {
    start(self, records) {
      const members = records.at(-1)?.members ?? config.collectors;
      return { state: { self, outboxes: new Map(), active: new Map(), members }, effects: [] };
    },
    receive: (gateway, message, now: Time) =>
      message.type === 'Request'
        ? startTrace(config, gateway, message, now)
        : receiveAnswer(config, gateway, message, now),
    timeout: (gateway, timer, now: Time) => tracerTimeout(config, gateway, timer, now),
    input: (gateway, input) => reconfigure(config, gateway, input),
    compacted: (_, records) => records.slice(-1),
  };
}
