/**
 * A gateway in front of the origin, which gives caches the responses that other servers send: any
 * status, `Age`, hop-by-hop fields, or no `Date`. The request says what the gateway does, so that a
 * workload can choose it.
 */
import type { Effect, Protocol } from 'lockstep/model';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import type { Field, Fields } from '../../impl/lib/http-fields/fields.ts';
import { withProgram } from '../lib/programs.ts';
import { header, updated, withoutNames } from './reference.ts';

export interface Alteration {
  readonly status?: number;
  readonly set?: Fields;
  readonly remove?: readonly string[];
}

export const altering = (alteration: Alteration): Field => [
  'X-Gateway',
  JSON.stringify(alteration),
];

export function throughGateway(request: Request, response: Response): Response {
  const text = header(request, 'x-gateway');
  if (text === undefined) return response;
  const { status = response.status, set = [], remove = [] } = JSON.parse(text) as Alteration;
  return updated({ ...response, status, fields: withoutNames(response.fields, remove) }, set);
}

export function withGateway(protocol: Protocol): Protocol {
  const direct = protocol.program('origin');
  const behind: typeof direct = {
    ...direct,
    receive(state, message, now) {
      const step = direct.receive(state, message, now);
      const altered = (effect: Effect): Effect => {
        const reply = effect.kind === 'send' ? (effect.message as Message) : undefined;
        if (reply?.type !== 'Response') return effect;
        const response = throughGateway(message.request, reply.response);
        return { kind: 'send', message: { ...reply, response } as Message };
      };
      return step && { ...step, effects: step.effects.map(altered) };
    },
  };
  return withProgram(protocol, 'origin', behind);
}
