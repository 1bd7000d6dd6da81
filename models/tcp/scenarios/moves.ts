/** Moves for scenarios. */
import { arrive, type Event, type Move, timer, work } from 'lockstep/model';
import { keyOf } from '../../../impl/tcp/host.ts';
import { connect, listen } from '../workload.ts';

export const rtoExpires = (node: string, peer: string, port = 1) =>
  timer(node, `again ${keyOf({ peer, port })}`);
export const timeWaitEnds = (node: string, peer: string, port = 1) =>
  timer(node, `wait ${keyOf({ peer, port })}`);

/** Fires a timer that a mutant may not have set. */
export const ifSet =
  (node: string, fires: Event): Move =>
  ({ nodes }) =>
    fires.type === 'timer' && nodes.get(node)?.timers.has(fires.timer) ? [fires] : [];

export const handshake = arrive('Syn alice', 'SynAck bob', 'Ack alice bob');
export const connected = [listen('bob', 'alice'), connect('alice', 'bob'), ...handshake];
/** On port 2, which may be opened repeatedly. */
export const [aliceConnects, bobListens] = [connect('alice', 'bob', 2), listen('bob', 'alice', 2)];
export const connectedAgain = [bobListens, aliceConnects, ...handshake];

/** All segments in flight arrive, and their replies. No timer fires. */
export const exchange = work('alice', 'bob');
