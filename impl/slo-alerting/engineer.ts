/**
 * An on-call engineer's client. It queries the collector and receives pages. If a page is repeated
 * after it was acknowledged, the acknowledgement was lost and is sent again.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { type ClientState, retryingClient } from '../lib/client/retrying-client.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import { complete, send } from '../lib/effects.ts';
import type { GiveUp, Program, Step } from '../protocol.ts';
import type { Answer, Ask, Message, MessageOf, MetricsEffect, Setting, Take } from './message.ts';

export interface Engineer extends ClientState<Ask> {
  /** The last page of each service. */
  readonly pages: ReadonlyMap<string, { readonly incident: number; readonly taken: boolean }>;
}

/** `take` is answered with the number of the incident. */
type EngineerEffect = MetricsEffect<BlockTaken, Answer | number>;
type EngineerStep = Step<Engineer, EngineerEffect>;

const retryTicks = 10;

/**
 * Receives a page, unless a later incident is already known.
 * @spec BurnRate!Read
 */
export function read(
  state: Engineer,
  { service, incident }: MessageOf<'Page'>,
  setting: Setting,
): EngineerStep | undefined {
  const known = state.pages.get(service);
  if (known !== undefined && incident < known.incident) return undefined;
  if (known?.incident === incident && known.taken)
    return { state, effects: [taken(state, service, incident, setting)] };
  const pages = withEntry(state.pages, service, { incident, taken: false });
  return { state: { ...state, pages }, effects: [] };
}

function takePage(state: Engineer, { service }: Take, setting: Setting): EngineerStep {
  const page = state.pages.get(service);
  if (page === undefined || page.taken) {
    const outcome = { type: 'fail', reason: 'there is no page' } as const;
    return { state, effects: [complete(outcome)] };
  }
  const { incident } = page;
  return {
    state: { ...state, pages: withEntry(state.pages, service, { incident, taken: true }) },
    effects: [taken(state, service, incident, setting), complete({ type: 'ok', output: incident })],
  };
}

function taken({ self: source }: Engineer, service: string, incident: number, setting: Setting) {
  return send({ type: 'Taken', source, dest: setting.collector, service, incident });
}

export type EngineerProgram = Program<
  Engineer,
  Message,
  BlockTaken,
  Ask | Take,
  GiveUp,
  EngineerEffect
>;

export function engineerProgram(setting: Setting): EngineerProgram {
  const client = retryingClient<Engineer, Message, Answer>({
    initial: { pages: new Map() },
    retryTicks,
    request: ({ self: source, number }, { service, share }) => ({
      type: 'Ask',
      source,
      dest: setting.collector,
      number,
      service,
      share,
    }),
    outcome: ({ number }, message) =>
      message.type === 'Answer' && message.number === number
        ? { type: 'ok', output: message.answer }
        : undefined,
  });
  return {
    ...client,
    call: (state, operation) =>
      operation.type === 'take'
        ? takePage(state, operation, setting)
        : client.call(state, operation),
    receive: (state, message) =>
      message.type === 'Page' ? read(state, message, setting) : client.receive(state, message),
  };
}
