/** The path of a request: retries, routing, the boundary of a cell, and duplicate detection. */
import {
  type Effect,
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Client } from '../../impl/fault-isolation/client.ts';
import type { MessageOf } from '../../impl/fault-isolation/message.ts';
import type { Store } from '../../impl/fault-isolation/replica.ts';
import type { Router } from '../../impl/fault-isolation/router.ts';
import { isTimer, outcomeIn } from '../lib/step-io.ts';
import { type Cluster, cellOf, received, routersOf, sent } from './cluster.ts';
import { contentOf } from './views.ts';

/** What the step's node would do with this message in this state. */
export function trial(step: NodeStep, state: unknown, message: unknown): NodeStep {
  const result = step.world.protocol.program(step.node).receive(state, message);
  return {
    ...step,
    before: state,
    after: result?.state ?? state,
    effects: (result?.effects ?? []) as readonly Effect[],
  };
}

export const writes = ({ effects }: NodeStep): boolean =>
  effects.some(({ kind }) => kind === 'persist');

export function clientProperties(cluster: Cluster): readonly StepProperty[] {
  const { attemptsMax, shardSize, clients } = cluster;
  const routers = routersOf(cluster);
  return [
    stepProperty<Client>(
      'a client numbers its attempts, takes the next router after each whole shard, and stops after `attemptsMax`',
      (step) => isTimer(step, 'retry'),
      (step) => {
        const { retries, router, open } = step.before;
        const attempts = sent(step, 'Request').map(({ attempt, dest }) => [attempt, dest]);
        if (retries + 1 === attemptsMax)
          return (
            attempts.length === 0 &&
            outcomeIn(step)?.type === (open?.type === 'get' ? 'fail' : 'info')
          );
        const next =
          routers[
            (routers.indexOf(router) + Number((retries + 1) % shardSize === 0)) % routers.length
          ];
        return sameData(attempts, [[retries + 1, next]]);
      },
    ),
    stepProperty<Client>(
      'clients begin at different routers',
      ({ event, before }) => event.type === 'call' && before.number === 0,
      ({ node, before }) => before.router === routers[clients.indexOf(node) % routers.length],
    ),
    stepProperty<Client>(
      'a reply completes exactly the request with its number',
      (step) => received(step, 'Reply') !== undefined,
      (step) => {
        const reply = received(step, 'Reply') as MessageOf<'Reply'>;
        const isAwaited = step.before.open !== undefined && reply.number === step.before.number;
        return (
          (outcomeIn(step) !== undefined) === isAwaited &&
          trial(step, step.before, { ...reply, number: reply.number - 1 }).effects.length === 0
        );
      },
    ),
  ];
}

export const pathProperties: readonly StepProperty[] = [
  stepProperty<Router>(
    'a router forwards from its own table alone, and both attempts and requests take turns in the whole shard',
    (step) => received(step, 'Request') !== undefined,
    (step) => {
      const message = received(step, 'Request') as MessageOf<'Request'>;
      const { request, attempt } = message;
      const shard = contentOf(step.before.routes).get(request.operation.tenant)?.shard ?? [];
      const reaches = (vary: (offset: number) => object): boolean => {
        const targets = shard.flatMap((_, offset) =>
          sent(trial(step, step.before, { ...message, ...vary(offset) }), 'Forward'),
        );
        return sameData(targets.map(({ dest }) => dest).sort(), shard.toSorted());
      };
      return (
        step.effects.length === Math.min(1, shard.length) &&
        reaches((offset) => ({ attempt: attempt + offset })) &&
        reaches((offset) => ({ request: { ...request, number: request.number + offset } }))
      );
    },
  ),
  stepProperty(
    'a request causes no call to another cell, and no poison pill reaches a store',
    (step) => (received(step, 'Forward') ?? received(step, 'Execute')) !== undefined,
    (step) => {
      const { type, request } = (received(step, 'Forward') ?? received(step, 'Execute')) as
        | MessageOf<'Forward'>
        | MessageOf<'Execute'>;
      const targets = step.effects.flatMap((effect) =>
        effect.kind === 'send' ? [effect.message.dest] : [],
      );
      if (request.operation.isPoison) return false;
      return type === 'Forward'
        ? sameData(targets, [cellOf(step.node)])
        : targets.every((dest) => dest === request.client);
    },
  ),
  stepProperty<Store>(
    'a store answers exactly while it serves the tenant, repeats its answer to a duplicate, and ignores an older write',
    (step) => received(step, 'Execute') !== undefined,
    (step) => {
      const message = received(step, 'Execute') as MessageOf<'Execute'>;
      const { request } = message;
      const { status = 'absent' } = step.before.replicas.get(request.operation.tenant) ?? {};
      if (!['active', 'exporting'].includes(status)) return step.effects.length === 0;
      if (request.operation.type === 'get')
        return sent(step, 'Reply').length === 1 && !writes(step);
      const withNumber = (number: number) =>
        trial(step, step.after, { ...message, request: { ...request, number } });
      const again = withNumber(request.number);
      if (writes(again) || !sameData(sent(again, 'Reply'), sent(step, 'Reply')))
        return 'a duplicate is treated differently';
      return (
        !writes(step) ||
        (withNumber(request.number - 1).effects.length === 0 &&
          writes(withNumber(request.number + 1)))
      );
    },
  ),
];
