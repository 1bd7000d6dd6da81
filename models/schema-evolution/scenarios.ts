/** Scenarios: two schema versions in use together, the backfill, and rollbacks. */
import {
  arrive,
  copy,
  type Event,
  type FinishedRun,
  type Moves,
  overtake,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/schema-evolution/message.ts';
import { storeProgram } from '../../impl/schema-evolution/store.ts';
import { type Batch, emptyTable, entriesOf } from '../../impl/schema-evolution/table.ts';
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

/** The stage and the goal that the store recovers from a record with these. */
function recovered(newest: string | undefined, goal: string): string {
  const record = { schema: { ...emptyTable.schema, newest, goal } } as Batch;
  const { schema } = storeProgram.start('store', [record], new Map()).state;
  return `${schema.newest}, towards ${schema.goal}`;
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
  scenario('the backfill waits until every server adds entries')
    .from(paper)
    .play(deleteOnly, learns('s1'), leaseEnds, next, next, work('runner', 'store'))
    .play(answered(put('s1', 'x', 'a')))
    .settle()
    .play(query('a'))
    .expect(summary, 'found x; 1 entries'),
  scenario('a rollback leaves no entries')
    .from('Ambler and Sadalage 2006')
    .play(writeOnly, answered(put('s1', 'x', 'a')), want('absent'))
    .settle()
    .play(query('a'))
    .expect(summary, 'found x; 0 entries'),
  scenario('a server that still reads a dropped index misses no row')
    .from(`${paper}: from public to write-only`)
    .play(published, leaseEnds, learns('s1'), want('absent'), next, learns('s2'))
    .play(answered(put('s2', 'x', 'a')), answered(find('s1', 'a')))
    .expect(summary, 'found x; 1 entries'),
  scenario('a scan from before a rollback is ignored')
    .from('a delayed batch')
    .play(answered(put('s1', 'x', 'a')), writeOnly, leaseEnds, next)
    .play(want('absent'), next, leaseEnds, learns('s1'), answered(put('s1', 'x', 'b')))
    .play(want('public'), next, leaseEnds, arrive('Rows', 'Fill'))
    .settle()
    .play(query('b'))
    .expect(summary, 'found x; 1 entries'),
  scenario('a duplicate batch does not move the backfill back')
    .from('a duplicated message')
    .play(answered(put('s1', 'x', 'a')), answered(put('s1', 'y', 'a')))
    .play(writeOnly, leaseEnds, next, arrive('Rows'), copy('Fill'))
    .play(arrive('Fill'), next, arrive('Rows'), overtake('Fill'), arrive('Fill'), next, query('a'))
    .expect(summary, 'found x y; 2 entries'),
  scenario('a duplicate change is not executed again')
    .from('at-least-once delivery')
    .play(learns('s1'), put('s1', 'x', 'a'), copy('Change'), arrive('Change', 'Done'))
    .play(answered(remove('s2', 'x')), reboot('store'), arrive('Change s1'), query('a'))
    .expect(summary, 'found nothing; 0 entries'),
  scenario('the store writes nothing once the change is complete')
    .from('a runner that keeps asking for the next step')
    .expect(() => {
      const { state } = storeProgram.start('store', [], new Map());
      const step = storeProgram.receive(state, { type: 'Next', source: 'runner', dest: 'store' });
      return `${step?.effects.length ?? 0} effects`;
    }, '0 effects'),
  scenario('a stored schema with an unknown goal or no stage is recovered')
    .from('records that were written before inputs were validated')
    .expect(() => recovered('delete-only', 'private'), 'delete-only, towards absent')
    .expect(() => recovered(undefined, 'private'), 'absent, towards absent'),
];
