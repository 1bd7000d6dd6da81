/**
 * Two coincidences that histories seldom produce: a read at exactly a prepare timestamp, and a caller who gives up in a short
 * phase. These properties try them on the states that histories do reach, and discard the result.
 */
import { stepProperty, timeOf } from 'lockstep/model';
import { type Client, clientProgram } from '../../impl/newsql/client.ts';
import { type Message, txOf } from '../../impl/newsql/message.ts';
import { settingsOf } from '../../impl/newsql/options.ts';
import { snapshotRead } from '../../impl/newsql/snapshot-reads.ts';
import { messageReaders } from '../lib/step-io.ts';
import { isServer, layoutOf, type Server, shardStateOf } from './layout.ts';

const { sent } = messageReaders<Message>();

export const safeTimeIsExact = stepProperty<Server>(
  'a read of a prepared write would wait from the prepare timestamp on, and any read beyond the closed timestamp',
  ({ before, after }) =>
    isServer(after) && shardStateOf(after).prepared !== shardStateOf(before).prepared,
  ({ world, node, after }) => {
    const [settings, shard] = [settingsOf(layoutOf(world).options), shardStateOf(after)];
    const waits = (key: string, timestamp: number, closed: number): boolean => {
      const context = { settings, shard: 0, state: { ...shard, closed }, now: timeOf(world, node) };
      const reads = [{ from: key, to: `${key}\0` }];
      const request = { source: 'probe', dest: node, tx: txOf('probe', 1), staleTicks: 0 };
      const message = { ...request, type: 'SnapshotRead', reads, timestamp } as const;
      return snapshotRead(context, { self: node, isLeader: false }, message) === undefined;
    };
    return [...shard.prepared.values()].every(({ writes, timestamp: at }) =>
      writes.every(
        ([key]) => waits(key, at, at) && !waits(key, at - 1, at) && waits(key, at - 1, at - 2),
      ),
    );
  },
);

export const outcomeIsUnknownAfterPrepare = stepProperty<Client>(
  'after a Prepare, a caller who gave up would get an unknown outcome, also after a refusal',
  (step) => sent(step, 'Prepare').length > 0,
  (step) => {
    const program = clientProgram(settingsOf(layoutOf(step.world).options));
    const now = timeOf(step.world, step.node);
    const refused = sent(step, 'Prepare').map(({ source, dest, tx }) => {
      const refusal = {
        type: 'Refused',
        source: dest,
        dest: source,
        tx,
        reason: 'wounded',
      } as const;
      return program.receive(step.after, refusal, now)?.state ?? step.after;
    });
    return [step.after, ...refused].every((client) =>
      program
        .input?.(client, { type: 'give up' }, now)
        ?.effects.some((effect) => effect.kind === 'complete' && effect.outcome.type === 'info'),
    );
  },
);
