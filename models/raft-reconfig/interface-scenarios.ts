/** Scenarios for what a program sees of the protocol: its options, valid operations, and its own state machine. */
import {
  call,
  crash,
  createWorld,
  type Event,
  type Move,
  type Protocol,
  played,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import { oneOf } from '../../impl/lib/validation/shape.ts';
import { jsonSnapshot } from '../../impl/raft/raft.ts';
import type { StateMachine } from '../../impl/raft/state-machine.ts';
import { membersOf } from '../../impl/raft-reconfig/change.ts';
import { raftReconfig, reconfigurable } from '../../impl/raft-reconfig/raft-reconfig.ts';
import { add, all, heartbeat, members, promote, ready } from './moves.ts';
import { replayedSetting, sectorBytes } from './scopes.ts';

/** The clients' outcomes in a run of another protocol than the model's. */
function outcomes(protocol: Protocol, moves: readonly (Move | Event)[]): string {
  const run = played(createWorld(protocol, { network: 'copies', sectorBytes }), moves);
  if (typeof run === 'string') return run;
  return run.world.history.map(({ outcome }) => outcome?.type ?? 'waits').join(', ');
}

/** The outcomes of adding and promoting a server that is down, after this many rounds with the default `roundsMax`. */
function afterRounds(rounds: number): string {
  const { roundsMax: _, ...options } = replayedSetting;
  const waiting = Array.from({ length: rounds }, () => [timer('s1', 'quorum'), ...heartbeat('s1')]);
  return outcomes(raftReconfig(options), [
    ...ready,
    crash('s4'),
    add('s4'),
    all,
    promote('s4'),
    all,
    ...waiting.flat(),
  ]);
}

/** A counter that would take a membership operation for a read, and report it as failed. */
const counter: StateMachine = {
  name: 'counter',
  initial: 0,
  operations: oneOf(['next', 'last']),
  isRead: (operation) => operation !== 'next',
  read: (count) => count,
  apply: (count) => ({ state: count + 1, output: count + 1 }),
  outcome: (_, output) =>
    output > 0 ? { type: 'ok', output } : { type: 'fail', reason: 'no count yet' },
  snapshot: jsonSnapshot(),
};

function problemWith(servers: readonly string[]): string {
  return (
    raftReconfig(replayedSetting).validateOperation?.({ type: 'voters', servers }, 'c1') ?? 'valid'
  );
}

export const interfaceScenarios: readonly Scenario[] = [
  scenario('by default a change is refused after ten rounds')
    .from('Ongaro 2014, section 4.2.1')
    .expect(() => afterRounds(9), 'ok, waits')
    .expect(() => afterRounds(10), 'ok, fail'),
  scenario('the new voters are one or more distinct servers')
    .from('the README, operations')
    .check(
      () =>
        problemWith([]).includes('must have 1 to 5') ? undefined : `no voters: ${problemWith([])}`,
      () =>
        problemWith(['s1', 's1']).includes('twice')
          ? undefined
          : `s1 twice: ${problemWith(['s1', 's1'])}`,
    ),
  scenario('a joint configuration reads as the old one')
    .from(
      'the README: a change by joint consensus is acknowledged when the joint configuration has ended',
    )
    .expect(
      () =>
        JSON.stringify(
          membersOf({
            voters: ['s4', 's1'],
            outgoing: ['s2', 's1'],
            learners: ['s5', 's3'],
            request: null,
          }),
        ),
      '{"voters":["s1","s2"],"learners":["s3","s4","s5"]}',
    ),
  scenario('a state machine decides the outcomes of its own operations, and of no others')
    .from('the documentation of `reconfigurable`')
    .expect(
      () =>
        outcomes(reconfigurable(counter, replayedSetting), [
          ...ready,
          ...[call('c1', 'last'), add('s4'), promote('s4'), members, call('c1', 'next')].flatMap(
            (event) => [event, all],
          ),
        ]),
      'fail, ok, ok, ok, ok',
    )
    .expect(
      () => outcomes(reconfigurable(counter, replayedSetting), [...ready, add('s1'), all]),
      'fail',
    ),
  scenario('the store has another protocol name than Raft with fixed members')
    .from('the README, try it')
    .expect(() => raftReconfig(replayedSetting).name, 'raft-reconfig'),
];
