/**
 * What lies below the specification: the log, the batches, the comparison, request numbers, and
 * late messages.
 */

import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import { pieceOf, valueAt } from '../../impl/lib/collections/large-map.ts';
import type { Instance } from '../../impl/live-migration/instance.ts';
import type { Message, MessageOf, StoreRecord } from '../../impl/live-migration/message.ts';
import type { Command, Migrator } from '../../impl/live-migration/migrator.ts';
import { rulesOf } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { ignoresStale } from '../lib/stale-messages.ts';
import { messageReaders, persistsFirst, recordsIn } from '../lib/step-io.ts';
import { recordsOf } from '../lib/world.ts';
import { isStore, rowsOf } from './projection.ts';

export const { received, sent } = messageReaders<Message>();

const serves = ({ phase, self }: Store): boolean => rulesOf(phase).serves === self;
const follows = ({ phase, self }: Store): boolean => rulesOf(phase).follows === self;

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Store>(
    'a log is consecutive up to the last change, and only a store that has a follower keeps one',
    (_, node) => isStore(node),
    (store) => {
      const { log, last, phase } = store;
      if (follows(store) || rulesOf(phase).follows === undefined) return log.size === 0;
      return [...log.keys()].every((at, index) => at === last - log.size + 1 + index);
    },
  ),
  nodeInvariant<Store>(
    'a deleted row takes no memory',
    (_, node) => isStore(node),
    (store) => rowsOf(store).every(([, value]) => value !== null),
  ),
  nodeInvariant<Store>(
    'tombstones exist only while rows are copied, and fingerprints are held only while they wait for the log',
    (_, node) => isStore(node),
    ({ phase, changed, held, isRepairing, last, copied }) =>
      (rulesOf(phase).copiesRows === true || changed.size === 0) &&
      (phase.name === 'verify' || (held === undefined && !isRepairing)) &&
      (held === undefined || (held.at > last && held.from === copied && !isRepairing)),
  ),
];

function isRightBatch(step: NodeStep<Store>): boolean {
  const { after } = step;
  return sent(step, 'Rows', 'Fingerprints').every(({ copy: { from, to, at, rows } }) => {
    const names = rowsOf(after)
      .map(([name]) => name)
      .filter((name) => from <= pieceOf(name) && pieceOf(name) < to);
    const beforeLastPiece = names.filter((name) => pieceOf(name) < to - 1).length;
    const isComplete = sameData(rows.map(([name]) => name).sort(), names.sort());
    return isComplete && beforeLastPiece < after.setting.batch && at === after.last;
  });
}

const differingIn = ({ effects }: NodeStep): readonly string[] | undefined =>
  recordsIn<StoreRecord>(effects).find((record) => record.type === 'compared')?.differing;

function reportsTruly(step: NodeStep<Store>): boolean | string {
  const { before, after, world } = step;
  const differing = differingIn(step) ?? [];
  const wasChanged = (name: string): boolean =>
    recordsOf<StoreRecord>(world, 'y').some(
      (record) => record.type === 'meddled' && record.row[0] === name,
    );
  const innocent = differing.find((name) => !wasChanged(name));
  if (innocent !== undefined) return `"${innocent}" is reported, but was never changed by hand`;
  return (
    after.mismatches === before.mismatches + differing.length &&
    after.isRepairing === differing.length > 0
  );
}

function writesOnce(step: NodeStep<Store>): boolean {
  const { before, after } = step;
  const { source, number, operation } = received(step, 'Request') as MessageOf<'Request'>;
  const lastWrite = ({ rows }: Store): number => Number(valueAt(rows, `client ${source}`) ?? 0);
  const isNew = serves(before) && operation.type === 'put' && number > lastWrite(before);
  const isAnswered = sent(step, 'Answer')[0]?.number === number;
  return (
    isAnswered === serves(before) &&
    (isNew ? lastWrite(after) === number : after.rows === before.rows)
  );
}

export const stepProperties: readonly StepProperty[] = [
  // A step may apply the log, report that, and then record a comparison.
  stepProperty(
    'a step that writes records sends nothing before the first',
    ({ effects }) => effects.some(({ kind }) => kind === 'persist'),
    persistsFirst,
  ),
  stepProperty<Store>(
    'a batch of the log has at most `batch` changes',
    (step) => sent(step, 'Log').length > 0,
    (step) => sent(step, 'Log').every(({ changes }) => changes.length <= step.after.setting.batch),
  ),
  stepProperty<Store>(
    'a batch keeps to its size, and has every row of its pieces at the current position of the log',
    (step) => step.node === 'x' && sent(step, 'Rows', 'Fingerprints').length > 0,
    isRightBatch,
  ),
  stepProperty<Store>(
    'the comparison reports only rows that were changed by hand, counts them, and has them repaired',
    (step) => step.node === 'y' && differingIn(step) !== undefined,
    reportsTruly,
  ),
  stepProperty<Store>(
    'the count of mismatches starts with each pass, and is kept after it',
    ({ node, before, after }) => isStore(node) && before.phase !== after.phase,
    ({ before, after }) =>
      after.mismatches === (rulesOf(after.phase).copiesRows ? 0 : before.mismatches),
  ),
  stepProperty<Store>(
    'a store that serves answers every request, and executes a write only if its number is new',
    (step) => received(step, 'Request') !== undefined,
    writesOnce,
  ),
  stepProperty<Migrator>(
    'a command leads only to the phase that it names, and an attempt compares if it was asked to',
    ({ node, before, after }) => node === 'migrator' && before.phase.number !== after.phase.number,
    ({ event, before, after: { phase, setting } }) => {
      if (event.type !== 'input')
        return phase.name !== 'verify' || phase.compares === before.phase.compares;
      const { to, compare = setting.compare } = event.input as Command;
      return phase.name === to && (to !== 'copy' || compare === (phase.compares === true));
    },
  ),
];

function isStale(message: Message, state: Migrator | Store | Instance): boolean {
  if (message.type === 'Answer') return message.number !== (state as Instance).number;
  const store = state as Store;
  const { number, copy } = store.phase;
  if (message.dest === 'migrator') {
    if (message.type === 'RowsTaken') return message.number !== number;
    return message.type === 'Log' && message.changes.length === 0 && message.closed !== number;
  }
  switch (message.type) {
    case 'ReadRows':
    case 'ReadFingerprints':
    case 'Rows':
    case 'Fingerprints':
      return message.number !== number;
    case 'ReadLog':
      return message.copy !== copy || follows(store);
    case 'Log':
      return message.copy !== copy || !follows(store);
    default:
      return false;
  }
}

export const ignoresEarlierPhases: StepProperty = ignoresStale(
  'messages of other phases, attempts and requests are ignored',
  isStale,
);
