/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  type Mutant,
  openOperations,
  patch,
  stepProperty,
  type World,
} from 'lockstep/model';
import { type Cache, textbookCdn } from '../../impl/cdn/textbook.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const readers: Readonly<Record<string, string>> = { alice: 'e1', carol: 'e1', bob: 'e2' };
const caches = { e1: 'shield', e2: 'shield', shield: 'origin' };

function workload(world: World): readonly Event[] {
  return freeClients(world, 4).map((node) =>
    call(node, { type: node === 'origin' ? 'publish' : 'get' }),
  );
}

/** Readers at different edges may disagree, so the history is not linearizable. */
const condition = {
  name: 'a read returns a published version, and none older than an earlier read at its edge',
  judge({ world }: FinishedRun): true | string {
    const done = world.history.flatMap(({ process, invoke, return: end = 0, outcome }) =>
      outcome?.type === 'ok' ? [{ process, invoke, end, version: outcome.output as number }] : [],
    );
    for (const { process, invoke, end, version } of done) {
      if (process === 'origin') continue;
      const published = done.filter((other) => other.process === 'origin' && other.invoke < end);
      if (version > published.length) return `${process} read version ${version} too early`;
      const newer = done
        .filter((other) => readers[other.process] === readers[process])
        .find((other) => other.end < invoke && other.version > version);
      if (newer !== undefined) return `${process} read version ${version} after ${newer.version}`;
    }
    return true;
  },
};

/** In the end every reader is answered, and no cache keeps a version that was replaced. */
function settled(world: World): true | string {
  if (openOperations(world).length > 0) return 'a reader still waits';
  const newest = world.history.filter(({ process }) => process === 'origin').length;
  const stale = Object.keys(caches).find((name) => {
    const { copy } = recoveredState<Cache>(world, name);
    return copy !== null && copy !== newest;
  });
  return stale === undefined || `${stale} keeps an old version for ever`;
}

/** The specification has no step for the arrival of a response at a reader. */
const readIsAnswered = stepProperty<{ readonly asked: number }>(
  'a read returns what the edge has answered to that read',
  ({ node, effects }) => node in readers && effects.some(({ kind }) => kind === 'complete'),
  ({ node, after, effects, world }) => {
    const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome;
    if (outcome?.type !== 'ok') return true;
    return world.network.everSent
      .filter(({ dest }) => dest === node)
      .some(
        (m) => 'id' in m && 'version' in m && m.id === after.asked && m.version === outcome.output,
      );
  },
);

const file = 'impl/cdn/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'requests are not collapsed',
    source: 'the naive design: a thundering herd, against which nginx has proxy_cache_lock',
    harm: 'When a popular page expires, the origin gets a request for every reader.',
    code: [
      patch(file, 'miss', 'if (cache.waiting.size > 0) return undefined;', ''),
      patch(file, 'miss', '[request]', '[...cache.waiting, request]'),
    ],
    spec: brokenSpec('MCTextbookCdnBrokenNoCollapse.cfg', 'OneFillInv'),
    demonstration: 'a burst of misses at two edges costs the origin one request',
  },
  {
    name: 'a late response ends a later fill',
    source: 'a response is matched with its request by the page alone',
    harm: 'A reader sees the new version, and then the old one again.',
    code: [patch(file, 'fill', 'if (id !== cache.asked) return undefined;', '')],
    spec: brokenSpec('MCTextbookCdnBrokenAnyResponse.cfg', 'NeverOlderInv'),
  },
  {
    name: 'a fill answers only the request that began it',
    source: 'RFC 9111, section 4: collapsed requests share one response',
    harm: 'The other readers wait for ever.',
    code: [patch(file, 'fill', '[...cache.waiting]', '[...cache.waiting].slice(0, 1)')],
  },
  {
    name: 'a copy does not expire',
    source: 'RFC 9111, section 4.2: a stored response has a freshness lifetime',
    harm: 'A new version never reaches the readers.',
    code: [patch(file, 'fill', `, setTimer('expiry', timeToLiveTicks)`, '')],
  },
];

export const model = defineModel({
  name: 'cdn/textbook',
  replay: {
    config: 'MCTextbookCdnReplay.cfg',
    protocol: textbookCdn({ readers, caches }),
    options: { link: () => ({ order: 'any', lossy: false, duplicating: true }) },
    workload,
    faults: ['duplication', 'reordering'],
    histories: 200,
    eventsMax: 80,
    settled,
  },
  condition,
  stepProperties: [readIsAnswered],
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
