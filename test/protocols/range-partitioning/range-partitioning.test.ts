/** Invalid options and commands are refused, and any text may be a key. */
import { describe, expect, test } from 'vitest';
import { work } from '../../../harness/conformance/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { MapService } from '../../../impl/range-partitioning/map-service.ts';
import { rangePartitioning } from '../../../impl/range-partitioning/range-partitioning.ts';
import { mapping } from '../../../models/range-partitioning/mapping.ts';
import { tryTo } from '../../../models/range-partitioning/moves.ts';
import { cas, get, merge, move, put, split } from '../../../models/range-partitioning/workload.ts';
import { PlainStage } from '../../stage.ts';

const nodes = { service: 'map', servers: ['s1', 's2'], clients: ['alice'] };

describe('the options', () => {
  test.each([
    ['two nodes with one name', { servers: ['s1', 'alice'] }],
    ['no server', { servers: [] }],
    ['an empty batch', { batch: 0 }],
    ['a fractional batch', { batch: 1.5 }],
    ['keys before the first range', { ranges: [['b', 's1']] }],
    ['a deadline of zero', { giveUpAfter: 0 }],
    ['no range', { ranges: [] }],
    [
      'unsorted ranges',
      {
        ranges: [
          ['', 's1'],
          ['b', 's1'],
          ['a', 's1'],
        ],
      },
    ],
    [
      'two ranges with one beginning',
      {
        ranges: [
          ['', 's1'],
          ['', 's2'],
        ],
      },
    ],
    ['a range on an unknown server', { ranges: [['', 's3']] }],
  ] as const)('do not allow %s', (_, wrong) => {
    const options = { ...nodes, ...wrong } as Parameters<typeof rangePartitioning>[0];
    expect(() => rangePartitioning(options)).toThrow(RangeError);
  });

  test('may begin with ranges on several servers', () => {
    const ranges = [['', 's1'] as const, ['m', 's2'] as const];
    const stage = new PlainStage(createWorld(rangePartitioning({ ...nodes, ranges })), mapping);
    stage.take(put('alice', 1, 'm'));
    expect(stage.world.network.inFlight[0]?.dest).toBe('s2');
  });
});

function begin(): PlainStage {
  return new PlainStage(createWorld(rangePartitioning(nodes), { strict: true }), mapping);
}

const everybody = work('map', 's1', 's2', 'alice');

function talk(stage: PlainStage): void {
  for (const event of everybody(stage.world)) stage.take(event);
}

test('any text may be a key or a value, and all of them move', () => {
  const keys = ['', ' ', 'key x', 'client alice', 'constructor', '__proto__', 'Schloß\n'];
  const stage = begin();
  const call = (event: ReturnType<typeof get>) => {
    stage.take(event);
    talk(stage);
  };
  for (const key of keys) call(put('alice', key, key));
  stage.take(move('s2', ''));
  talk(stage);
  stage.take({ type: 'timer', node: 's1', timer: 'copy 1' });
  talk(stage);
  for (const key of keys) call(get('alice', key));
  call(cas('alice', ' ', null, ' '));
  expect(stage.outcomes().slice(keys.length)).toEqual([
    ...keys.map((key) => `alice ${JSON.stringify(key)}`),
    'alice true',
  ]);
});

describe('the map service refuses', () => {
  const rangesAfter = (...commands: readonly ReturnType<typeof move>[]) => {
    const stage = begin();
    for (const command of commands)
      for (const event of tryTo(command)(stage.world)) stage.take(event);
    const state = stage.world.nodes.get('map')?.state as MapService;
    return state.map.ranges.map(({ from, owner, to }) => [from, owner, to]);
  };

  test.each([
    ['to move a range to its owner', [move('s1')]],
    ['to move a range to an unknown server', [move('constructor')]],
    ['to merge the first range with nothing', [merge('')]],
    ['to merge at a key where no range begins', [merge('m')]],
    ['to cut off nothing', [split('')]],
  ])('%s', (_, commands) => {
    expect(rangesAfter(...commands)).toEqual([['', 's1', null]]);
  });

  test('to change a range that moves', () => {
    const moving = [
      ['', 's1', null],
      ['m', 's1', 's2'],
    ];
    const begun = [split('m'), move('s2', 'm')];
    expect(rangesAfter(...begun, merge('m'), split('x'), move('s2', 'm'))).toEqual(moving);
  });

  test('to merge with a neighbour that moves', () => {
    const moving = [
      ['', 's1', 's2'],
      ['m', 's1', null],
    ];
    expect(rangesAfter(split('m'), move('s2', ''), merge('m'))).toEqual(moving);
  });
});
