import { expect, test } from 'vitest';
import {
  describeShape,
  envelopeOf,
  messagesIn,
  networkShapeOf,
  proposeNetwork,
} from '../../../../harness/conformance/mapping/network-shape.ts';
import { fromPlain } from '../../../../harness/tla/values/convert.ts';
import { intern } from '../../../../harness/tla/values/intern.ts';
import { show } from '../../../../harness/tla/values/print.ts';

const tla = (plain: unknown) => intern(fromPlain(plain));
const ping = { mtype: 'Ping', mdest: 'b' };
const pair = (queue: unknown[]) => new Map([[['a', 'b'], queue]]);

test.each([
  ['a set', new Set(), new Set([1, 2]), ['1', '2']],
  ['a queue', [], [2, 1, 2], ['2', '1', '2']],
  ['a bag', [], new Map([[7, 2]]), ['7', '7']],
  ['a set for each channel', [new Set(), new Set()], [new Set(), new Set([5])], ['2 5']],
  ['a queue for each channel', pair([]), pair([5]), ['"a" "b" 5']],
  ['a queue for each channel', { a: { b: [] } }, { a: { b: [5] } }, ['"a" "b" 5']],
])('%s is recognised, and its messages are listed', (words, first, later, expected) => {
  const shape = networkShapeOf([tla(first), tla(later)]);
  expect(shape && describeShape(shape)).toBe(words);
  const placed = messagesIn(shape!, tla(later));
  expect(placed.map(({ channel, message }) => [...channel, message].map(show).join(' '))).toEqual(
    expected,
  );
});

test('a field of the message takes precedence over its channel', () => {
  const envelope = envelopeOf({ channel: [tla('a'), tla('c')], message: tla(ping) });
  expect(envelope).toEqual({ type: tla('Ping'), source: tla('a'), dest: tla('b') });
});

test('the network is proposed by its name or by its addresses', () => {
  const states = [
    [new Set(), new Set(), new Set(), 0],
    [new Set([1]), new Set([ping]), new Set([{ term: 1 }]), 1],
  ].map((state) => state.map(tla));
  const proposed = proposeNetwork(['msgs', 'pool', 'elections', 'msgCount'], states);
  expect([...proposed.keys()]).toEqual(['msgs', 'pool']);
});
