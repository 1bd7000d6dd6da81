/** Known bugs of tracing, in the code and in the specification. */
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
    spec: brokenSpec('MCSamplingHistoryBrokenReevaluate.cfg', allOrNothing),
    demonstration: names.late,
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
    spec: brokenSpec('MCSamplingHistoryBrokenAnyCollector.cfg', allOrNothing),
    demonstration: names.error,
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
    spec: brokenSpec('MCTraceContextBrokenQueue.cfg', 'ContextPropagatedInv'),
    demonstration: names.error,
  },
  {
    name: 'a service ignores the sampled flag',
    source: 'An always-on sampler instead of a parent-based one',
    harm: 'The store fills with subtrees without a root.',
    code: [
      patch(file('spans'), 'startSpan', 'context.isSampled', "context.isSampled || via !== 'root'"),
    ],
    spec: brokenSpec('MCTraceContextBrokenFlag.cfg', 'HeadDecisionInv'),
    demonstration: names.unsampled,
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
    spec: brokenSpec('MCTraceContextBrokenWallClock.cfg', 'TrueTreeInv'),
    demonstration: names.skew,
  },
  {
    name: 'a trace ID of zeros is accepted',
    source: 'W3C Trace Context, trace-id',
    harm: 'The requests of all uninitialized callers form one trace.',
    code: [patch(file('trace-context'), 'parseTraceparent', '/^0+$/.test(traceId) ||', '')],
  },
];
