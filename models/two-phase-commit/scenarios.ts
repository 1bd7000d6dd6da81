/**
 * Scenarios of two-phase commit. They check the cost of presumed abort without faults (Mohan, Lindsay and Obermarck 1986, section
 * 3), which no invariant states, and repeated rounds of cooperative termination, which random histories rarely reach.
 */
import {
  type Event,
  type FinishedRun,
  type Move,
  type RunCheck,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { LogRecord } from '../../impl/two-phase-commit/transaction.ts';

const call = (type: string): Event => ({ type: 'call', node: 'client', operation: { type } });
const readAt = (node: string): Event => ({ type: 'call', node, operation: { type: 'read' } });
const deliver = (type: string, source: string, dest: string): Event => ({
  type: 'deliver',
  message: { type, source, dest },
});
const prepare = (rm: string): readonly Event[] => [
  timer('tm', `prepare ${rm}`),
  deliver('Prepare', 'tm', rm),
];
const vote = (rm: string): readonly Event[] => [timer(rm, 'vote'), deliver('Yes', rm, 'tm')];
const informed = (rm: string): readonly Event[] => [
  timer('tm', `decision ${rm}`),
  deliver('Commit', 'tm', rm),
  timer(rm, 'ack'),
  deliver('Ack', rm, 'tm'),
];
const ask = (rm: string, node: string): Event => timer(rm, `inquiry ${node}`);

const commit = [call('commit'), deliver('Request', 'client', 'tm')];
/** rm4 only reads. */
const left = [...prepare('rm4'), timer('rm4', 'vote'), deliver('ReadOnly', 'rm4', 'tm')];
/** A lost request is retransmitted. */
const lost: Event = {
  type: 'drop',
  message: { type: 'Inquiry', source: 'client', dest: 'tm' },
};
const ackOf = (source: string) => ({ type: 'Ack', source, dest: 'tm' });
const rms = ['rm1', 'rm2', 'rm3'];

const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });
const timersOfRm1: Move = ({ nodes }) =>
  [...(nodes.get('rm1')?.timers.keys() ?? [])].map((name) => timer('rm1', name));
/** rm1 asks whichever node is next, if it is still in doubt. */
const nextInquiry = [elapse(30), timersOfRm1, work(...rms)];

/** A message that comes twice. */
const twice = (type: string, source: string, dest: string): readonly Event[] => [
  { type: 'duplicate', message: { type, source, dest } },
  deliver(type, source, dest),
  deliver(type, source, dest),
];

/** The messages that were sent: `Prepare 3, Yes 3`. */
function sentIn(steps: FinishedRun['steps']): string {
  const sent = new Map<string, number>();
  for (const { effects } of steps) {
    for (const effect of effects) {
      if (effect.kind !== 'send') continue;
      sent.set(effect.message.type, (sent.get(effect.message.type) ?? 0) + 1);
    }
  }
  return [...sent].map(([type, count]) => `${type} ${count}`).join(', ');
}

/** The messages that were sent, and the records of each node. */
function costs({ world, steps }: FinishedRun): string {
  const written = [...world.nodes].map(([node, { records }]) =>
    [node, ...(records as readonly LogRecord[]).map(summaryOf)].join(' '),
  );
  return [sentIn(steps), ...written].join('; ');
}

function summaryOf(record: LogRecord): string {
  return typeof record === 'object' ? `committed(${record.readers})` : record;
}

function costing(wanted: string): RunCheck {
  return (run) => (costs(run) === wanted ? undefined : `it took ${costs(run)}; wanted: ${wanted}`);
}

function answering(outcome: string, { world }: FinishedRun): string | undefined {
  const answers = world.history.map((entry) =>
    entry.outcome?.type === 'ok' ? String(entry.outcome.output) : (entry.outcome?.type ?? 'none'),
  );
  return answers.every((answer) => answer === outcome) ? undefined : `answers: ${answers.join()}`;
}

function ending(phases: string, { world }: FinishedRun): string | undefined {
  const found = rms
    .map((rm) => (world.nodes.get(rm)?.state as { phase: string } | undefined)?.phase)
    .join();
  return found === phases ? undefined : `the participants are ${found}`;
}

