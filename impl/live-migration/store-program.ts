/** A store's program: recovery, compaction, and the dispatch of messages. */
import { persist } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { NodeId, Program } from '../protocol.ts';
import { keyName } from '../range-partitioning/message.ts';
import { compare, sendFingerprints, takeFingerprints } from './comparison.ts';
import { follow, hear, progress, sendCopy, sendLog, takeCopy } from './following.ts';
import type { Message, MigrationEffect, Row, Setting, StoreRecord } from './message.ts';
import { read, type Store, type StoreStep, withRecord, write } from './store.ts';

/** A manual change of a row, which bypasses the log.
 *  @spec OrderedMigration!Meddle */
export function meddle(state: Store, [key, value]: Row): StoreStep {
  const record: StoreRecord = { type: 'meddled', row: [keyName(key), value] };
  return { state: withRecord(state, record), effects: [persist(record)] };
}

export type StoreProgram = Program<Store, Message, StoreRecord, never, Row, MigrationEffect>;

export function storeProgram(setting: Setting): StoreProgram {
  const recover = (self: NodeId, records: readonly StoreRecord[]): Store => {
    const empty = { rows: new Map(), last: 0, log: new Map(), copied: 0, changed: new Map() };
    const comparison = { held: undefined, isRepairing: false, mismatches: 0 };
    return records.reduce(withRecord, {
      setting,
      self,
      phase: setting.first,
      ...empty,
      ...comparison,
    });
  };
  return {
    start: (self, records) => ({ state: recover(self, records), effects: [] }),
    compacted(self, records) {
      const { phase, rows, last, log, copied, changed, isRepairing, mismatches } = recover(
        self,
        records,
      );
      const all = { rows: entriesOf(rows), changed: entriesOf(changed), isRepairing, mismatches };
      return [{ type: 'snapshot', phase, last, log: [...log.values()], copied, ...all }];
    },
    receive(state, message) {
      switch (message.type) {
        case 'Request':
          return read(state, message) ?? write(state, message);
        case 'Phase':
          return hear(state, message.phase) ?? { state, effects: progress(state) };
        case 'ReadRows':
          return sendCopy(state, message);
        case 'Rows':
          return takeCopy(state, message);
        case 'ReadFingerprints':
          return sendFingerprints(state, message);
        case 'Fingerprints':
          return takeFingerprints(state, message);
        case 'ReadLog':
          return sendLog(state, message);
        case 'Log':
          return andThen(follow(state, message), compare);
        default:
          return undefined;
      }
    },
    input: meddle,
  };
}

function entriesOf<T>(map: ReadonlyMap<number, ReadonlyMap<string, T>>) {
  return [...map.values()].flatMap((piece) => [...piece]);
}
