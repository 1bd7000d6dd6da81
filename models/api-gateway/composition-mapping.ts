/**
 * The mapping to specs/api-gateway/Composition.tla. The routes of messages come from the model's
 * own routing.
 */

import {
  type ActionOf,
  defineSignature,
  inferred,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { callOf, type OpenCall } from '../../impl/api-gateway/composition.ts';
import type { Gateway } from '../../impl/api-gateway/gateway.ts';
import type { Message, MessageOf, Part } from '../../impl/api-gateway/message.ts';
import type { Route } from '../../impl/api-gateway/routes.ts';
import { cached } from '../lib/cached.ts';
import { messageIn, messageReaders } from '../lib/step-io.ts';
import { stateOf } from '../lib/world.ts';
import { expectedRoute, settingsIn } from './cluster.ts';

const spec = defineSignature({
  module: 'Composition',
  variables: ['open', 'forwards', 'replies', 'responses'],
  actions: {
    FanOut: ['call', 'route'],
    Serve: ['f', 'version'],
    ReceivePart: ['c', 'm'],
    Retry: ['c'],
    Compose: ['c'],
    Crash: ['lost'],
  },
});

type Actions = readonly ActionOf<typeof spec>[];

const { sent } = messageReaders<Message>();

/** `1 alice` is 10, and `1 bob` is 11. */
const numberOf = (call: string): number =>
  10 * Number.parseInt(call, 10) + Number(call.endsWith('bob'));

const routeOf = cached(({ method, required, optional }: Route) => ({
  method,
  required: new Set(required),
  optional: new Set(optional),
}));

const partsOf = (parts: Iterable<Part>) =>
  new Set([...parts].map(({ service, version }) => ({ service, version })));

const openOf = cached(({ request, route, round, parts }: OpenCall) => ({
  call: numberOf(callOf(request)),
  route: routeOf(route),
  round,
  parts: partsOf(parts.values()),
}));

const forwardOf = cached(({ call, method, path, round, dest }: MessageOf<'Forward'>) => {
  const route = expectedRoute(method, path);
  return {
    call: numberOf(call),
    route: typeof route === 'number' ? route : routeOf(route),
    round,
    service: dest.replace(/\d+$/, ''),
  };
});

const messagesOf = cached((everSent: World['network']['everSent']) => {
  const all = everSent as readonly Message[];
  const forwards = all.filter((one) => one.type === 'Forward');
  const replyOf = ({ call, round, source, part }: MessageOf<'Part'>) => {
    const to = forwards.find(
      (one) => one.call === call && one.round === round && one.dest === source,
    );
    return { to: to ? forwardOf(to) : 'nothing', version: part.version };
  };
  const responseOf = ({ number, dest, result }: MessageOf<'Response'>) => {
    const first = forwards.find(({ call }) => call === `${number} ${dest}`);
    if (first === undefined) return [];
    const { call, route } = forwardOf(first);
    if (result.type !== 'composed')
      return [{ call, route, status: 'status' in result && result.status }];
    const { parts, missing, mixed } = result;
    return [{ call, route, status: 200, parts: partsOf(parts), missing: new Set(missing), mixed }];
  };
  const variables = {
    forwards: new Set(forwards.map(forwardOf)),
    replies: new Set(all.filter((one) => one.type === 'Part').map(replyOf)),
    responses: new Set<object>(
      all.flatMap((one): object[] => (one.type === 'Response' ? responseOf(one) : [])),
    ),
  };
  return { replyOf, variables };
});

const openAt = (world: World, gateway: string) =>
  stateOf<Gateway>(world, gateway)?.open ?? new Map<string, OpenCall>();

export const compositionMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const open = settingsIn(world).gateways.flatMap((node) => [...openAt(world, node).values()]);
    return { open: new Set(open.map(openOf)), ...messagesOf(world.network.everSent).variables };
  },
  actions: {
    deliver: done,
    timer: done,
    input: stutter,
    restart: stutter,
    crash: ({ node, before }) =>
      settingsIn(before).gateways.includes(node) ? ['Crash', inferred] : stutter,
  },
});

/** A step that a crash interrupts counts only if a message got out. */
function done(context: MappingContext): Actions {
  const { node, event, before, after } = context;
  const message = messageIn<Message>(event);
  const [forward] = sent(context, 'Forward');
  const [part] = sent(context, 'Part');
  const [response] = sent(context, 'Response');
  if (message?.type === 'Forward')
    return part ? [['Serve', forwardOf(message), part.part.version]] : [];
  if (!settingsIn(before).gateways.includes(node)) return [];
  const open = openAt(before, node);
  if (message?.type === 'Part') {
    const call = open.get(message.call);
    if (call === undefined || (response === undefined && !after.nodes.get(node)?.up)) return [];
    return [['ReceivePart', openOf(call), messagesOf(before.network.everSent).replyOf(message)]];
  }
  const call = open.get(forward?.call ?? `${response?.number} ${response?.dest}`);
  if (call !== undefined) return [[forward ? 'Retry' : 'Compose', openOf(call)]];
  return forward ? [['FanOut', forwardOf(forward).call, forwardOf(forward).route]] : [];
}
