/** Scenarios of the origin and of the options: deletions, compaction, generated content and timeouts. */
import {
  call,
  type Event,
  type FinishedRun,
  type Scenario,
  scenario,
  timedRun,
} from 'lockstep/model';
import { type HttpCacheOptions, httpCache } from '../../impl/http-cache/http-cache.ts';
import type { Request, Response, Written } from '../../impl/http-cache/message.ts';
import { type Origin, type OriginProgram, render } from '../../impl/http-cache/origin.ts';
import { type Fields, fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { generated } from './generated-requests.ts';
import { deliverAll, summary, write } from './moves.ts';

const direct: HttpCacheOptions = { origin: 'origin', clients: ['alice'], capacity: 1 };

const ofAlice = (request: Request): Event => call('alice', request);
const read = (uri: string): Event => ofAlice({ method: 'GET', uri, fields: [] });

function pagesOf({ world }: FinishedRun): string {
  const origin = world.nodes.get('origin')?.state as Origin;
  return [...origin.pages.keys()].join(', ');
}

const written = (uri: string, body: string): Written => ({ ...deleted(uri), body });
const deleted = (uri: string): Written => ({ type: 'written', uri, fields: [], date: 0 });

/** The records that compaction keeps, on a site with the initial page `index`. */
const compacted =
  (...records: readonly Written[]) =>
  (): string => {
    const origin = httpCache({ ...direct, site: [written('index', 'initial')] }).program('origin');
    const kept = (origin as OriginProgram).compacted?.('origin', records) ?? records;
    return kept.map(({ uri, body = 'deleted' }) => `${uri} ${body}`).join(', ');
  };

/** The `Last-Modified` of a page that is written with these fields in the origin's second 1, and read in second 2. */
const lastModified =
  (...fields: Fields) =>
  (): string => {
    const events = [
      { at: 100, event: ofAlice({ method: 'PUT', uri: 'x', fields, body: 'a' }) },
      { at: 200, event: read('x') },
    ];
    const { operations } = timedRun(httpCache({ ...direct, datesPages: true }), {
      events,
      until: 202,
    });
    const outcome = operations.at(-1)?.outcome;
    const response = outcome?.type === 'ok' ? (outcome.output as Response) : undefined;
    return `${fieldOf(response?.fields ?? [], 'last-modified')}`;
  };

function unansweredRead(): string {
  const events = [{ at: 0, event: read('x') }];
  const { operations } = timedRun(httpCache(direct), { events, until: 1_001, delay: () => 'lost' });
  return `${operations[0]?.outcome?.type} at ${operations[0]?.ended}`;
}

/** The users' conditions know no deletions, and leave such pages to the step properties. */
const page = `${generated}y`;
const sunday = 'Sun, 06 Nov 1994 08:49:37 GMT';
const options = 'the documentation of the options';

export const originScenarios: readonly Scenario[] = [
  scenario('a deleted page is not found, and takes no memory')
    .from('RFC 9110, section 9.3.5')
    .play(write(page, 'max-age=9', 'page'), deliverAll)
    .play(ofAlice({ method: 'DELETE', uri: page, fields: [] }), deliverAll, read(page), deliverAll)
    .expect(summary, 'alice: 204, alice: 204, alice: 404; 1 GET')
    .expect(pagesOf, 'x'),
  scenario(
    'compaction keeps the last write of each page, and only the deletions that recovery needs',
  )
    .from('the disk must not grow with the number of writes')
    .expect(compacted(written('a', '1'), written('b', '2'), written('a', '3')), 'b 2, a 3')
    .expect(compacted(written('a', '1'), deleted('a'), written('b', '2')), 'b 2')
    // The first deletion hides an initial page, and the clock continues from the last one.
    .expect(compacted(deleted('index'), deleted('a'), deleted('b')), 'index deleted, b deleted'),
  scenario('the first 16 placeholders of a page are replaced')
    .from('a small request must not produce a large response')
    .expect(() => render('{a}'.repeat(17), [['A', '.']]), `${'.'.repeat(16)}{a}`),
  scenario('with datesPages, Last-Modified is the time of the write unless the PUT brought one')
    .from(options)
    .expect(lastModified(), 'Thu, 01 Jan 1970 00:00:01 GMT')
    .expect(lastModified(['Last-Modified', sunday]), sunday),
  scenario('a browser without a proxy waits 1,000 ticks for the origin')
    .from(options)
    .expect(unansweredRead, 'fail at 1000'),
  refusedOptions(
    (changed: Partial<HttpCacheOptions>) => httpCache({ ...direct, ...changed }),
    [
      [{ capacity: 0 }, 'capacity'],
      [{ capacity: 1.5 }, 'capacity'],
      [{ timeoutTicks: 0 }, 'timeoutTicks'],
    ],
    [{ capacity: 1, timeoutTicks: 1 }],
  ),
];
