/** Invalid options and commands are refused, and any text may be a key. */
import { describe, expect, test } from 'vitest';
import { work } from '../../../harness/conformance/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { liveMigration } from '../../../impl/live-migration/live-migration.ts';
import type { PhaseName } from '../../../impl/live-migration/phase.ts';
import { mapping } from '../../../models/live-migration/mapping.ts';
import { migratorOf } from '../../../models/live-migration/projection.ts';
import { get, goTo, put } from '../../../models/live-migration/workload.ts';
import { PlainStage } from '../../stage.ts';

const nodes = { x: 'x', y: 'y', migrator: 'migrator', instances: ['i1'] };

test.each([
  ['two nodes with one name', { y: 'x' }],
  ['an empty batch', { batch: 0 }],
  ['a fractional batch', { batch: 1.5 }],
  ['a timeout of zero', { giveUpAfter: 0 }],
  ['a negative lag', { lagMax: -1 }],
])('the options do not allow %s', (_, wrong) => {
  expect(() => liveMigration({ ...nodes, ...wrong })).toThrow(RangeError);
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

describe('the migrator refuses', () => {
  test.each<[string, readonly PhaseName[], string]>([
    ['to switch before there is a copy', ['cutover'], 'off'],
    ['to verify before all rows are copied', ['copy', 'verify'], 'copy'],
    ['to open Y before it has the log', ['copy', 'cutover', 'reverse'], 'copy'],
    ['an unknown phase', ['constructor' as PhaseName], 'off'],
    ['to copy a table twice', ['copy', 'copy'], 'copy'],
  ])('%s', (_, commands, wanted) => {
    const stage = begin();
    for (const command of commands) {
      const program = stage.world.protocol.program('migrator');
      const step = program.input?.(migratorOf(stage.world), { to: command });
      if (step !== undefined) stage.take(goTo(command));
    }
    expect(migratorOf(stage.world)?.phase.name).toBe(wanted);
  });
});
