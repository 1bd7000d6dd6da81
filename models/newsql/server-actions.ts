/** The actions of dialogues with a server. Transactions conflict on the key x. */
import type { NodeId } from 'lockstep/model';
import { type Body, clientOf, numberOf, type Tx, type Work } from '../../impl/newsql/message.ts';
import type { Action, DrivenServer } from './dialogue.ts';

type Act = Action<DrivenServer>;

/** Alice is older than Bob. */
export const [alice, bob] = ['alice#1', 'bob#1'];
const priorityOf = (tx: Tx): number => (clientOf(tx) === 'alice' ? 1 : 2);
export const reads = [{ from: 'x', to: 'y' }];
export const workOf = (tx: Tx, change: Partial<Work> = {}): Work => ({
  priority: priorityOf(tx),
  shards: [0, 1],
  reads: [],
  writes: [['x', `${numberOf(tx)}`]],
  ...change,
});

const from =
  (source: NodeId, body: Body): Act =>
  (server) =>
    server.receive(source, body);
export const request = (body: Body): Act => from(clientOf(body.tx), body);
export const read = (tx: Tx) => request({ type: 'Read', tx, priority: priorityOf(tx), reads });
export const prepare = (tx: Tx, change?: Partial<Work>) =>
  request({ type: 'Prepare', tx, grant: null, work: workOf(tx, change) });
export const abort = (tx: Tx) => request({ type: 'Abort', tx });
export const snapshot = (tx: Tx, timestamp: number | null) =>
  request({ type: 'SnapshotRead', tx, reads, timestamp, staleTicks: 0 });
export const vote = (source: NodeId) => from(source, { type: 'Vote', tx: alice, timestamp: 1 });
export const ack = (source: NodeId) => from(source, { type: 'Ack', tx: alice });
export const outcome = (tx: Tx, timestamp: number | null) =>
  from('a2', { type: 'Outcome', tx, timestamp });
export const apply: Act = (server) => server.apply();
export const refuse: Act = (server) => server.refuse();
export const resend: Act = (server) => server.timeout('resend');
export const commitWait: Act = (server) => server.timeout(`commitWait ${alice}`);
export const wait =
  (ticks: number): Act =>
  (server) =>
    server.wait(ticks);

export const logged =
  (tx: Tx, change: Partial<Work>): Act =>
  (server) =>
    server.apply([{ type: 'prepare', tx, work: workOf(tx, change) }]);
export const closed =
  (timestamp: number): Act =>
  (server) =>
    server.apply([{ type: 'close', timestamp }]);

/** The log has a write of x and y at this timestamp. */
export const written =
  (timestamp: number): Act =>
  (server) => {
    const tx = `carol#${timestamp}`;
    return server.apply([
      {
        type: 'prepare',
        tx,
        work: workOf(tx, {
          writes: [
            ['x', '10'],
            ['y', '10'],
          ],
        }),
      },
      { type: 'commit', tx, timestamp },
    ]);
  };
