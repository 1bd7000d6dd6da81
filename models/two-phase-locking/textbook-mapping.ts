/**
 * Variables are mapped by name. The actions are named here, because all of them belong to one node:
 * for a wrong step, a search through their sequences would not end with a verdict.
 */
import { type MappingContext, mapByName, type SpecAction } from 'lockstep/model';
import type { Store } from '../../impl/two-phase-locking/textbook.ts';
import { endings, storeStep } from '../lib/transactions/plain-transactions.ts';

/** The lock that the transaction has got in this step, and the lock that it now waits for. */
function locking(old: Store, now: Store, tx: string): readonly SpecAction[] {
  const wasWaiting = old.waiting.get(tx) !== null;
  const granted = [...(now.locks.get(tx) ?? [])]
    .filter(([key, mode]) => mode !== 'none' && mode !== old.locks.get(tx)?.get(key))
    .flatMap(([key, mode]): SpecAction[] =>
      wasWaiting
        ? [['Grant', tx]]
        : [
            ['Request', tx, key, mode],
            ['Grant', tx],
          ],
    );
  const wanted = now.waiting.get(tx);
  if (!wanted || (wasWaiting && granted.length === 0)) return granted;
  return [...granted, ['Request', tx, wanted.key, wanted.mode]];
}

/** A read or a write has happened when the store answers it. */
function accesses({ effects }: MappingContext, { pending }: Store): readonly SpecAction[] {
  return effects.flatMap((effect): SpecAction[] => {
    if (effect.kind !== 'send' || effect.message.type !== 'Done') return [];
    const asked = pending.get(effect.message.dest);
    return asked !== undefined && 'key' in asked ? [[asked.type, asked.source, asked.key]] : [];
  });
}

function step(context: MappingContext): readonly SpecAction[] {
  const { old, now } = storeStep<Store>(context);
  return [
    ...endings(old.status, now.status),
    ...[...now.locks.keys()].flatMap((tx) => locking(old, now, tx)),
    ...accesses(context, now),
  ];
}

export const mapping = mapByName({ actions: { deliver: step } });
