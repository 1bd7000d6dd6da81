/**
 * Scenarios of two-phase commit: its cost without faults, a refusal, and what a party in doubt
 * does.
 */
import {
  crash,
  type Event,
  input,
  loseAll,
  type RunCheck,
  restart,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { answers } from '../lib/atomic-commit.ts';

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
const rms = ['rm1', 'rm2', 'rm3'];
const allVote = [commit, rms.flatMap(prepare), rms.flatMap(vote), left].flat();

/** Each node has one further record, from when it joined. */
function writesAtMost(limits: Readonly<Record<string, number>>): RunCheck {
  return ({ world }) => {
    const over = [...world.nodes].find(
      ([node, { records }]) => records.length - 1 > (limits[node] ?? Infinity),
    );
    return over && `${over[0]} wrote ${over[1].records.length - 1} records`;
  };
}

export const scenarios: readonly Scenario[] = [
  scenario('a commit without faults, and a query afterwards')
    .from(
      'Mohan et al. 1986, section 3: two forced records for each writer, none for a reader, and one to forget',
    )
    .play(call('commit'))
    .settle()
    .play(call('query'))
    .expect(answers, 'committed, committed')
    .check(writesAtMost({ tm: 2, rm1: 2, rm4: 0 })),
  scenario('one refusal aborts the transaction')
    .from('Mohan et al. 1986, section 3: the coordinator does not log an abort')
    .play(
      commit,
      prepare('rm1'),
      prepare('rm2'),
      timer('tm', 'prepare rm3'),
      input('rm3', { type: 'refuse' }),
    )
    .play(vote('rm1'), vote('rm2'), left)
    .settle()
    .expect(answers, 'aborted')
    .check(writesAtMost({ tm: 0, rm3: 0 })),
  scenario('the coordinator is down, and a peer reports the commit')
    .from('Bernstein, Hadzilacos and Goodman 1987, section 7.4')
    .play(allVote)
    .play(timer('tm', 'decision rm1'), deliver('Commit', 'tm', 'rm1'))
    .play(crash('tm'))
    .play(ask('rm2', 'tm'), ask('rm2', 'rm1'), deliver('Inquiry', 'rm2', 'rm1'))
    .play(deliver('Commit', 'rm1', 'rm2'))
    .play(readAt('rm2'), readAt('rm3'))
    .expect(answers, 'open, new, fail'),
  scenario('the coordinator is down, and all participants are in doubt')
    .from('Bernstein, Hadzilacos and Goodman 1987, section 7.4')
    .play(allVote, crash('tm'))
    .play(ask('rm2', 'tm'), ask('rm2', 'rm1'), deliver('Inquiry', 'rm2', 'rm1'), readAt('rm2'))
    .expect(answers, 'open, fail'),
  scenario('a commit is remembered until the client knows')
    .from('a lost answer, a retry, and a table of transactions that was cleaned too early')
    .play(allVote, timer('tm', 'decision client'))
    .play({ type: 'drop', message: { type: 'Commit', source: 'tm', dest: 'client' } })
    .play(rms.flatMap(informed))
    .settle()
    .expect(answers, 'committed'),
  scenario('a participant in doubt waits for the decision, however late it is')
    .from('Gray 1978: a participant that has voted yes may no longer decide alone')
    .play(allVote)
    .play(timer('tm', 'decision client'), deliver('Commit', 'tm', 'client'), informed('rm2'))
    .play(ask('rm1', 'tm'), timer('tm', 'decision rm1'), deliver('Commit', 'tm', 'rm1'))
    .play(readAt('rm2'), readAt('rm1'))
    .expect(answers, 'committed, new, new'),
  scenario('a participant crashes before it has voted')
    .from('Gray 1978: work that is not prepared is undone at the restart')
    .play(commit, timer('tm', 'prepare rm1'), timer('tm', 'prepare rm2'), work('tm', 'rm1'))
    .play(crash('rm2'), loseAll, restart('rm2'), readAt('rm1'), readAt('rm2'))
    .expect(answers, 'open, fail, old'),
];
