/** A store as its driver sees it: which message is for which function. */
import { persist } from '../lib/effects.ts';
import type { NodeId, Program } from '../protocol.ts';
import { keyName } from '../range-partitioning/message.ts';
import { follow, hear, progress, sendCopy, sendLog, takeCopy } from './following.ts';
import type { Message, MigrationEffect, Row, Setting, StoreRecord } from './message.ts';
import { read, type Store, type StoreStep, withRecord, write } from './store.ts';

/** Somebody changes a row of the new store by hand: nothing logs it.
 *  @spec OrderedMigration!Meddle */
export function meddle(state: Store, [key, value]: Row): StoreStep {
  const record: StoreRecord = { type: 'meddled', row: [keyName(key), value] };
  return { state: withRecord(state, record), effects: [persist(record)] };
}

export type StoreProgram = Program<Store, Message, StoreRecord, never, Row, MigrationEffect>;

export function storeProgram(setting: Setting): StoreProgram {
  const recover = (self: NodeId, records: readonly StoreRecord[]): Store => {
    const empty = { rows: new Map(), last: 0, log: new Map(), copied: 0, changed: new Map() };
    return records.reduce(withRecord, { setting, self, phase: setting.first, ...empty });
  };
  return {
    start: (self, records) => ({ state: recover(self, records), effects: [] }),
    compacted(self, records) {
      const { phase, rows, last, log, copied, changed } = recover(self, records);
      const all = { rows: entriesOf(rows), changed: entriesOf(changed) };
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
        case 'ReadLog':
          return sendLog(state, message);
        case 'Log':
          return follow(state, message);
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
