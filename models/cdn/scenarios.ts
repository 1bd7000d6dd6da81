/**
 * Scenarios of the CDN. Alice and Carol are closest to the edge e1, and Bob to e2. Carol reads
 * German.
 */
import {
  arrive,
  call,
  cut,
  type Event,
  type FinishedRun,
  lose,
  loseAll,
  type Moves,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/cdn/message.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Request, Response } from '../../impl/http-cache/message.ts';
import { bareRequest, getRequest, languageOf, putRequest } from './pages.ts';

const get = (client: string, uri = '/x', language = languageOf(client)): Event =>
  call(client, getRequest(uri, language));
const put = (client: string, text: string): Event =>
  call(client, putRequest('/x', text, 'lasting'));
const purge = (client: string, uri = '/x'): Event => call(client, bareRequest('PURGE', uri));

const servers = ['shield', 'e1', 'e2'];
const everyone = ['origin', ...servers, 'alice', 'bob', 'carol'];
const finish = work(...everyone);
const finishWithout = (node: string) => work(...everyone.filter((other) => other !== node));

const probes = (...nodes: string[]): Moves => nodes.map((node) => timer(node, 'probe'));

function reads({ world }: FinishedRun): string {
  return world.history
    .filter(({ operation }) => (operation as Request).method === 'GET')
    .map(
      ({ process, outcome }) =>
        `${process}: ${outcome?.type === 'ok' ? (outcome.output as Response).body : outcome?.type}`,
    )
    .join(', ');
}

function originRequests({ world }: FinishedRun): string {
  const sent = world.network.everSent as readonly Message[];
  const gets = sent.filter(
    (one) => one.type === 'Request' && one.dest === 'origin' && one.request.method === 'GET',
  );
  return `${gets.length} GET at the origin`;
}

function nextHops({ world }: FinishedRun): string {
  const routeOf = (edge: string) =>
    (world.nodes.get(edge)?.state as Server | undefined)?.overlay.router.routes.get('shield');
  return ['e1', 'e2'].map((edge) => `${edge} via ${routeOf(edge)?.next ?? 'nothing'}`).join(', ');
}

/**
 * e2 measures only its link to e1, and e1 both of its links. Then e2 reaches the shield through e1.
 */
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
  scenario('an edge reaches the shield through another edge')
    .from('Andersen et al., SOSP 2001')
    .play(chain, cut(['e2'], ['shield']), get('bob'), finish)
    .expect(nextHops, 'e1 via shield, e2 via e1')
    .expect(reads, 'bob: first en'),
  scenario('an edge that has lost its path does not route through the edge that depends on it')
    .from('RFC 8966, section 2.3: transient loops in Bellman-Ford')
    .play(chain, probes('e1'), loseAll, probes('e2'), arrive('Probe e2 e1'))
    .expect(nextHops, 'e1 via nothing, e2 via e1'),
  scenario('an edge that is cut off from all other caches still serves what it has')
    .from('Facebook, 4 October 2021: every site withdrew itself when the backbone failed')
    .play(get('alice'), finish, cut(['e1'], ['shield', 'e2']), probes('e1'), loseAll, probes('e1'))
    .play(loseAll, get('alice'), arrive('Request alice e1', 'Response e1 alice'))
    .expect(reads, 'alice: first en, alice: first en'),
];
