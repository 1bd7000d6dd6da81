/** Scenarios in which nodes die and messages are lost. The keys are those of scenarios.ts. */
import {
  arrive,
  arriveAndDie,
  copy,
  crash,
  lose,
  loseAll,
  overtake,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { begin, cassandra, dynamo, settledAnd, talk } from './moves.ts';
import { service } from './projection.ts';
import { get, join, last, leave, other, put } from './workload.ts';

export const failures: readonly Scenario[] = [
  scenario(
    'An owner has the write, loses the key and gets it back, and its old answer does not count',
  )
    .from('a client that is cut off while a node joins and leaves again')
    .play(put('alice', 'a'), arrive('Read s2', 'Read s3', 'Has s2', 'Has s3'))
    .play(lose('Write s2', 'Write s3'), arrive('Write s4'), copy('Has s4'), arrive('Has s4'))
    // s5 gets its copy from s2 and s3 alone.
    .play(join('s5'), work(service, 's2', 's3', 's5'), talk(), leave('s5'), talk())
    .play(timer('alice', 'retry'), work('alice', 's2'), arrive('Has s4'))
    .play(get('bob'), work('bob', 's3', 's4'), talk('alice', 'bob'))
    .check(settledAnd('alice put null, bob get null')),
  scenario('A key meets three virtual nodes of one server, and they are one copy')
    .from(dynamo)
    .play(put('alice', 'a', other), work('alice', 's2'), crash('s2'), work('alice', 's3', 's4'))
    .play(get('bob', other), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('An old owner dies in the middle of the copy, and the others are enough')
    .from('a majority of the old owners has everything')
    .play(put('alice', 'a'), talk('alice'), begin('s5', 's5'), arrive('Fetch s5 s4'))
    .play(crash('s4'), talk(), leave('s4'), talk(), get('bob'), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A new owner has one copy, and it lacks the write')
    .from(`${cassandra}: a bootstrap from one replica`)
    .play(put('alice', 'a'), work('alice', 's3', 's4'), loseAll)
    .play(join('s5'), work(service, 's2', 's5'), get('bob'), work('bob', 's2', 's5'), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A new owner dies while it stores the last batch, before it reports ready')
    .from('an acknowledgement before the data is durable')
    .play(put('alice', 'a', last), work('alice', 's3', 's4'), loseAll, begin('s5', 's5'))
    .play(
      [...arrive('Fetch s5 s2', 'Fetch s5 s3', 'Copy s2 s5'), arriveAndDie('Copy s3 s5')].flat(),
    )
    .play(restart('s5'), work(service, 's2', 's5'), get('bob', last), work('bob', 's2', 's5'))
    .play(talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A batch arrives twice, and the cursor does not go back')
    .from('a copy that is sent again because its receiver seemed slow')
    .play(put('alice', 'a'), talk('alice'), put('alice', 'b', other), talk('alice'))
    .play(begin('s5', 's5'), arrive('Fetch s5 s2'), copy('Copy s2'), arrive('Copy s2'))
    .play(arrive('Fetch s5 s2'), overtake('Copy s2'), arrive('Copy s2'), talk())
    .play(get('bob'), talk('bob'), get('bob', other), talk('bob'))
    .check(settledAnd('alice put null, alice put null, bob get a, bob get b')),
  scenario('The ring service restarts in the middle of a change, and brings it to its end')
    .from('a coordinator that recovers from its records')
    .play(put('alice', 'a'), talk('alice'), join('s5'), join('s1'), loseAll)
    .play(reboot(service), reboot(service), talk(), get('bob'), talk('bob'))
    .check((run) => {
      const { protocol, nodes } = run.world;
      const decisions = nodes.get(service)?.records ?? [];
      const kept = protocol.program(service).compacted?.(service, decisions).length;
      if (kept !== 1) return `it keeps ${kept} decisions for ever, and one is enough`;
      return settledAnd('alice put null, bob get a')(run);
    }),
];
