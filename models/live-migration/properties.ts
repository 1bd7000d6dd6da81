/** Properties of the stores below the specification: the lag limit, the log, the batches, the comparison and request numbers. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import { pieceOf, pieces, valueAt } from '../../impl/lib/collections/large-map.ts';
import type { Message, MessageOf, StoreRecord } from '../../impl/live-migration/message.ts';
import { isClosed, rulesOf } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { messageReaders, persistsFirst } from '../lib/step-io.ts';
import { isStore, recordsOf, rowsOf } from './projection.ts';

export const { received, sent } = messageReaders<Message>();

const serves = ({ phase, self }: Store): boolean => rulesOf(phase).serves === self;
export const follows = ({ phase, self }: Store): boolean => rulesOf(phase).follows === self;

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
    'tombstones exist only while rows are copied, and fingerprints are held only while they wait for the log',
    (_, node) => isStore(node),
    ({ phase, changed, held, isRepairing, last, copied }) =>
      (rulesOf(phase).copiesRows === true || changed.size === 0) &&
      (phase.name === 'verify' || (held === undefined && !isRepairing)) &&
      (held === undefined || (held.at > last && held.from === copied && !isRepairing)),
  ),
];

function isRightLog(step: NodeStep<Store>): boolean {
  const { before, after } = step;
  const request = received(step, 'ReadLog') as MessageOf<'ReadLog'>;
  const rest = [...before.log.values()].filter(({ at }) => at > request.after);
  const changes = rest.slice(0, before.setting.batch);
  const closed = isClosed(before.phase) ? before.phase.number : null;
  const expected = changes.length > 0 || closed !== null ? [[request.after, changes, closed]] : [];
  const actual = sent(step, 'Log').map((log) => [log.after, log.changes, log.closed]);
  return sameData([...after.log.values()], rest) && sameData(actual, expected);
}

function isRightBatch(step: NodeStep<Store>): boolean {
  const { after } = step;
  return sent(step, 'Rows', 'Fingerprints').every(({ copy: { from, to, at, rows } }) => {
    const names = rowsOf(after)
      .map(([name]) => name)
      .filter((name) => from <= pieceOf(name) && pieceOf(name) < to);
    const beforeLastPiece = names.filter((name) => pieceOf(name) < to - 1).length;
    const isFull = to === pieces || names.length >= after.setting.batch;
    const isComplete = sameData(rows.map(([name]) => name).sort(), names.sort());
    return isComplete && isFull && beforeLastPiece < after.setting.batch && at === after.last;
  });
}

const differingIn = ({ effects }: NodeStep): readonly string[] | undefined =>
  effects
    .flatMap((effect) => (effect.kind === 'persist' ? [effect.record as StoreRecord] : []))
    .find((record) => record.type === 'compared')?.differing;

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

/** The follower reports each stream after a phase, and a stream whose position has changed. */
function reportsProgress(step: NodeStep<Store>): boolean {
  const { before, after } = step;
  const isPolled = received(step, 'Phase') !== undefined && follows(after);
  const hasMoved = before.copied !== after.copied || before.isRepairing !== after.isRepairing;
  const isRowsDue = received(step, 'Phase')
    ? isPolled && rulesOf(after.phase).copiesRows
    : hasMoved;
  const hasFollowed = received(step, 'Log') !== undefined && before.last !== after.last;
  const isLogDue =
    isPolled || hasFollowed || (before.held === undefined && after.held !== undefined);
  return (
    sameData(
      sent(step, 'RowsTaken').map(({ number, copied, differs }) => [
        number,
        copied,
        differs === true,
      ]),
      isRowsDue ? [[after.phase.number, after.copied, after.isRepairing]] : [],
    ) &&
    sameData(
      sent(step, 'LogTaken').map(({ copy, last }) => [copy, last]),
      isLogDue ? [[after.phase.copy, after.last]] : [],
    )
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

export const storeProperties: readonly StepProperty[] = [
  stepProperty<Store>(
    'a store closes for a switch exactly when its follower lags by at most lagMax changes',
    (step) => {
      const phase = received(step, 'Phase')?.phase;
      const { before } = step;
      return (
        phase !== undefined &&
        isClosed(phase) &&
        phase.number > before.phase.number &&
        serves(before)
      );
    },
    ({ before, after }) => {
      const lag = before.log.size;
      return serves(after) === lag > before.setting.lagMax || `the lag is ${lag} changes`;
    },
  ),
  stepProperty<Store>(
    'a store makes its rows, its cursor and its phase durable before it sends anything',
    ({ node, before, after }) =>
      isStore(node) &&
      (before.rows !== after.rows ||
        before.copied !== after.copied ||
        before.phase !== after.phase),
    persistsFirst,
  ),
  stepProperty<Store>(
    'a store truncates its log where the follower is, and sends the next batch of it',
    (step) =>
      received(step, 'ReadLog')?.copy === step.before.phase?.copy &&
      isStore(step.node) &&
      !follows(step.before),
    isRightLog,
  ),
  stepProperty<Store>(
    'a batch is full, and has every row of its pieces at the current position of the log',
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
    'a follower reports a position exactly when it is polled, has made progress, or needs the log for a comparison',
    ({ node }) => isStore(node),
    reportsProgress,
  ),
  stepProperty<Store>(
    'a store that serves answers every request, and executes a write only if its number is new',
    (step) => received(step, 'Request') !== undefined,
    writesOnce,
  ),
];
