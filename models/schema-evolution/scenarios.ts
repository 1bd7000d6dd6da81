/** Scenarios: two schema versions in use together, the backfill, and rollbacks. */
import {
  arrive,
  type Event,
  type FinishedRun,
  type Moves,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/schema-evolution/message.ts';
import { entriesOf } from '../../impl/schema-evolution/table.ts';
import { tableOf } from './mapping.ts';
import { find, get, put, remove, want } from './workload.ts';

const leaseEnds = timer('store', 'lease');
/** The runner asks for the next step of the change. */
const next: Moves = [timer('runner', 'next'), ...arrive('Next')];
const backfill: Moves = [...next, ...arrive('Rows', 'Fill')];

/** Each publishes its stage. The previous version is still accepted. */
const deleteOnly: Moves = [want('public'), ...next];
const writeOnly: Moves = [...deleteOnly, leaseEnds, ...next];
const published: Moves = [...writeOnly, leaseEnds, ...backfill, ...next];

const answered = (call: Event): Moves => [
  call,
  work('store', (call as { readonly node: string }).node),
];
/** The server learns the newest version from the reply to a read. */
const learns = (server: string): Moves => answered(get(server, 'other'));
const query = (value: string): Moves => [...learns('s3'), ...answered(find('s3', value))];

/** The results of the queries, and the size of the index: `found x y; 2 entries`. */
function summary({ world }: FinishedRun): string {
  const found = world.history.flatMap(({ operation, outcome }) =>
    (operation as Operation).type === 'find' && outcome?.type === 'ok'
      ? (outcome.output as string[])
      : [],
  );
  return `found ${found.join(' ') || 'nothing'}; ${entriesOf(tableOf(world)).flat().length} entries`;
}

const paper = 'Rae et al. 2013';

export const scenarios: readonly Scenario[] = [
  scenario('an index is added to a table that has rows')
    .from(paper)
    .play(answered(put('s1', 'x', 'a')), published, query('a'))
    .expect(summary, 'found x; 1 entries'),
  scenario('an old server deletes a row that a new one has inserted')
    .from(`${paper}: the delete-only stage`)
    .play(learns('s1'), deleteOnly, learns('s2'))
    .play(answered(put('s2', 'x', 'a')), answered(remove('s1', 'x')))
    .settle()
    .play(query('a'))
    .expect(summary, 'found nothing; 0 entries'),
  scenario('a row that is deleted during the backfill gets no entry')
    .from(paper)
    .play(answered(put('s1', 'x', 'a')), writeOnly, leaseEnds)
    .play(next, answered(remove('s1', 'x')), arrive('Rows', 'Fill'), next, query('a'))
    .expect(summary, 'found nothing; 0 entries'),
  scenario('a paused server is refused, and retries with the new schema')
    .from(`${paper}: schema leases`)
    .play(learns('s1'), put('s1', 'x', 'a'), published, work('s1', 'store'), query('a'))
    .expect(summary, 'found x; 1 entries'),
  scenario('a rollback leaves no entries')
    .from('Ambler and Sadalage 2006')
    .play(writeOnly, answered(put('s1', 'x', 'a')), want('absent'))
    .settle()
    .play(query('a'))
    .expect(summary, 'found x; 0 entries'),
];
