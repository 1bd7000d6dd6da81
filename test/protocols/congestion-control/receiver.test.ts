/** A client that ignores the window cannot fill the memory of the server. */
import { expect, test } from 'vitest';
import type { Packet } from '../../../impl/congestion-control/message.ts';
import { type Server, serverProgram } from '../../../impl/congestion-control/receiver.ts';

const program = serverProgram({ windowMax: 4, packetBytes: 2, reassemblyTicks: 100 });

/** The packets that the server keeps of those that mallory sends. */
function kept(...packets: readonly Partial<Packet>[]): readonly number[] {
  let state: Server = program.start('server', [], new Map()).state;
  for (const packet of packets) {
    const message: Packet = {
      type: 'Packet',
      source: 'gateway',
      dest: 'server',
      sender: 'mallory',
      connection: 1,
      number: 1,
      bytes: 'ab',
      marked: false,
      ...packet,
    };
    state = program.receive(state, message)?.state ?? state;
  }
  return [...(state.inboxes.get('mallory')?.outOfOrder.keys() ?? [])];
}

test('packets beyond the window are dropped, however many come', () => {
  const many = Array.from({ length: 1_000 }, (_, index) => ({ number: index + 2 }));
  expect(kept(...many)).toEqual([2, 3, 4]);
  // The window begins after the last packet in order.
  expect(kept({ number: 1 }, ...many.slice(1))).toEqual([3, 4, 5]);
});

test('fractional numbers are dropped', () => {
  expect(kept({ number: 2.5 }, { number: 2 }, { number: 3.25 })).toEqual([2]);
});

test('packets that are too long are dropped', () => {
  expect(kept({ number: 2, bytes: 'abc' }, { number: 3, bytes: 'ab' })).toEqual([3]);
});
