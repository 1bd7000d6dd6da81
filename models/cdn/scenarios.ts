/** Scenarios of the CDN. Alice and Carol are closest to the edge e1, and Bob to e2. Carol reads German. */
import {
  arrive,
  cut,
  type FinishedRun,
  input,
  lose,
  loseAll,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Message } from '../../impl/cdn/message.ts';
import type { Server } from '../../impl/cdn/server.ts';
import { finish, finishWithout, get, originRequests, probes, purge, put, reads } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { overlayScenarios } from './overlay-scenarios.ts';
import { purgeScenarios } from './purge-scenarios.ts';

function nextHops({ world }: FinishedRun): string {
  const routeOf = (edge: string) =>
    (world.nodes.get(edge)?.state as Server | undefined)?.overlay.router.routes.get('shield');
  return ['e1', 'e2'].map((edge) => `${edge} via ${routeOf(edge)?.next ?? 'nothing'}`).join(', ');
}

function detours({ world }: FinishedRun): string {
  const sent = world.network.everSent as readonly Message[];
  return `${sent.filter((message) => 'detour' in message).length} messages on a detour`;
}

/** e2 measures only its link to e1, and e1 both of its links. Then e2 reaches the shield through e1. */
const chain: Moves = [
  ...probes('e1', 'e2'),
  lose('Probe e2 shield'),
  finish,
  ...probes('shield'),
  lose('Probe shield e2'),
  finish,
  ...probes('e1'),
  lose('Probe e1 shield'),
  finish,
].flat();

/** Each cache probes in turn. The probes between e1 and the shield are lost. */
const roundWithoutPath: Moves = [
  [...probes('e1'), lose('Probe e1 shield'), finish],
  [...probes('e2'), finish],
  [...probes('shield'), lose('Probe shield e1'), finish],
].flat(2);

/** e1 loses its path, requests a sequence number through e2, and gets it through e2. */
const rerouted: Moves = [
  [...probes('e1', 'e2'), finish, ...probes('shield'), finish],
  ...Array.from({ length: 4 }, () => roundWithoutPath),
].flat();

