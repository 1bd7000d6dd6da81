/** What clients can check, and what the specification leaves out: payloads, calls and health checks. */
import { type Condition, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Client, Echo, Operation } from '../../impl/l4-load-balancer/client.ts';
import { type Controller, statusOf } from '../../impl/l4-load-balancer/controller.ts';
import type { Message } from '../../impl/l4-load-balancer/message.ts';
import { blockSize } from '../../impl/lib/client/request-numbers.ts';
import { messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

/** Ports of different blocks are of different runs of a client. */
const runOf = ({ port }: Echo): number => Math.floor(port / blockSize);

export const oneBackendEach: Condition = {
  name: 'per-connection consistent',
  judge({ world }) {
    const open = new Map<string, Echo>();
    const ports = new Set<string>();
    for (const { process, operation, outcome } of world.history) {
      const given = operation as Operation;
      const name = `${process} ${given.connection}`;
      const last = open.get(name);
      open.delete(name);
      if (given.type === 'close' || outcome?.type !== 'ok') continue;
      const echo = outcome.output as Echo;
      const port = `${process}:${echo.port}`;
      const continues = last !== undefined && runOf(last) === runOf(echo);
      const broken = Object.entries({
        Echo: echo.data === given.data,
        PerConnectionConsistency:
          !continues || (last.port === echo.port && last.backend === echo.backend),
        FreshPort: continues || !ports.has(port),
      }).find(([, holds]) => !holds)?.[0];
      const words = `${name} got ${JSON.stringify(echo)} after ${JSON.stringify(last)}`;
      if (broken !== undefined) return { verdict: 'violation', broken, words };
      open.set(name, echo);
      ports.add(port);
    }
    return { verdict: 'ok' };
  },
};

const membershipOf = ({ pool, wanted }: Controller) => ({ pool, wanted });

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Client>(
    'a client uses only ports and numbers that it will not use again, even after a crash',
    (step) => sent(step, 'Inbound').length > 0,
    (step) => {
      const { world, node, event, before, after } = step;
      const reserved = (world.nodes.get(node)?.records.length ?? 0) * blockSize;
      const packet = sent(step, 'Inbound')[0]?.packet;
      const number =
        packet?.kind === 'Data' ? packet.number : packet?.kind === 'Syn' && packet.from.port;
      const isFirstUse = number !== false && (event.type === 'call' || event.type === 'input');
      const isFresh = !isFirstUse || (number > before.number && number <= after.number);
      const isInTime = !step.effects.some(({ kind }) => kind === 'persist') || persistsFirst(step);
      return isFresh && isInTime && after.number <= reserved;
    },
  ),
  stepProperty<Client>(
    'a call ends with the reply to its data, or with a reset of its data',
    (step) => (received(step, 'Reply') ?? received(step, 'Reset')) !== undefined,
    (step) => {
      const answer = received(step, 'Reply') ?? received(step, 'Reset');
      const expected = answer?.type === 'Reply' ? 'ok' : 'info';
      const isAwaited = answer?.number === step.before.open?.number;
      return outcomeIn(step)?.type === (isAwaited ? expected : undefined);
    },
  ),
  stepProperty<Client>(
    'closing an open connection sends its FIN, and leaves the others open',
    ({ event }) => event.type === 'call' && (event.operation as Operation).type === 'close',
    (step) => {
      const { connection } = ('operation' in step.event && step.event.operation) as Operation;
      const [fin] = sent(step, 'Inbound');
      const { connections } = step.before;
      const left = connections.size - (fin === undefined ? 0 : 1);
      const isFin = fin === undefined || fin.packet.kind === 'Fin';
      const isOwn = fin?.packet.from.port === connections.get(connection)?.port;
      return isFin && isOwn && step.after.connections.size === left;
    },
  ),
  stepProperty<Controller>(
    'a backend that passes a health check is active if it is wanted, and otherwise unchanged',
    (step) => received(step, 'Healthy') !== undefined,
    (step) => {
      const backend = received(step, 'Healthy')?.source as string;
      const { wanted, pool } = step.before;
      const expected = wanted.includes(backend) ? 'active' : statusOf(pool, backend);
      return statusOf(step.after.pool, backend) === expected;
    },
  ),
  stepProperty<Controller>(
    'a command takes effect at once',
    ({ event, node }) => event.type === 'input' && node === 'controller',
    ({ event, after }) => {
      const { backend = '', status } = ('input' in event && event.input) as Record<string, string>;
      return statusOf(after.pool, backend) === status;
    },
  ),
  stepProperty<Controller>(
    'every change of the membership is durable before it is published',
    ({ node, before, after }) =>
      node === 'controller' && !sameData(membershipOf(before), membershipOf(after)),
    (step) =>
      persistsFirst(step) &&
      step.effects.some(
        (effect) => 'record' in effect && sameData(effect.record, membershipOf(step.after)),
      ),
  ),
  stepProperty<Controller>(
    'a poll is answered exactly if its pool is old',
    (step) => received(step, 'Poll') !== undefined,
    (step) => {
      const isOld = received(step, 'Poll')?.generation !== step.before.pool.generation;
      return sent(step, 'Pool').length === (isOld ? 1 : 0);
    },
  ),
];
