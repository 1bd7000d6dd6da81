/** The model of the textbook version. It is mapped by name, except for the time. */
import {
  brokenSpec,
  defineModel,
  type Event,
  freeClients,
  type Mutant,
  mapByName,
  patch,
  type World,
} from 'lockstep/model';
import { maxAgeTicks, textbookHttpCache } from '../../impl/http-cache/textbook.ts';
import { boundedStaleness, callNow, elapse, withTime } from '../lib/bounded-staleness.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const steps = [1, 2];

/** The origin publishes less often than the user reads, so that many revalidations get a 304. */
function workload(world: World): readonly Event[] {
  const calls = freeClients(world).flatMap((node) => {
    if (node === 'browser') return callNow(node, 'read', 'page')(world);
    return world.time % 3 === 0 ? callNow(node, 'write', 'page')(world) : [];
  });
  return [...calls, ...steps.map(elapse)];
}

const file = 'impl/http-cache/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a stored page is reused for ever',
    source: 'the naive design: a cache without the lifetimes of RFC 9111, section 4.2',
    harm: 'The user never gets the new version of the page.',
    code: [patch(file, 'hit', 'now - stored.at >= maxAgeTicks', 'false')],
    demonstration: 'a replaced page is shown until it is stale',
  },
  {
    name: 'a page is fresh for one tick too long',
    source: 'RFC 9111, section 4.2: the lifetime must be greater than the age',
    harm: 'The user gets a page that is older than the origin allows.',
    code: [patch(file, 'hit', '>= maxAgeTicks', '> maxAgeTicks')],
  },
  {
    name: 'the origin answers 304 without comparing the ETag',
    source: 'RFC 9110, section 13.1.2: If-None-Match',
    harm: 'The browser renews its old page for ever.',
    code: [patch(file, 'sendNotModified', '!== origin.published.length', '=== null')],
    spec: brokenSpec('MCTextbookHttpCacheBrokenAnyTag.cfg', 'StaleBoundInv'),
  },
  {
    name: 'a late response ends a later read',
    source: 'a response is matched with its request by the page alone',
    harm: 'An old page counts as fresh again.',
    code: [patch(file, 'finish', 'if (id !== browser.asked) return undefined;', '')],
    spec: brokenSpec('MCTextbookHttpCacheBrokenAnyResponse.cfg', 'StaleBoundInv'),
  },
  {
    name: 'the age counts from the response',
    source: 'RFC 9111, section 4.2.3: the age includes the delay of the response',
    harm: 'A slow response stays fresh for longer than the origin allows.',
    spec: brokenSpec('MCTextbookHttpCacheBrokenAge.cfg', 'StaleBoundInv'),
  },
];

export const model = defineModel({
  name: 'http-cache/textbook',
  mapping: mapByName(withTime('Elapse')),
  replay: {
    config: 'MCTextbookHttpCache.cfg',
    constants: { MaxAge: maxAgeTicks, Ticks: new Set([...steps, maxAgeTicks]) },
    protocol: textbookHttpCache(),
    options: { link: () => ({ order: 'any', lossy: false, duplicating: true }) },
    workload,
    faults: ['duplication', 'reordering'],
    histories: 80,
    eventsMax: 80,
  },
  fairness: {
    waived: { SendPage: 'it stays enabled after a 304, which has already answered the request' },
  },
  condition: boundedStaleness(maxAgeTicks),
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
