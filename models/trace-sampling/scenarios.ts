/**
 * Scenarios of trace sampling. A result lists the stored spans, each with one `>` for each level
 * below the top.
 */
import {
  call,
  type FinishedRun,
  type Move,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { forkService, ownedByFirst } from './exhaustive.ts';
import { traceparentOf, workOf } from './requests.ts';
import { storedIn } from './workload.ts';

export const names = {
  error: 'an error behind the queue keeps the whole trace',
  unsampled: 'no service records a trace that the caller has not sampled',
  late: 'a late span follows the decision for its trace',
  crash: 'a collector crashes, and the rest of the trace is marked incomplete',
  skew: 'a service whose clock is behind is still shown below its caller',
};

/** The gateway calls s1 (span 2), which calls s2 (span 5) and queues a job for s3 (span 7). */
function request(failing: number, flags = '01') {
  const headers = [traceparentOf(ownedByFirst, flags)];
  return call('alice', {
    type: 'request',
    headers,
    work: workOf({ tree: [1, 2, 5, 7], serviceOf: forkService, failing }),
  });
}

/** Everything happens but the queued job. */
const withoutQueue: Move = work('alice', 'gateway', 's1', 's2', 'c1', 'c2');
const decision: Moves = [withoutQueue, timer('c1', `decide ${ownedByFirst}`)];

function stored({ world }: FinishedRun): string {
  const traces = [...storedIn(world).values()].map(({ spans, isComplete }) => {
    const lines = spans.map(
      ({ name, depth, isError }) => `${'>'.repeat(depth)}${name}${isError ? '!' : ''}`,
    );
    return `${lines.join(' ')}: ${isComplete ? 'complete' : 'incomplete'}`;
  });
  return traces.join('; ') || 'nothing';
}

export const scenarios: readonly Scenario[] = [
  scenario(names.error)
    .from('OpenTelemetry, tail sampling')
    .play(request(7))
    .settle()
    .expect(stored, 'request >2 >>5 >>7!: complete'),
  scenario(names.unsampled)
    .from('W3C Trace Context, the sampled flag')
    .play(request(5, '00'))
    .settle()
    .expect(stored, 'nothing'),
  scenario(names.late)
    .from('opentelemetry-collector-contrib, issue 14760')
    .play(request(5), decision)
    .settle()
    .expect(stored, 'request >2 >>5! >>7: complete'),
  scenario(names.crash)
    .from('a buffer in memory')
    .play(request(7), withoutQueue, reboot('c1'))
    .settle()
    .expect(stored, '7!: incomplete'),
  scenario(names.skew)
    .from('Sigelman et al. 2010, section 2.1')
    .play(
      { type: 'startClock', delay: 2 },
      { type: 'elapse', ticks: 60 },
      { type: 'jump', node: 's2', offset: -50 },
      request(5),
    )
    .settle()
    .expect(stored, 'request >2 >>5! >>7: complete'),
];
