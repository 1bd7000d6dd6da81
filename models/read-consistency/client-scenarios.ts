/** Scenarios for the client: which replica it asks, when it gives up, and how it renews its session. */
import {
  arrive,
  type Event,
  type FinishedRun,
  loseAll,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { all, done, started, summary } from './moves.ts';
import { clients, replayedOptions } from './scopes.ts';
import { elect, levels, put, read } from './workload.ts';

/** For each call, the replicas that its client has asked: `r1 r2, r2`. */
function replicasAsked({ steps }: FinishedRun): string {
  const calls: string[][] = [];
  for (const { event, effects } of steps) {
    if (event.type === 'call') calls.push([]);
    for (const effect of effects)
      if (effect.kind === 'send' && clients.includes(effect.message.source))
        calls.at(-1)?.push(effect.message.dest);
  }
  return calls.map((asked) => asked.join(' ')).join(', ');
}

const unanswered = Array.from({ length: replayedOptions.attemptsMax }, () => [
  loseAll,
  timer('alice', 'retry'),
]).flat();

/** Alice writes without r2, restarts after these events, and reads at r2. */
const restarting = (name: string, ...events: readonly Event[]): Scenario =>
  scenario(name)
    .from('the README: the session token is not durable')
    .play(started, put('alice', 'a'), work('alice', 'r1', 'r3'), events, reboot('alice'))
    .play(read('alice', 'session', 'r2'), arrive('Read alice r2', 'Value r2 alice'))
    .expect((run) => summary(run).split(', ').at(-1) ?? '', 'alice session nothing');

export const clientScenarios: readonly Scenario[] = [
  restarting('a client that restarts while idle begins a new session'),
  restarting(
    'a client that restarts during a read begins a new session',
    read('alice', 'any', 'r3'),
  ),
  scenario("a follower read goes to the client's nearest replica, and other reads to the leader")
    .from('the README: follower reads spread the load')
    .play(started, done(...levels.map((level) => read('alice', level))))
    .play(done(read('bob', 'any'), read('carol', 'any')))
    .expect(replicasAsked, 'r2, r2, r1, r1, r2, r3, r1'),
  scenario('a client learns the leader from a redirect, and from the reply to a write')
    .from('Ongaro 2014, section 6.2')
    .play(all, elect('r2'), all, done(read('alice', 'strong'), read('alice', 'lease')))
    .play(done(put('bob', 'a', 'x', 'r2'), read('bob', 'strong')))
    .expect(replicasAsked, 'r1 r2, r2, r2, r2')
    .expect(summary, 'alice strong nothing, alice lease nothing, bob put ok, bob strong a'),
  scenario('a client tries one replica after another, and gives up after attemptsMax attempts')
    .from('the documentation of the options')
    .play(started, read('alice', 'strong'), unanswered)
    .expect(replicasAsked, 'r1 r2 r3 r1 r2')
    .expect(summary, 'alice strong fail'),
  scenario('a client whose session has expired is told so, and its next write opens a new one')
    .from('Ongaro 2014, section 6.3')
    .play(started, done(put('alice', 'a'), put('bob', 'b'), put('carol', 'c')))
    .play(done(put('alice', 'd'), put('alice', 'e')))
    .expect(summary, 'alice put ok, bob put ok, carol put ok, alice put info, alice put ok'),
];
