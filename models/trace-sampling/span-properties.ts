/** What TraceContext.tla leaves out: when a span opens and ends, whom it answers, and what the gateway puts into the headers. */
import {
  type NodeStep,
  nodeNames,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
} from 'lockstep/model';
import { ownersOnRing, ringOf } from '../../impl/consistent-hashing/ring.ts';
import type { Gateway } from '../../impl/trace-sampling/gateway.ts';
import { brokerNode, type Job, type Message } from '../../impl/trace-sampling/message.ts';
import type { Tracer } from '../../impl/trace-sampling/spans.ts';
import { placesEach } from '../../impl/trace-sampling/trace-sampling.ts';
import { messageReaders } from '../lib/step-io.ts';
import { type Carried, carriedBy } from './headers.ts';
import { settingOf } from './settings.ts';

const { received, sent } = messageReaders<Message>();

/** The exhaustive scopes have no clients, and drop some effects. */
export const has =
  (field: string) =>
  ({ before, world }: NodeStep): boolean =>
    world.protocol.clients.length > 0 && field in (before as object);

export const idsOf = (items: readonly { readonly id: string }[]): readonly string[] =>
  items.map(({ id }) => id);
export const fired = ({ event }: NodeStep, timer: string): boolean =>
  event.type === 'timer' && event.timer === timer;
const jobsSent = (step: NodeStep): readonly Job[] =>
  sent(step, 'Call', 'Publish').map(({ job }) => job);
const jobGiven = (step: NodeStep): Job | undefined =>
  received(step, 'Call')?.job ?? received(step, 'Deliver')?.items[0];
const collectorIn = ({ members }: Carried): string => members[0]?.replace('lockstep=', '') ?? '';

export const clocksOf = ({ world, node }: NodeStep) => timeOf(world, node);

/** The span that this step must open: its ID, its context, its calls, and the collector if it is sampled. */
function opened(step: NodeStep<Tracer>) {
  const { before, world } = step;
  const request = received(step, 'Request')?.operation;
  const job = jobGiven(step);
  if (request === undefined && job === undefined) return undefined;
  if (before.active.size >= settingOf(world).activeMax || before.active.has(job?.id ?? ''))
    return undefined;
  const context = carriedBy((job ?? jobsSent(step)[0])?.headers ?? []) as Carried;
  const children = job?.work.children ?? (request?.type === 'request' ? [request.work] : []);
  const collector = context?.flags % 2 === 1 ? collectorIn(context) : null;
  return {
    id: job?.id ?? context?.parentId,
    context,
    children,
    collector,
    fails: job?.work.fails ?? false,
  };
}

/** The span that this step must end: when no call is left, or at its timeout. */
export function ended(step: NodeStep<Tracer>) {
  const fresh = opened(step);
  if (fresh !== undefined) {
    const { id, collector, fails, children } = fresh;
    return children.some(({ via }) => via === 'rpc')
      ? undefined
      : { id, collector, isError: fails, ticks: 0 };
  }
  for (const [id, { waitsFor, collector, span, began }] of step.before.active) {
    const isLast = sameData(waitsFor, [received(step, 'Return')?.id]);
    if (isLast || fired(step, `call ${id}`))
      return {
        id,
        collector,
        isError: span.isError || !isLast,
        ticks: clocksOf(step).monotonic - began,
      };
  }
  return undefined;
}

const rings = [1, 2, 3].map((count) => ringOf(nodeNames('c', count), placesEach));

export const spanProperties: readonly StepProperty[] = [
  stepProperty<Tracer>(
    'a job opens a span and makes its calls, unless it is open or the service is full',
    has('active'),
    (step) => {
      const fresh = opened(step);
      const jobs = jobsSent(step);
      if (
        !sameData(
          jobs.map(({ work }) => work),
          fresh?.children ?? [],
        )
      )
        return 'the calls differ';
      for (const { dest, job, type } of sent(step, 'Call', 'Publish')) {
        if (dest !== (type === 'Call' ? job.work.service : brokerNode))
          return 'a job goes to the wrong node';
        if (!sameData(carriedBy(job.headers), { ...fresh?.context, parentId: fresh?.id }))
          return 'a child has another context';
      }
      const delivery = received(step, 'Deliver');
      const acks = sent(step, 'Ack').map(({ dest, ids }) => [dest, ids]);
      if (!sameData(acks, delivery && fresh ? [[brokerNode, [fresh.id]]] : []))
        return 'the wrong jobs are acknowledged';
      const open = step.after.active.get(fresh?.id ?? '');
      if (open === undefined) return true;
      const { monotonic, wall } = clocksOf(step);
      const calls = idsOf(jobs.filter(({ work }) => work.via === 'rpc'));
      const { waitsFor, collector, began, span } = open;
      return sameData(
        [waitsFor, collector, began, span.start, span.isError],
        [calls, fresh?.collector, monotonic, wall, fresh?.fails],
      );
    },
  ),
  stepProperty<Tracer>(
    'a span ends and answers its caller exactly when its calls have returned or timed out',
    has('active'),
    (step) => {
      const { before, after } = step;
      const [fresh, done] = [opened(step), ended(step)];
      const expected = [...before.active.keys(), ...(fresh ? [fresh.id] : [])].filter(
        (id) => id !== done?.id,
      );
      if (!sameData(new Set(after.active.keys()), new Set(expected)))
        return 'the wrong spans are open';
      const returned = received(step, 'Return')?.id;
      for (const [id, { waitsFor }] of before.active) {
        const left = waitsFor.filter((call) => call !== returned);
        if (!sameData(after.active.get(id)?.waitsFor ?? left, left))
          return 'a span waits for the wrong calls';
      }
      const answers = sent(step, 'Return', 'Reply');
      const [call, request] = [received(step, 'Call'), received(step, 'Request')];
      if (fresh === undefined) {
        if (request)
          return (
            answers.length === 1 &&
            answers[0]?.type === 'Reply' &&
            answers[0].outcome.type === 'fail'
          );
        return sameData(answers, before.active.get(done?.id ?? '')?.answer ?? []);
      }
      const { source, number } = { ...call, ...request };
      const own = call
        ? { type: 'Return', caller: fresh.context.parentId, id: fresh.id }
        : { type: 'Reply', number };
      const planned = (done ? answers : after.active.get(fresh.id)?.answer) ?? [];
      if (source === undefined) return planned.length === 0;
      return planned.length === 1 && sameData(planned[0], { ...planned[0], ...own, dest: source });
    },
  ),
  stepProperty<Gateway>(
    "the gateway names the ring's collector, and passes on the caller's flags and other members",
    (step) => has('members')(step) && jobsSent(step).length > 0,
    (step) => {
      const operation = received(step, 'Request')?.operation;
      const caller = operation?.type === 'request' ? carriedBy(operation.headers) : undefined;
      const { traceId, flags, members } = carriedBy(jobsSent(step)[0]?.headers ?? []) as Carried;
      const ring = rings[settingOf(step.world).collectors - 1] ?? [];
      const [owner] = ownersOnRing(ring, traceId, { members: step.before.members, copies: 1 });
      const others = caller?.members.filter((member) => !member.startsWith('lockstep=')) ?? [];
      return (
        sameData(members, [`lockstep=${owner}`, ...others]) &&
        flags === (caller?.flags ?? flags | 2)
      );
    },
  ),
];
