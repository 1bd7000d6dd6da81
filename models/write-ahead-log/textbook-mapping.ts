/**
 * Variables are mapped by name. The actions are named here, because all of them belong to one node:
 * for a wrong step, a search through their sequences would not end with a verdict.
 */
import {
  type Effect,
  mapByName,
  type RuleContext,
  role,
  type SpecAction,
  type TypesOf,
} from 'lockstep/model';
import { textbookWriteAheadLog } from '../../impl/write-ahead-log/textbook.ts';

type Log = TypesOf<typeof textbookWriteAheadLog>;

const store = role(textbookWriteAheadLog, 'buffer');

/** The store serves only the running transaction, or `Begin` if there is none. */
function served({
  event: { message },
  before,
}: RuleContext<Log, 'deliver'>): readonly SpecAction[] {
  if (message.dest !== 'store') return [];
  const tx = message.source;
  const current = store.state(before, 'store')?.current;
  if (message.type === 'Begin') return current === null ? [['Begin', tx]] : [];
  if (current !== tx) return [];
  if (message.type === 'Write') return [['Update', tx, message.key]];
  return message.type === 'Commit' ? [['Commit', tx]] : [];
}

function actionsOf(effect: Effect<Log['message'], Log['record']>): readonly SpecAction[] {
  if (effect.kind === 'send' && effect.message.type === 'Committed')
    return [['Acknowledge', effect.message.dest]];
  if (effect.kind !== 'persist') return [];
  const written = effect.record;
  if ('page' in written) return [['Flush', written.page]];
  return written.records.length > 0 ? [['Sync', written.records.length]] : [];
}

export const mapping = mapByName({
  actions: {
    deliver: (context: RuleContext<Log, 'deliver'>) => [
      ...served(context),
      ...context.effects.flatMap(actionsOf),
    ],
    timer: ({ effects }: RuleContext<Log, 'timer'>) => effects.flatMap(actionsOf),
    crash: () => ['Restart'],
  },
});
