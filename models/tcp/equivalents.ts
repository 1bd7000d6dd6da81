/** Automatic mutants that change no behaviour, each with the reason. The keys are those of `mutants --automatic`. */

const sum = 'addition is commutative';

export const equivalents: Readonly<Record<string, string>> = {
  'connection.ts receiveEdge: unread, bufferBytes => bufferBytes, unread': sum,
  'handshake.ts receiveSyn: before.next, syn.window => syn.window, before.next': sum,
  'host.ts timers: push => unshift': 'the two timers are independent',
  'host.ts timers: push => unshift #3': 'the two timers are independent',
  'calls.ts drop: complete(outcome), ...abort(before, context).map(send) => ...abort(before, context).map(send), complete(outcome)':
    'the user and the peer are notified independently',
  'congestion.ts ack: 1 => 2': 'only the sign is used',
  'congestion.ts grown: flightOf(connection) - lost => (flightOf(connection) + lost)':
    'lost bytes are retransmitted until the window is full, so it is full while any remain',
  'reset.ts refuse: 0 => 1': 'the window of a reset is never read',
  'connection.ts withIsn: isn, 1 => 1, isn': sum,
  'handshake.ts receiveSyn: syn.seq, 1 => 1, syn.seq': sum,
  'receiver.ts receive: number, 1 => 1, number': sum,
  'receiver.ts receive: expected, 1 => 1, expected': sum,
};
