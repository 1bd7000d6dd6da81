/**
 * Node invariants and step properties, for what HttpConnection.tla leaves out: contents, dates,
 * connection numbers and retries.
 */
import {
  durableBeforeSent,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
} from 'lockstep/model';
import type { Client } from '../../impl/http/client.ts';
import type { Message, Resource, Response } from '../../impl/http/message.ts';
import type { Server, Work } from '../../impl/http/server.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { perform, type Register } from './resources.ts';
import { server } from './scope.ts';

export const { received, sent } = messageReaders<Message>();

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Server>(
    'the server holds no more requests and responses than it has slots',
    (_, node) => node === server,
    ({ work, connections, settings }) =>
      [work, ...[...connections.values()].map(({ queue }) => queue)].every(
        ({ length }) => length <= settings.workMax,
      ),
  ),
];

function finishedIn({ node, before, after }: NodeStep<Server>): Work | undefined {
  return node === server ? before.work.find((work) => !after.work.includes(work)) : undefined;
}

function registerOf(resource: Resource | undefined, hasLifecycle: boolean): Register {
  if (resource === undefined) return { version: 0, texts: hasLifecycle ? null : [] };
  return { version: resource.version, texts: resource.isDeleted ? null : resource.texts };
}

/** The response of the handler, sent or queued; undefined if it was discarded. */
export function responseTo(
  step: Pick<NodeStep<Server>, 'event' | 'effects' | 'before' | 'after'>,
  { client, connection, place }: Work,
) {
  const end = step.before.connections.get(client);
  if (end?.number !== connection || end.queue[place - 1 - end.answered] !== 'pending') return;
  const queued = step.after.connections.get(client)?.queue ?? [];
  const all = [...sent(step, 'Response').map(({ response }) => response), ...queued];
  return all[place - 1 - end.answered];
}

function followsRfc(step: NodeStep<Server>): boolean | string {
  const work = finishedIn(step) as Work;
  const { hasLifecycle, secondTicks } = step.before.settings;
  const [old, next] = [step.before, step.after].map((one) => one.resources.get(work.request.path));
  const wall = secondTicks && timeOf(step.world, server).wall;
  const now = secondTicks && Math.max(0, Math.floor((wall as number) / secondTicks));
  const modified = old?.modified === undefined ? undefined : Math.min(old.modified, now ?? 0);
  const isModifiedAfter = (date = '') =>
    old?.modified === undefined || Number.isNaN(Date.parse(date))
      ? undefined
      : old.modified * 1000 > Date.parse(date);
  const before = registerOf(old, hasLifecycle);
  const { state, output } = perform(before, work.request, { hasLifecycle, isModifiedAfter });
  if (!sameData(registerOf(next, hasLifecycle), state))
    return `the resource must become ${JSON.stringify(state)}`;

  const last = old?.modified ?? 0;
  const stamp = now === undefined || now >= last ? now : last + 1;
  if (next?.modified !== (state === before ? old?.modified : stamp))
    return `the resource is dated ${next?.modified} at second ${now}`;
  const isDated = state === before && output.status < 400 && modified !== undefined;
  const wanted: Response = isDated
    ? { ...output, lastModified: new Date(modified * 1000).toUTCString() }
    : output;
  const response = responseTo(step, work) ?? wanted;
  return sameData(response, wanted) || `the response must be ${JSON.stringify(wanted)}`;
}

/** The copies of one request that could both take effect, in the order of the README's table. */
function mayApplyTwice({ open }: Client): boolean {
  const { method = '', ifMatch, ifNoneMatch, ifUnmodifiedSince } = open?.request ?? {};
  if (['GET', 'HEAD'].includes(method)) return false;
  if (!['PUT', 'DELETE'].includes(method)) return true;
  if (ifMatch === undefined) return (ifNoneMatch ?? ifUnmodifiedSince) !== undefined;
  return ifMatch.includes('*') || (ifMatch.match(/(?<!W\/)"\d+"/g) ?? []).length > 1;
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Server>(
    'each response and each change is the one that RFC 9110 defines',
    (step) => finishedIn(step) !== undefined,
    followsRfc,
  ),
  durableBeforeSent(),
  stepProperty<Server>(
    "a record holds only its own request's text",
    (step) => finishedIn(step) !== undefined,
    ({ effects }) =>
      effects.every((one) => one.kind !== 'persist' || (one.record as Resource).texts.length <= 1),
  ),
  stepProperty<Client>(
    'after a timeout, a request is retried once, unless both copies could take effect',
    ({ node, event }) => node !== server && event.type === 'timer',
    (step) => {
      const { open } = step.before;
      const retried = sent(step, 'Request').map(({ request }) => request);
      if (open?.isRetry === false && !mayApplyTwice(step.before))
        return sameData(retried, [open.request]);
      return retried.length === 0 && outcomeIn(step)?.type === 'info';
    },
  ),
];
