/** Known bugs of tracing, in the code and in the specification. Each source ends with what an engineer loses. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/trace-sampling/${name}.ts`;
const allOrNothing = 'AllOrNothingInv';

export const mutants: readonly Mutant[] = [
  {
    name: 'the policy is evaluated again for a late span',
    source: 'opentelemetry-collector-contrib, issue 14760',
    harm: 'The store gets fragments: a kept trace lacks its late spans, and a dropped one leaves a stray span.',
    code: [
      patch(file('collector'), 'receiveLate', 'keeps ?', 'isKept(config, span.traceId, [span]) ?'),
    ],
    shownBy: 'an error that comes after the decision is dropped with its trace',
    spec: brokenSpec('MCSamplingHistoryBrokenReevaluate.cfg', allOrNothing),
  },
  {
    name: 'spans go to collectors without regard to their trace',
    source: 'Tail sampling behind an ordinary load balancer',
    harm: 'An error is kept without the calls that led to it.',
    code: [
      patch(
        file('spans'),
        'startSpan',
        '? named :',
        '? config.collectors[name.charCodeAt(0) % config.collectors.length] :',
      ),
    ],
    shownBy: names.error,
    spec: brokenSpec('MCSamplingHistoryBrokenAnyCollector.cfg', allOrNothing),
  },
  {
    name: 'a service picks the collector from its own, stale ring',
    source: 'The load-balancing exporter of OpenTelemetry during a change of the ring',
    harm: 'Two collectors each decide on half a trace.',
    code: [
      patch(
        file('spans'),
        'startSpan',
        '? named :',
        "? ('members' in tracer ? named : config.collectors[0]) :",
      ),
    ],
    spec: brokenSpec('MCTraceContextBrokenCurrentRing.cfg', 'OneCollectorInv'),
  },
  {
    name: 'an evicted trace is dropped without a decision',
    source: 'A ring buffer of traces that overflows',
    harm: 'The later spans are kept as a broken trace.',
    code: [
      patch(
        file('collector'),
        'evict',
        'return decide(config, collector, oldestKey(collector.buffer));',
        `const id = oldestKey(collector.buffer);
         const { buffer, buffered } = decide(config, collector, id).state;
         return { state: { ...collector, buffer, buffered }, effects: [cancelTimer('decide ' + id)] };`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCSamplingHistoryBrokenEviction.cfg', allOrNothing),
  },
  {
    name: 'the context is lost in the queue',
    source: 'A broker that stores only the payload',
    harm: 'The work of consumers belongs to no trace.',
    code: [
      patch(
        file('broker'),
        'deliver',
        '[job]',
        "[{ ...job, headers: [['traceparent', '00-' + job.id + job.id + '-' + job.id + '-00']] }]",
      ),
    ],
    shownBy: names.error,
    spec: brokenSpec('MCTraceContextBrokenQueue.cfg', 'ContextPropagatedInv'),
  },
  {
    name: 'a service ignores the sampled flag',
    source: 'An always-on sampler instead of a parent-based one',
    harm: 'The store fills with subtrees without a root.',
    code: [
      patch(file('spans'), 'startSpan', 'context.isSampled', "context.isSampled || via !== 'root'"),
    ],
    shownBy: names.unsampled,
    spec: brokenSpec('MCTraceContextBrokenFlag.cfg', 'HeadDecisionInv'),
  },
  {
    name: 'the tree is built from the start times',
    source: 'Sigelman et al. 2010, section 2.1: clocks are skewed',
    harm: 'A call is shown above its caller.',
    code: [
      patch(
        file('assemble'),
        'assemble',
        'childrenOf.get(span.parentId)',
        'childrenOf.get(spans.some((other) => other.id === span.parentId && other.start <= span.start) ? span.parentId : null)',
      ),
    ],
    shownBy: names.skew,
    spec: brokenSpec('MCTraceContextBrokenWallClock.cfg', 'TrueTreeInv'),
  },
  {
    name: 'a trace ID of zeros is accepted',
    source: 'W3C Trace Context, trace-id',
    harm: 'The requests of all uninitialized callers form one trace.',
    code: [patch(file('trace-context'), 'parseTraceparent', '/^0+$/.test(traceId) ||', '')],
    shownBy: names.zeros,
  },
  {
    name: 'any acknowledgement releases the batch in flight',
    source: 'A duplicated reply',
    harm: 'Spans are lost although they had attempts left.',
    code: [patch(file('outbox'), 'acknowledged', 'ids.includes(id)', 'true')],
  },
  {
    name: 'an outbox has no limit',
    source: 'A collector that is down',
    harm: 'The traced service runs out of memory.',
    code: [patch(file('outbox'), 'offer', 'rules.outboxMax', 'Infinity')],
    shownBy: 'refine',
  },
];
