/** Scenarios of what the nodes store: no more than they need, and records without their optional fields. */
import { type FinishedRun, reboot, type Scenario, scenario } from 'lockstep/model';
import type { StoreRecord } from '../../impl/live-migration/message.ts';
import { firstPhase } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { follow, prepared, switched, talk, write } from './moves.ts';
import { rowsOf, storeOf } from './projection.ts';

const bounded = 'memory and disks must not grow with the number of operations';

function textOf({ log, mismatches, isRepairing }: Store): string {
  return `log [${[...log.keys()].join(', ')}], ${mismatches} mismatches, repairing ${isRepairing}`;
}

const startedFrom =
  (...records: readonly StoreRecord[]) =>
  ({ world }: FinishedRun): string =>
    textOf(world.protocol.program('x').start('x', records, new Map()).state as Store);

export const storageScenarios: readonly Scenario[] = [
  scenario('A deleted row takes no memory')
    .from(bounded)
    .play(write('i1', 1), write('i1', null))
    .expect(
      ({ world }) =>
        rowsOf(storeOf(world, 'x'))
          .map(([name]) => name)
          .join(', '),
      'client i1',
    ),
  scenario('X restarts, and its log lacks the changes that Y had before the last write')
    .from(bounded)
    .play(prepared, write('i1', 1), follow, talk, write('i1', 2), reboot('x'))
    .expect(({ world }) => textOf(storeOf(world, 'x')), 'log [2], 0 mismatches, repairing false'),
  scenario('The migrator compacts its records to the last phase')
    .from(bounded)
    .play(switched)
    .expect(compactedCount('migrator'), '5 records compact to 1'),
  scenario('A store starts from older records, without acknowledgements or results of a comparison')
    .from('stored formats keep working')
    .expect(startedFrom(), 'log [], 0 mismatches, repairing false')
    .expect(
      startedFrom(
        {
          type: 'snapshot',
          phase: firstPhase('ready'),
          rows: [],
          last: 0,
          log: [],
          copied: 0,
          changed: [],
        },
        { type: 'written', change: { at: 1, rows: [['key k1', 1]] } },
        { type: 'written', change: { at: 2, rows: [['key k1', 2]] } },
      ),
      'log [1, 2], 0 mismatches, repairing false',
    ),
];
