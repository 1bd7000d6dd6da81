/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const sum = 'it is a sum: the order of its two numbers does not matter';

export const equivalents: Readonly<Record<string, string>> = {
  'receiver.ts acknowledge: next, Math.min(0, distance(next, edge)) => Math.min(0, distance(next, edge)), next':
    sum,
  'connection.ts edgeOfRoom: unread, bufferBytes => bufferBytes, unread': sum,
  'sender.ts send: connection.acked, at => at, connection.acked': sum,
  'sender.ts learn: ack, window => window, ack': sum,
  'handshake.ts receiveSyn: connection.next, syn.window => syn.window, connection.next': sum,
  'host.ts timers: push => unshift': 'the two timers know nothing of each other',
  'host.ts timers: push => unshift #3': 'the two timers know nothing of each other',
  'host.ts follow: (turn.owes || hasRoom) && sends.length === 0 => (turn.owes || hasRoom)':
    'an acknowledgement more says nothing new',
  'calls.ts drop: complete(outcome), ...abort(before, place).map(send) => ...abort(before, place).map(send), complete(outcome)':
    'the user and the peer do not know of each other',
  'host.ts follow: ...(turn.sends ?? []), ...(owes ? [acknowledge(connection, place)] : []) => ...(owes ? [acknowledge(connection, place)] : []), ...(turn.sends ?? [])':
    'a network keeps no order',
  'connection.ts noNumber: 0 => 1': 'no number counts before both hosts have said theirs',
  'reset.ts refuse: 0 => 1': 'nobody looks at the window of a reset',
};
