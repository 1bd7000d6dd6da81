/** Scenarios of rollouts and feature flags. The first wave is h1, and the second is h2 and h3. */
import {
  arrive,
  crash,
  cut,
  type FinishedRun,
  heal,
  lose,
  type Move,
  type Moves,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Host } from '../../impl/progressive-rollout/host-state.ts';
import type { Page } from '../../impl/progressive-rollout/message.ts';
import { hostsOf, planOf } from './mapping.ts';
import { fleet } from './scopes.ts';
import { open, release, showTo, turnOff } from './workload.ts';

/** The phase, and the version of each host: `steady, v0 v0 v0`. */
function versions({ world }: FinishedRun): string {
  const all = hostsOf(world).map((host) => {
    const state = world.nodes.get(host)?.state as Host | undefined;
    return state === undefined ? 'down' : `v${state.memory.runs.version.number}`;
  });
  return `${planOf(world)?.phase ?? 'steady'}, ${all.join(' ')}`;
}

/** The variant of each page: `shown at 20%; hidden at 20%`. */
function variants({ world }: FinishedRun): string {
  return world.history
    .flatMap(({ outcome }) => (outcome?.type === 'ok' ? [(outcome.output as Page).body] : []))
    .map(({ shown, share }) => `${shown ? 'shown' : 'hidden'} at ${share}%`)
    .join('; ');
}

/** All messages arrive, and no timer fires. */
const deliver = work('orchestrator', 'share', 'switch', 'h1', 'h2', 'h3', 'alice', 'bob');
const tick = timer('orchestrator', 'beat');
const beat: Moves = [tick, deliver];
/** The timer fires on whichever hosts have set it. */
const due =
  (name: string): Move =>
  ({ nodes }) =>
    [...nodes].flatMap(([node, { timers }]) => (timers.has(name) ? timer(node, name) : []));
const installs = due('install');
const upgrade: Moves = [...beat, installs, deliver];
const phaseEnds: Moves = [timer('orchestrator', 'phase'), deliver];
const firstWave: Moves = [release('fine'), ...upgrade, ...beat, ...phaseEnds, ...beat];
const served = (user = 'alice'): Moves => [
  open('alice', user),
  deliver,
  due('work alice'),
  deliver,
];
/** A client's requests go to the hosts in turn. */
const onePageEach = (user: string): Moves => fleet.waves.flat().flatMap(() => served(user));
const analysed = (build: string, user: string): Moves => [
  release(build, fleet.canary),
  ...upgrade,
  ...beat,
  ...onePageEach(user),
  ...phaseEnds,
  ...beat,
];

const liguori = 'Liguori, Automating safe, hands-off deployments';
const workbook = 'The Site Reliability Workbook, chapter 16';

export const scenarios: readonly Scenario[] = [
  scenario('a good version passes the canary, and reaches all hosts')
    .from(liguori)
    .play(firstWave, upgrade, upgrade, beat, phaseEnds, beat)
    .expect(versions, 'steady, v1 v1 v1'),
  scenario('a bad version is rolled back after the canary')
    .from('CrowdStrike, 19 July 2024; Cloudflare, 2 July 2019')
    .play(release('v fails at h1'), upgrade, upgrade, beat)
    .expect(versions, 'steady, v0 v0 v0'),
  scenario('a regression below the error limit fails the comparison with the baseline')
    .from(workbook)
    .play(analysed('v fails for dave', 'dave'))
    .expect(versions, 'back, v1 v0 v0'),
  scenario('missing health data causes a rollback')
    .from(liguori)
    .play(release('v fails at h1'), beat, timer('h1', 'install'), arrive('Obeyed'))
    .play(cut(['h1'], ['orchestrator']), beat, installs, phaseEnds, beat, beat, installs)
    .play(phaseEnds, heal)
    .settle()
    .expect(versions, 'steady, v0 v0 v0'),
  scenario('a flag that changes during a request does not split the page')
    .from('Hodgson, Feature Toggles, 2017')
    .play(open('alice'), deliver, showTo(100), deliver, due('work alice'), deliver)
    .expect(variants, 'hidden at 0%'),
  scenario('the kill switch works while the rest of the control plane is down')
    .from('Google Cloud, 12 June 2025')
    .play(showTo(100), deliver, served(), crash('orchestrator'), crash('share'))
    .play(turnOff(), lose('Board h3'), deliver, timer('switch', 'retry'), deliver, served())
    .expect(variants, 'shown at 100%; hidden at 100%'),
];