export const scenarios: readonly Scenario[] = [
  scenario('a commit without faults, and a query afterwards')
    .from(
      'Mohan et al. 1986, section 3: two forced records for each writer, none for a reader, and one to forget',
    )
    .play(call('commit'))
    .settle()
    .play(call('query'))
    .check(
      (run) =>
        costing(
          'Request 1, Prepare 4, Yes 3, ReadOnly 1, Commit 4, Ack 4; ' +
            'tm working committed(rm4) forgotten; ' +
            `${rms.map((rm) => `${rm} working prepared committed`).join('; ')}; rm4 reading; client waiting committed`,
        )(run) ?? answering('committed', run),
    ),
  scenario(
    'a participant returns no value before it knows the outcome, and the new value from then on',
  )
    .from('Gray 1978: locks are held until the decision is there')
    .play(
      commit,
      rms.flatMap((rm) => [...prepare(rm), ...vote(rm)]),
      left,
    )
    .play(readAt('rm1'), informed('rm1'), readAt('rm1'), readAt('rm2'))
    .settle()
    .play(readAt('rm2'))
    .check(({ world }) => {
      const read = world.history
        .filter(({ process }) => rms.includes(process))
        .map(({ outcome }) => (outcome?.type === 'ok' ? outcome.output : outcome?.type))
        .join();
      return read === 'fail,new,fail,new' ? undefined : `what was read: ${read}`;
    }),
  scenario('an abort without faults')
    .from(
      'Mohan et al. 1986, section 3: an abort is sent once, not acknowledged, and nothing of it is forced',
    )
    .play(commit, prepare('rm1'), vote('rm1'), left, timer('tm', 'prepare rm3'))
    .play({ type: 'input', node: 'rm3', input: { type: 'refuse' } })
    .settle()
    .check(
      (run) =>
        costing(
          'Request 1, Prepare 3, Yes 1, ReadOnly 1, No 1, Abort 4; tm working; rm1 working prepared aborted; ' +
            'rm2 working; rm3 working; rm4 reading; client waiting aborted',
        )(run) ??
        answering('aborted', run) ??
        ending('aborted,aborted,aborted', run),
    ),
  scenario('a participant that only reads can abort the transaction too')
    .from('any participant may abort before it votes')
    .play(commit, { type: 'input', node: 'rm4', input: { type: 'refuse' } })
    .settle()
    .check((run) => answering('aborted', run) ?? ending('aborted,aborted,aborted', run)),
  scenario('a participant that is asked twice votes twice')
    .from('impl/two-phase-commit/participant.ts: once for each time it is asked')
    .play(commit, timer('tm', 'prepare rm1'), twice('Prepare', 'tm', 'rm1'))
    .play(deliver('Yes', 'rm1', 'tm'), timer('tm', 'prepare rm4'))
    .play(twice('Prepare', 'tm', 'rm4'), deliver('ReadOnly', 'rm4', 'tm'))
    .settle()
    .check(({ steps }) =>
      sentIn(steps) === 'Request 1, Prepare 4, Yes 3, ReadOnly 1, Commit 4, Ack 4'
        ? undefined
        : `it took ${sentIn(steps)}`,
    ),
  scenario('every copy of a message gets its answer')
    .from('Mohan et al. 1986, section 3: no message is sent more often than necessary')
    .play(commit)
    .play(timer('tm', 'prepare rm1'), twice('Prepare', 'tm', 'rm1'), deliver('Yes', 'rm1', 'tm'))
    .play(left, prepare('rm2'), prepare('rm3'), vote('rm2'), ask('rm2', 'tm'), vote('rm3'))
    .play(timer('tm', 'decision rm1'), twice('Commit', 'tm', 'rm1'))
    .play(timer('tm', 'decision client'), twice('Commit', 'tm', 'client'))
    .play(timer('tm', 'decision rm2'), deliver('Commit', 'tm', 'rm2'))
    .play(timer('rm2', 'ack'), deliver('Ack', 'rm2', 'tm'), deliver('Inquiry', 'rm2', 'tm'))
    .settle()
    .check(({ steps }) =>
      sentIn(steps) === 'Request 1, Prepare 4, Yes 3, ReadOnly 1, Inquiry 1, Commit 4, Ack 4'
        ? undefined
        : `it took ${sentIn(steps)}`,
    ),
  scenario('a participant in doubt asks its peers, and one that has not voted aborts')
    .from('Bernstein, Hadzilacos and Goodman 1987, section 7.4')
    .play(commit, prepare('rm1'), { type: 'crash', node: 'tm' })
    .play(ask('rm1', 'tm'), ask('rm1', 'rm2'), deliver('Inquiry', 'rm1', 'rm2'))
    .play(ask('rm1', 'rm3'), ask('rm1', 'rm4'), ask('rm1', 'tm'), ask('rm1', 'rm2'))
    .play(deliver('Inquiry', 'rm1', 'rm2'), deliver('Abort', 'rm2', 'rm1'))
    .check((run) => ending('aborted,aborted,working', run)),
  scenario('the coordinator is down, and a peer reports the commit')
    .from('Bernstein, Hadzilacos and Goodman 1987, section 7.4')
    .play(commit, rms.flatMap(prepare), rms.flatMap(vote), left)
    .play({ type: 'input', node: 'client', input: { type: 'give up' } }, call('query'), lost)
    .play(timer('client', 'retry'), deliver('Inquiry', 'client', 'tm'))
    .play(deliver('Commit', 'tm', 'client'))
    .play(timer('tm', 'decision rm1'), deliver('Commit', 'tm', 'rm1'))
    .play({ type: 'crash', node: 'tm' })
    .play(ask('rm2', 'tm'), ask('rm2', 'rm1'), deliver('Inquiry', 'rm2', 'rm1'))
    .play(deliver('Commit', 'rm1', 'rm2'))
    .check((run) => ending('committed,committed,prepared', run)),
  scenario('the coordinator stays down, and in time a participant asks the peer that has aborted')
    .from('Bernstein, Hadzilacos and Goodman 1987, section 7.4')
    .play({ type: 'startClock', delay: 2 }, commit, prepare('rm1'), { type: 'crash', node: 'tm' })
    .play({ type: 'input', node: 'rm2', input: { type: 'refuse' } })
    .play({ type: 'input', node: 'client', input: { type: 'give up' } }, timer('rm1', 'vote'))
    .play(nextInquiry, nextInquiry, nextInquiry, nextInquiry, nextInquiry)
    .check((run) => ending('aborted,aborted,working', run)),
  scenario('all nodes crash after the commit point, and acknowledgements are lost')
    .from(
      'Mohan et al. 1986, section 3: a node that recovers prepared inquires, and one that recovers committed announces it',
    )
    .play(commit, rms.flatMap(prepare), rms.flatMap(vote), left, reboot('tm'), reboot('rm1'))
    .play(ask('rm1', 'tm'), deliver('Inquiry', 'rm1', 'tm'), deliver('Commit', 'tm', 'rm1'))
    .play(timer('rm1', 'ack'), { type: 'drop', message: ackOf('rm1') } as const)
    .play(timer('tm', 'decision rm1'), deliver('Commit', 'tm', 'rm1'), deliver('Ack', 'rm1', 'tm'))
    .play(timer('tm', 'decision client'), deliver('Commit', 'tm', 'client'), reboot('client'))
    .play(timer('tm', 'decision client'), deliver('Commit', 'tm', 'client'))
    .play(deliver('Ack', 'client', 'tm'), call('query'))
    .settle()
    .check((run) => answering('committed', run) ?? ending('committed,committed,committed', run)),
  scenario('a commit is remembered until the client knows')
    .from('a lost answer, a retry, and a table of transactions that was cleaned too early')
    .play(commit, rms.flatMap(prepare), rms.flatMap(vote), left, timer('tm', 'decision client'))
    .play({ type: 'drop', message: { type: 'Commit', source: 'tm', dest: 'client' } })
    .play(rms.flatMap(informed))
    .settle()
    .check((run) => answering('committed', run)),
  scenario('a forgotten commit is mistaken for an abort, and a participant has committed')
    .from(
      'Mohan et al. 1986, section 3: an inquiry about a forgotten transaction is answered with an abort',
    )
    .play(commit, rms.flatMap(prepare), rms.flatMap(vote), left, ask('rm1', 'tm'))
    .play(rms.flatMap(informed), timer('tm', 'decision client'), deliver('Commit', 'tm', 'client'))
    .play(timer('client', 'ack'), deliver('Ack', 'client', 'tm'), timer('tm', 'forget'))
    .play(deliver('Inquiry', 'rm1', 'tm'), deliver('Abort', 'tm', 'rm1'))
    .check((run) => ending('committed,committed,committed', run)),
  scenario('a participant in doubt waits for the decision, however late it is')
    .from('Gray 1978: a participant that has voted yes may no longer decide alone')
    .play(commit, rms.flatMap(prepare), rms.flatMap(vote), left)
    .play(timer('tm', 'decision client'), deliver('Commit', 'tm', 'client'), informed('rm2'))
    .play(ask('rm1', 'tm'), timer('tm', 'decision rm1'), deliver('Commit', 'tm', 'rm1'))
    .play(readAt('rm2'), readAt('rm1'))
    .check((run) => ending('committed,committed,prepared', run)),
];
