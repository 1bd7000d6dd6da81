/** The mapping to specs/live-migration/OrderedMigration.tla. */

import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { pieceOf, valueAt } from '../../impl/lib/collections/large-map.ts';
import { sha256 } from '../../impl/lib/hash/sha256.ts';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Message, MessageOf, Row, StoreRecord } from '../../impl/live-migration/message.ts';
import { type Phase, rulesOf } from '../../impl/live-migration/phase.ts';
import { keyName, keyOf } from '../../impl/range-partitioning/message.ts';
import { cached } from '../lib/cached.ts';
import { upTo } from '../lib/collections.ts';
import { recordsOf } from '../lib/world.ts';
import { firstOf, planOf, sent, storeOf } from './projection.ts';
import { fixedKeys, keysOf } from './settings.ts';

const spec = defineSignature({
  module: 'OrderedMigration',
  variables: ['plan', 'known', 'data', 'log', 'taken', 'copies', 'copied'],
  actions: {
    Forward: [],
    Back: [],
    Hear: ['s', 'n'],
    Write: ['s', 'key', 'value'],
    Follow: ['s'],
    SendCopy: ['key'],
    TakeCopy: ['copy'],
    Compare: ['copy'],
    Meddle: ['key', 'value'],
  },
});
type Action = ActionOf<typeof spec>;
type Mapped = MappedOf<typeof spec>;

type Batch = MessageOf<'Rows' | 'Fingerprints'>;

const stores = ['x', 'y'];

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const plan = planOf(world);
    const x = storeOf(world, 'x');
    const y = storeOf(world, 'y');
    const { name } = plan.at(-1) as Phase;
    const changes = stores.flatMap((store) => changesOf(world, store));
    changes.sort((one, other) => one.at - other.at);
    const of = (copy: number) => changes.filter((change) => change.copy === copy);
    const keys = keysOf(world);
    return {
      plan: plan.map(({ name, copy }) => ({ name, copy })),
      known: new Map([x, y].map(({ self, phase }) => [self, phase.number])),
      data: new Map(
        [x, y].map(({ self, rows }) => [
          self,
          new Map(keys.map((key) => [specKey(world, key), specValue(valueAt(rows, keyName(key)))])),
        ]),
      ),
      log: plan.map(({ number }) => of(number).map(({ key, value }) => ({ key, value }))),
      taken: ['reverse', 'rollback', 'done'].includes(name) ? x.last : y.last,
      copies: new Set(
        sent(world, 'Rows', 'Fingerprints').flatMap((batch) =>
          batch.source === 'x' ? copiesIn(world, batch) : [],
        ),
      ),
      copied: new Set(
        keys.filter((key) => pieceOf(keyName(key)) < y.copied).map((key) => specKey(world, key)),
      ),
    };
  },

  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    call: stutter,
    input: actionsOf,
    crash: stutter,
    restart: stutter,
  },
});

/** A step is named by the records that it writes, and by the batches that X sends. */
function actionsOf(context: MappingContext): Mapped {
  const { before, after, node, effects } = context;
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'persist') {
      if (node === 'migrator') return [decided(before, effect.record as Phase)];
      return stores.includes(node) ? written(context, effect.record as StoreRecord) : [];
    }
    if (effect.kind !== 'send' || node !== 'x') return [];
    const message = effect.message as Message;
    if (message.type !== 'Rows' && message.type !== 'Fingerprints') return [];
    return copiesIn(after, message).map(({ key }) => ['SendCopy', key]);
  });
}

function decided(before: World, phase: Phase): Action {
  const last = planOf(before).at(-1) as Phase;
  return rulesOf(last).onward === phase.name ? ['Forward'] : ['Back'];
}

function written({ before, node, event }: MappingContext, record: StoreRecord): readonly Action[] {
  const delivered = (event.type === 'deliver' ? event.message : undefined) as Batch;
  switch (record.type) {
    case 'heard':
      return [['Hear', node, record.phase.number]];
    case 'written':
      return record.change.rows
        .flatMap((row) => changeOf(before, row))
        .map(({ key, value }) => ['Write', node, key, value]);
    case 'followed':
      return record.changes.map(() => ['Follow', node]);
    case 'copied':
      return copiesIn(before, delivered).map((copy) => ['TakeCopy', copy]);
    case 'compared': {
      if (record.differing.length > 0) return [];
      const { held = delivered.copy, phase } = storeOf(before, node);
      const batch = { type: 'Fingerprints', number: phase.number, copy: held } as const;
      return copiesIn(before, batch).map((copy) => ['Compare', copy]);
    }
    case 'meddled':
      return changeOf(before, record.row).map(({ key, value }) => ['Meddle', key, value]);
    case 'snapshot':
      return [];
  }
}

/**
 * The values of the specification, by fingerprint. The function is stated here again, so that a
 * weaker one is noticed.
 */
const valuesByFingerprint = cached((values: readonly Value[]) => {
  return new Map<Value | undefined, Value>(
    values.map((value) => [sha256(JSON.stringify(value)).slice(0, 32), value]),
  );
});
const allValues = ['v1', ...upTo(200)];

/** The batch's copies of the keys that Y still needs in its phase. */
function copiesIn(world: World, { type, number, copy }: Pick<Batch, 'type' | 'number' | 'copy'>) {
  const { copied, phase } = storeOf(world, 'y');
  if (number !== phase.number) return [];
  const { from, to, at, rows } = copy;
  const isNeeded = (piece: number): boolean => copied <= piece && from <= piece && piece < to;
  return keysOf(world)
    .filter((key) => isNeeded(pieceOf(keyName(key))))
    .map((key) => {
      const [, content] = rows.find(([name]) => name === keyName(key)) ?? [];
      const value = type === 'Rows' ? content : valuesByFingerprint(allValues).get(content);
      return { key: specKey(world, key), value: specValue(value), at };
    });
}

function changesOf(world: World, store: string) {
  let { copy } = firstOf(world.protocol);
  return recordsOf<StoreRecord>(world, store).flatMap((record) => {
    if (record.type === 'heard') copy = record.phase.copy;
    if (record.type !== 'written' || record.change.at === 0) return [];
    const { at, rows } = record.change;
    return rows.flatMap((row) => changeOf(world, row)).map((change) => ({ ...change, at, copy }));
  });
}

/** The specification leaves out the rows that hold request numbers. */
function changeOf(world: World, [name, value]: Row) {
  const key = keyOf(name);
  return key === undefined ? [] : [{ key: specKey(world, key), value: specValue(value) }];
}

/** Drawn keys get the names of the fixed ones, so that the specification is compiled once. */
function specKey(world: World, key: string): string {
  return fixedKeys[keysOf(world).indexOf(key)] ?? key;
}

function specValue(value: Value | undefined): string | number {
  return value ?? 'None';
}
