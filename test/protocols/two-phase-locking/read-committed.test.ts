/**
 * The negative control: if a store releases its shared locks after each read, the history checker
 * names the anomaly. A store that keeps them has none.
 */

import { describe, expect, test } from 'vitest';
import { replay } from '../../../harness/conformance/checks/replay.ts';
import type { Move } from '../../../harness/conformance/model/scenario.ts';
import type { LevelName } from '../../../harness/consistency/levels.ts';
import { locateConfig } from '../../../harness/files.ts';
import type { Isolation } from '../../../impl/two-phase-locking/store.ts';
import { append, call, read, scan, turns } from '../../../models/lib/transactions/moves.ts';
import { isolation } from '../../../models/two-phase-locking/isolation.ts';
import { model } from '../../../models/two-phase-locking/model.ts';
import { replayedWith } from '../../../models/two-phase-locking/scopes.ts';
import { loadSpecFile } from '../../../scripts/engine/engine.ts';
import { rootModule, specFolder } from '../../../scripts/repository.ts';
import { cases } from '../../effort.ts';
import { Stage } from './stage.ts';

/**
 * Two transactions both read, and then both write. Each case has the checker's name for the
 * anomaly.
 */
const famous: readonly (readonly [what: string, name: string, calls: readonly [Move, Move]])[] = [
  [
    'write skew',
    'write-skew: ',
    [call('a', read('x'), append('y', 'a1')), call('b', read('y'), append('x', 'b1'))],
  ],
  [
    'a lost update',
    'lost-update: ',
    [call('a', read('x'), append('x', 'a1')), call('b', read('x'), append('x', 'b1'))],
  ],
  [
    'a phantom, which is write skew on keys that are not there,',
    'write-skew: ',
    [call('a', scan('x', 'zz'), append('x', 'a1')), call('b', scan('x', 'zz'), append('y', 'b1'))],
  ],
];

function judged(kind: Isolation, [one, other]: readonly [Move, Move]) {
  const stage = new Stage(kind).play(one, other, ...turns('a', 2), ...turns('b', 2));
  const { world, steps } = stage.play(...turns('a', 1), ...turns('b', 1)).settle();
  return isolation('strict-serializable').judge({ world, steps });
}

describe.each(famous)('%s', (_, name, calls) => {
  test('happens where locks to read are released after the read, and is named', () => {
    const verdict = judged('read committed', calls);
    expect(verdict).toMatchObject({ verdict: 'violation', broken: 'strict-serializable' });
    expect('words' in verdict && verdict.words).toContain(name);
  });

  test('is prevented by locks that are kept', () => {
    expect(judged('serializable', calls)).toEqual({ verdict: 'ok' });
  });
});

describe('generated histories without kept locks', () => {
  const judgedAt = async (level: LevelName, histories = model.replay.histories) => {
    const config = 'MCTwoPhaseLockingCodeReadCommitted.cfg';
    const path = locateConfig(`${specFolder(model.name)}/${config}`);
    const spec = await loadSpecFile(rootModule(path), path);
    const { settings: _settings, ...fixed } = model.replay;
    const scope = { ...fixed, config, protocol: replayedWith('read committed') };
    const { scenarios: _, checks: _checks, ...others } = model;
    const looser = {
      ...others,
      replay: scope,
      condition: isolation(level),
      // Only a drawn setting has wound-wait, a clock or duplicates.
      mappings: [],
      timed: [],
      stepProperties: [],
    };
    return replay(looser, spec, { histories, buildsReport: false, shrinkTriesMax: 0 });
  };

  test('are read committed, and follow the specification without them', async () => {
    expect(
      (await judgedAt('read-committed', cases(model.replay.histories, 12))).failure,
    ).toBeUndefined();
  });

  test('are not serializable', async () => {
    const { failure } = await judgedAt('serializable');
    expect(failure?.summary).toBe('the client history violates the condition "serializable"');
  });
});
