import { expect, test } from 'vitest';
import { protocolTable, slowestParts } from '../../../scripts/verify/protocol-table.ts';
import { lamp } from '../results.ts';

test('the table has one row for each protocol, and counts only models that hold', () => {
  expect(protocolTable([lamp, { ...lamp, name: 'torch', verdict: 'vacuous' }]).split('\n')).toEqual(
    [
      expect.stringMatching(/^protocol +states +steps .* verdict$/),
      expect.stringMatching(/^lamp .* \[ok\]$/),
      expect.stringMatching(/^torch .* \[vacuous\]$/),
    ],
  );
});

test('where there are several topics, each stands above its protocols', () => {
  const { topic: _, ...other } = lamp;
  const stove = { ...lamp, name: 'stove', topic: 'Heat' };
  const rows = protocolTable([other, { ...lamp, name: 'torch' }, stove, lamp]).split('\n');
  expect(rows.slice(1).map((row) => row.slice(0, 8).trimEnd())).toEqual([
    'Heat',
    '  stove',
    'Light',
    '  lamp',
    '  torch',
    'Others',
    '  lamp',
  ]);
});

test('the slowest parts of all protocols', () => {
  const replay = { ...lamp.replay, seconds: 9 };
  const rows = slowestParts([lamp, { ...lamp, name: 'torch', replay }], 2).split('\n');
  expect(rows.slice(1).map((row) => row.split(/ {2,}/))).toEqual([
    ['torch', 'replay', '9.00 s', '61,204 events', '15,000'],
    ['lamp', 'mutants', '3.00 s'],
  ]);
});
