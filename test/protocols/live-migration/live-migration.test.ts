/** Options, older records, and any text as a key. */

import { expect, test } from 'vitest';
import { createWorld, timer, tryInput, work } from '../../../harness/model-api.ts';
import { liveMigration } from '../../../impl/live-migration/live-migration.ts';
import { firstPhase } from '../../../impl/live-migration/phase.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { mapping } from '../../../models/live-migration/mapping.ts';
import { storeOf } from '../../../models/live-migration/projection.ts';
import { get, goTo, put } from '../../../models/live-migration/workload.ts';
import { PlainStage } from '../../stage.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const nodes = { x: 'x', y: 'y', migrator: 'migrator', instances: ['i1'] };

test('options have their documented defaults, and invalid ones are refused', () => {
  expect(storeOf(begin().world, 'x').setting).toMatchObject({
    batch: 100,
    giveUpAfter: 100,
    lagMax: 400,
    compare: true,
  });
  expectRefusedOptions(
    (options: object) => liveMigration({ ...nodes, ...options }),
    [
      [{ y: 'x' }, 'name'],
      [{ batch: 0 }, 'batch'],
      [{ giveUpAfter: 1.5 }, 'giveUpAfter'],
      [{ lagMax: -1 }, 'lagMax'],
    ],
    [{ batch: 1, giveUpAfter: 1, lagMax: 0 }],
  );
});

function begin(): PlainStage {
  return new PlainStage(createWorld(liveMigration(nodes), { strict: true }), mapping);
}

function talk(stage: PlainStage): void {
  for (const event of work('migrator', 'x', 'y', 'i1')(stage.world)) stage.take(event);
}

test('any text may be a key or a value, and all of them move', () => {
  const keys = ['', ' ', 'key x', 'client i1', 'constructor', '__proto__', 'Schloß\n'];
  const stage = begin();
  for (const key of keys) {
    stage.take(put('i1', key, key));
    talk(stage);
  }
  for (const phase of ['copy', 'cutover', 'done'] as const) {
    stage.take(goTo(phase));
    talk(stage);
  }
  for (const key of keys) {
    stage.take(get('i1', key));
    stage.settle();
  }
  expect(stage.outcomes().slice(keys.length)).toEqual(
    keys.map((key) => `i1 ${JSON.stringify(key)}`),
  );
});

test('a store starts from older records, without acknowledgements or results of a comparison', () => {
  const records = [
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
  ];
  const { state } = begin().world.protocol.program('x').start('x', records, new Map());
  expect([[...state.log.keys()], state.mismatches, state.isRepairing]).toEqual([[1, 2], 0, false]);
});

test('an instance keeps to a slow store, and a repeated command starts no second attempt', () => {
  const copy = tryInput('migrator', { to: 'copy', after: 1 });
  const moves = [get('i1'), timer('i1', 'retry'), work('i1', 'x'), copy, goTo('off'), copy];
  const { world } = playedOrThrow(begin().world, moves);
  expect(world.nodes.get('i1')?.state).toMatchObject({ store: 'x' });
  expect(world.nodes.get('migrator')?.state).toMatchObject({ phase: { name: 'off' } });
});
