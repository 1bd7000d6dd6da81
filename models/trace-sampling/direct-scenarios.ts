/** Scenarios that call one program or function directly, for limits and message orders that the replay scope does not have. */
import { type Scenario, scenario } from 'lockstep/model';
import { assemble } from '../../impl/trace-sampling/assemble.ts';
import type { GatewayProgram } from '../../impl/trace-sampling/gateway.ts';
import {
  gatewayNode,
  type Members,
  type Message,
  type Span,
} from '../../impl/trace-sampling/message.ts';
import { acknowledged, exporting, offer, type Sender } from '../../impl/trace-sampling/outbox.ts';
import {
  defaultLimits,
  type TraceSamplingOptions,
  traceSampling,
} from '../../impl/trace-sampling/trace-sampling.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { workOf } from './requests.ts';

const cluster = (options: Partial<TraceSamplingOptions> = {}) =>
  traceSampling({ services: ['s1'], collectors: ['c1', 'c2'], clients: ['alice'], ...options });

/** What the gateway sends for a second request, while the first one is open and fills it. */
function whenFull(): string {
  const program = cluster({ activeMax: 1 }).program(gatewayNode) as GatewayProgram;
  const now = { monotonic: 0, wall: 0 };
  const work = workOf({ tree: [1, 2], serviceOf: () => 's1' });
  const operation = { type: 'request', headers: [], work } as const;
  const request = { type: 'Request', source: 'alice', dest: gatewayNode, operation } as const;
  const { state } = program.start(gatewayNode, [], new Map(), now);
  const first = program.receive(state, { ...request, number: 1 }, now);
  const second = first && program.receive(first.state, { ...request, number: 2 }, now);
  return messagesIn<Message>(second?.effects ?? [])
    .map((sent) => `${sent.dest}: ${sent.type === 'Reply' ? sent.outcome.type : sent.type}`)
    .join('; ');
}

/** The gateway's records after these changes of the ring and a compaction. */
function recordsAfter(...rings: readonly (readonly string[])[]): string {
  const gateway = new DirectNode(cluster(), gatewayNode);
  for (const members of rings) gateway.input({ type: 'members', members });
  gateway.compact();
  return (gateway.records as readonly Members[]).map(({ members }) => members.join(' ')).join('; ');
}

/** The queue of a batch of the spans a and b, after an acknowledgement of these spans. */
function queuedAfter(...ids: readonly string[]): string {
  const rules = exporting(defaultLimits);
  const empty: Sender = { self: 's1', outboxes: new Map() };
  const { state } = offer(rules, empty, 'c1', [{ id: 'a' }, { id: 'b' }]);
  const step = acknowledged(rules, state, { type: 'Ack', source: 'c1', dest: 's1', ids });
  return ((step?.state ?? state).outboxes.get('c1')?.items ?? []).map(({ id }) => id).join(' ');
}

const root: Span = {
  traceId: 't',
  id: 'a',
  parentId: null,
  via: 'root',
  service: gatewayNode,
  name: '',
  log: '',
  isError: false,
  children: 0,
  start: 0,
  ticks: 1,
};
const orphan: Span = { ...root, id: 'b', parentId: 'lost', via: 'rpc' };

export const directScenarios: readonly Scenario[] = [
  scenario('a full gateway tells the client')
    .from('the option activeMax')
    .expect(whenFull, 'alice: fail'),
  scenario('compaction keeps only the last ring')
    .from('a disk that does not grow')
    .expect(() => recordsAfter(['c1'], ['c2']), 'c2'),
  scenario('a ring that is empty or has an unknown member is refused')
    .from('a mistake of the operator')
    .expect(() => recordsAfter(['c1'], [], ['c2', 'c9']), 'c1'),
  scenario('an acknowledgement of part of a batch releases nothing')
    .from('an acknowledgement from before a crash')
    .expect(() => queuedAfter('a'), 'a b')
    .expect(() => queuedAfter('a', 'b'), ''),
  scenario('a trace of two requests is incomplete if one has lost its root')
    .from('W3C Trace Context: a caller may send one trace ID several times')
    .expect(() => String(assemble([root, orphan]).isComplete), 'false'),
  refusedOptions(
    cluster,
    [
      [{ batchMax: 0 }, 'batchMax'],
      [{ headPercent: 101 }, 'from 0 to 100'],
      [{ services: [] }, 'a service and a collector'],
      [{ collectors: ['c 1'] }, 'tracestate'],
      [{ services: ['c1'] }, 'the same name'],
    ],
    [{ headPercent: 0, tailPercent: 100 }],
  ),
];
