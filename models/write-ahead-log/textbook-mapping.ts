/**
 * Variables are mapped by name. The actions are named here, because all of them belong to one node:
 * for a wrong step, a search through their sequences would not end with a verdict.
 */
import {
  type Effect,
  type Event,
  type MappingContext,
  mapByName,
  type SpecAction,
  type TypesOf,
} from 'lockstep/model';
import type { Store, textbookWriteAheadLog } from '../../impl/write-ahead-log/textbook.ts';
import { storeStep } from '../lib/transactions/plain-transactions.ts';

type Log = TypesOf<typeof textbookWriteAheadLog>;

/** The store serves only the running transaction, or `Begin` if there is none. */
function served(context: MappingContext): readonly SpecAction[] {
  const { old, request } = storeStep<Store>(context);
  if (request === undefined) return [];
  const tx = request.source;
  if (request.type === 'Begin') return old.current === null ? [['Begin', tx]] : [];
  if (old.current !== tx) return [];
  if (request.type === 'Write') return [['Update', tx, request.key]];
  return request.type === 'Commit' ? [['Commit', tx]] : [];
}

function actionsOf(effect: Effect<Log['message'], Log['record']>): readonly SpecAction[] {
  if (effect.kind === 'send' && effect.message.type === 'Committed')
    return [['Acknowledge', effect.message.dest]];
  if (effect.kind !== 'persist') return [];
  const written = effect.record;
  if ('page' in written) return [['Flush', written.page]];
  return written.records.length > 0 ? [['Sync', written.records.length]] : [];
}

function step<E extends Event>(context: MappingContext<E, Log>): readonly SpecAction[] {
  return [...served(context), ...context.effects.flatMap(actionsOf)];
}

export const mapping = mapByName({
  actions: { deliver: step, timer: step, crash: () => ['Restart'] },
});
