/**
 * The values of the stored states. A code means a value in one process only, so files have stored
 * codes, which two logs define: one of strings and model values, and one of flat entries.
 */
import { type EntryStore, SharedValues } from '../parallel/shared-values.ts';
import { vocabulary } from '../values/intern.ts';
import { modelValue, str } from '../values/make.ts';
import { type ModelValue, type Str, Tag } from '../values/value.ts';
import { CheckpointError } from './storage.ts';
import type { WordLog } from './word-log.ts';

/** The words of an entry before its items. */
const Field = { id: 0, kind: 1, count: 2 } as const;
const headerLength = 3;

/** Ids 0 to 2 are reserved, as in a vocabulary. */
const firstId = 3;

export class ValueLog implements EntryStore {
  readonly codes: SharedValues = new SharedValues(this, true);
  private readonly names: WordLog;
  private readonly entries: WordLog;
  private nameCount = 0;
  private nextId = firstId;
  private record = new Int32Array(1 << 8);
  /** The position of the entry that is being restored. Its parts are earlier in the log. */
  private position = 0;

  constructor(names: WordLog, entries: WordLog) {
    this.names = names;
    this.entries = entries;
  }

  /** Stores the first names of the vocabulary, whose order is observable. */
  addNames(count: number): void {
    for (; this.nameCount < count; this.nameCount++) {
      const name = vocabulary.names[this.nameCount] as Str | ModelValue;
      const text = name.tag === Tag.str ? name.text : name.name;
      const units = Int32Array.from({ length: text.length }, (_, i) => text.charCodeAt(i));
      this.append(this.names, [name.order, name.tag, units.length], units);
    }
  }

  /** Interns all stored values. Throws CheckpointError. */
  restore(): void {
    const { names, entries } = this;
    for (let at = 0; at < names.length; at += headerLength + names.at(at + Field.count)) {
      let text = '';
      for (let i = 0; i < names.at(at + Field.count); i++)
        text += String.fromCharCode(names.at(at + headerLength + i));
      const name = names.at(at + Field.kind) === Tag.str ? str(text) : modelValue(text);
      if (name.order !== names.at(at + Field.id))
        throw new CheckpointError('its strings are in another order than those of this search');
      this.nameCount = name.order + 1;
    }
    for (; this.position < entries.length; this.position += headerLength + this.countOf()) {
      const id = entries.at(this.position + Field.id);
      this.codes.toLocal(id << 1);
      this.nextId = id + 1;
    }
  }

  enter(kind: number, items: Int32Array, start: number, count: number): number {
    const id = this.nextId++;
    this.append(this.entries, [id, kind, count], items.subarray(start, start + count));
    return id;
  }

  kindOf(): number {
    return this.entries.at(this.position + Field.kind);
  }

  countOf(): number {
    return this.entries.at(this.position + Field.count);
  }

  itemOf(_id: number, index: number): number {
    return this.entries.at(this.position + headerLength + index);
  }

  private append(log: WordLog, header: readonly number[], items: Int32Array): void {
    const length = headerLength + items.length;
    if (length > this.record.length) this.record = new Int32Array(2 * length);
    this.record.set(header);
    this.record.set(items, headerLength);
    log.append(this.record, length);
  }
}
