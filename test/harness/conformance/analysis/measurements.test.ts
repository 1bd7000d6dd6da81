/** Availability, leaks and scaling, on a register whose right answers are known. */
import { expect, test } from 'vitest';
import { analyzeAvailability } from '../../../../harness/conformance/analysis/availability.ts';
import { analyzeLeaks } from '../../../../harness/conformance/analysis/leaks.ts';
import { analyzeScaling } from '../../../../harness/conformance/analysis/scaling.ts';
import type { SoakScope } from '../../../../harness/conformance/model/soak-scope.ts';
import { planOf } from '../../../../harness/conformance/soak/plan.ts';
import type { Envelope, Protocol } from '../../../../impl/protocol.ts';
import { type Bug, bounds, register, registerModel } from '../soak/register.ts';

const plan = (bug?: Bug, changes?: Partial<SoakScope>) =>
  planOf(registerModel(bug, changes), { seed: 1, run: 0, scale: 1 });
const availability = (bug?: Bug, changes?: Partial<SoakScope>) =>
  analyzeAvailability(plan(bug, changes), () => {});

/** The server answers at once, without its mirrors, the requests that `isLocal` selects. */
function answeringLocally(isLocal: (request: Envelope & { isPut?: boolean }) => boolean): Protocol {
  const protocol = register('waits for all mirrors');
  const server = protocol.program('s');
  const client = register('never retries').program('bob');
  const receive: typeof server.receive = (state, message) => {
    const reply = { ...message, type: 'Reply', source: 's', dest: message.source };
    return message.type === 'Request' && isLocal(message)
      ? { state, effects: [{ kind: 'send', message: reply }] }
      : server.receive(state, message);
  };
  const other = (node: string) =>
    protocol.clients.includes(node) ? client : protocol.program(node);
  return { ...protocol, program: (node) => (node === 's' ? { ...server, receive } : other(node)) };
}

test('a server without a replica is a single point of failure, and one of two mirrors is not', () => {
  const { outages, singlePoints } = availability();
  expect(singlePoints).toEqual(['s']);
  expect(outages.map(({ node, operations }) => [node, operations])).toEqual([
    ['s', { get: 'unavailable', put: 'unavailable' }],
    ['m1', { get: 'available', put: 'available' }],
    ['m2', { get: 'available', put: 'available' }],
  ]);
  expect(outages[0]?.throughput).toBe(0);
  expect(outages[1]?.throughput).toBeGreaterThan(0.8);
  expect(availability('waits for all mirrors').singlePoints).toEqual(['s', 'm1', 'm2']);
});

test('reads are found available although every client hangs in a write', () => {
  const cluster = () => answeringLocally(({ isPut }) => isPut !== true);
  expect(availability(undefined, { cluster }).outages[1]).toEqual({
    node: 'm1',
    operations: { get: 'available', put: 'unavailable' },
    throughput: 0,
  });
});

test('an outage that stops one of two clients degrades the service', () => {
  const cluster = () => answeringLocally(({ source }) => source === 'alice');
  const load = () => ({ type: 'get', key: 'x' });
  const { outages, singlePoints } = availability(undefined, { cluster, load });
  expect(outages[1]?.operations).toEqual({ get: 'degraded' });
  expect(singlePoints).toEqual(['s']);
});

test('an operator cannot restart the stopped node', () => {
  const operator = () => [{ type: 'restart', node: 's' } as const];
  expect(availability(undefined, { operator }).singlePoints).toEqual(['s']);
});

test('leaks are named by their field or record, with the reason of the model', () => {
  expect(analyzeLeaks(plan()).growing).toEqual([]);
  expect(analyzeLeaks(plan('leaks')).growing).toMatchObject([{ place: 'state', name: 'seen' }]);
  const diskGrowth = { factor: 1.5, except: { Value: 'an audit trail' } };
  const excused = plan('never compacts', { bounds: { ...bounds, diskGrowth } });
  expect(analyzeLeaks(excused).growing).toMatchObject([
    { place: 'disk', name: 'Value', reason: 'an audit trail' },
  ]);
});

test('timers and traffic at rest are reported', () => {
  expect(analyzeLeaks(plan()).rests[0]).toMatchObject({ timers: 0, messagesPerTick: 0 });
  expect(analyzeLeaks(plan('chatters')).rests[0]).toMatchObject({
    timers: 1,
    messagesPerTick: 0.5,
  });
});

const sized: Partial<SoakScope> = {
  draw: (fc) => fc.record({ clients: fc.constantFrom(1, 2), unused: fc.constantFrom(1, 2) }),
  cluster({ clients: size }) {
    if (size > 2) throw new Error('there are two clients');
    const { nodes, clients, ...rest } = register();
    return { ...rest, nodes: nodes.slice(0, 3 + size), clients: clients.slice(0, size) };
  },
  delayTicks: 1,
  thinkTicks: 0,
};

test('scaling varies the fields that change the size, and counts messages and round trips', () => {
  const operation = { messagesPerOperation: 6, medianTicks: 4, p99Ticks: 4 };
  expect(analyzeScaling(plan(undefined, sized), undefined)).toMatchObject([
    {
      field: 'clients',
      points: [
        { value: 1, nodes: 4, operationsPerTick: 0.25, ...operation },
        { value: 2, nodes: 5, operationsPerTick: 0.5, ...operation },
      ],
    },
  ]);
  expect(analyzeScaling(plan(), undefined)).toMatchObject([
    { field: null, points: [{ nodes: 5 }] },
  ]);
});

test('scaling refuses a field or a value that the soak does not have', () => {
  const vary = (field: string) => () =>
    analyzeScaling(plan(undefined, sized), { field, values: [3] });
  expect(vary('servers')).toThrow('no field servers; it has clients, unused');
  expect(vary('clients')).toThrow('no cluster for clients = 3: there are two clients');
});