export const scenarios: readonly Scenario[] = [
  scenario('a burst of misses at two edges costs the origin one request')
    .from('Nygren et al. 2010: tiered distribution')
    .play(get('alice'), get('bob'), get('carol', '/x', 'en'), finish)
    .expect(reads, 'alice: first en, bob: first en, carol: first en')
    .expect(originRequests, '1 GET at the origin'),
  scenario('a fill that is overtaken by a purge is not stored')
    .from('Nishtala et al., NSDI 2013, section 3.2.1: stale sets')
    .play(get('alice'), arrive('Request e1', 'Request shield', 'Request origin', 'Response shield'))
    .play(put('bob', 'second'), finishWithout('e1'), purge('bob'), finishWithout('e1'))
    .play(arrive('Purge e1', 'Response shield e1'), finish, get('alice'), finish)
    .expect(reads, 'alice: first en, alice: second en'),
  scenario('without a purge, another edge serves the old page')
    .from('RFC 9111, section 4.4: a write invalidates only the caches on its way')
    .play(get('alice'), finish, put('bob', 'second'), finish, get('alice'), finish)
    .play(purge('bob'), finish, get('alice'), finish)
    .expect(reads, 'alice: first en, alice: first en, alice: second en'),
  scenario('a collapsed request for another variant is forwarded on its own')
    .from('RFC 9111, section 4.1')
    .play(get('alice'), get('carol'), arrive('Request alice', 'Request carol'), finish)
    .expect(reads, 'alice: first en, carol: first de')
    .expect(originRequests, '2 GET at the origin'),
  scenario('an edge reaches the shield through another edge')
    .from('Andersen et al., SOSP 2001')
    .play(chain, cut(['e2'], ['shield']), get('bob'), finish)
    .expect(nextHops, 'e1 via shield, e2 via e1')
    .expect(reads, 'bob: first en'),
  scenario('an edge that has lost its path does not route through the edge that depends on it')
    .from('RFC 8966, section 2.3: transient loops in Bellman-Ford')
    .play(chain, probes('e1'), loseAll, probes('e2'), arrive('Probe e2 e1'))
    .expect(nextHops, 'e1 via nothing, e2 via e1'),
  scenario('a new sequence number makes a longer route feasible')
    .from('RFC 8966, section 2.5: sequenced routes')
    .play(rerouted, get('alice'), finish)
    .expect(nextHops, 'e1 via e2, e2 via shield')
    .expect(reads, 'alice: first en'),
  scenario('after restarts, the shield learns its sequence number from an edge')
    .from('RFC 8966, section 3.8.1.2: sequence number requests')
    .play(rerouted, reboot('e1'), reboot('shield'), probes('e1'), finish, probes('shield'), finish)
    .expect(nextHops, 'e1 via shield, e2 via shield'),
  scenario('a restarted edge does not route through the edge that depends on it')
    .from('RFC 3561, section 6.13: actions after reboot')
    .play(
      chain,
      reboot('e1'),
      probes('e1'),
      lose('Probe e1 shield'),
      arrive('Probe e1 e2', 'ProbeReply e2 e1'),
    )
    .play(probes('e2'), arrive('Probe e2 e1'))
    .expect(nextHops, 'e1 via nothing, e2 via nothing'),
  scenario('an edge that is cut off from all other caches still serves what it has')
    .from('Facebook, 4 October 2021: every site withdrew itself when the backbone failed')
    .play(get('alice'), finish, cut(['e1'], ['shield', 'e2']), probes('e1'), loseAll, probes('e1'))
    .play(loseAll, get('alice'), arrive('Request alice e1', 'Response e1 alice'))
    .expect(reads, 'alice: first en, alice: first en'),
  scenario('a client fails over to another PoP')
    .from('Nygren et al. 2010: the mapping system')
    .play(get('alice'), loseAll, timer('alice', 'timeout'), arrive('Request alice e2'), finish)
    .expect(reads, 'alice: first en'),
  scenario('an edge that has fallen behind the purge log drops all its pages')
    .from('a bounded log cannot wait for an edge that is away')
    .play(get('alice'), finish, put('bob', 'second'), finish)
    .play(
      ['/x', '/y', '/y', '/y'].flatMap((uri, at) =>
        [
          purge('bob', uri),
          finishWithout('e1'),
          lose('Purge e1'),
          timer('shield', `purge ${at + 1}`),
          finishWithout('e1'),
          lose('Request bob e1'),
          timer('bob', 'timeout'),
        ].flat(),
      ),
    )
    .play(
      input('shield', { type: 'evict' }),
      timer('shield', 'retry e1'),
      finish,
      get('alice'),
      finish,
    )
    .expect(reads, 'alice: first en, alice: second en'),
  scenario('a message on the direct path is not marked as a detour')
    .from('Andersen et al., SOSP 2001')
    .play(get('alice'), finish)
    .expect(detours, '0 messages on a detour'),
  scenario('a private page is stored in no tier')
    .from('RFC 9111, section 5.2.2.7')
    .play(
      put('bob', 'second', '/y', 'private'),
      finish,
      get('alice', '/y'),
      finish,
      get('alice', '/y'),
      finish,
    )
    .expect(originRequests, '2 GET at the origin'),
  scenario('a page expires in both tiers')
    .from('RFC 9111, section 4.2')
    .play(get('alice', '/y'), finish, timer('shield', 'second'), timer('e1', 'second'))
    .play(get('alice', '/y'), finish)
    .expect(originRequests, '2 GET at the origin'),
  scenario('a read that no edge answers fails as a gateway timeout')
    .from('RFC 9110, section 15.6.5')
    .play(get('alice'), loseAll, timer('alice', 'timeout'), loseAll, timer('alice', 'timeout'))
    .expect(
      ({ world }) => JSON.stringify(world.history[0]?.outcome),
      '{"type":"fail","reason":"status 504"}',
    ),
  ...purgeScenarios,
  ...overlayScenarios,
  ...optionScenarios,
];
