/**
 * Variables are mapped by name. The actions are named here, because all of them belong to one node:
 * for a wrong step, a search through their sequences would not end with a verdict.
 */
import { type MappingContext, mapByName, type SpecAction } from 'lockstep/model';
import type { Store } from '../../impl/snapshot-isolation/textbook.ts';
import { endings, storeStep } from '../lib/transactions/plain-transactions.ts';

function deliver(context: MappingContext): readonly SpecAction[] {
  const { old, now, request } = storeStep<Store>(context);
  if (request === undefined) return [];
  const tx = request.source;
  const ended = endings(old.status, now.status);
  if (request.type === 'Begin') return [['Begin', tx], ...ended];
  if ('key' in request && now.status.get(tx) === 'active')
    return [[request.type, tx, request.key], ...ended];
  return ended;
}

export const mapping = mapByName({ actions: { deliver } });
