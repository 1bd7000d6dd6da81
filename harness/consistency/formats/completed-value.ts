/**
 * Decides what the value in the completion of an update is. Knossos takes it in place of the
 * invocation's, so that a client can fill in a value or add a version. Other recorders put the
 * system's reply there, such as "OK".
 */
import { sameContent } from '../plain.ts';
import { isScalar, type Word } from './vocabulary.ts';

/** Whether `completed`, which differs from `invoked`, is a reply and not the update's arguments. */
export function isReply(word: Word, invoked: unknown, completed: unknown): boolean {
  if (word.fields.length > 1) return isScalar(completed);
  const isAcknowledgement = typeof completed === 'string' && /^:?ok$/i.test(completed);
  if (isAcknowledgement || completed === true) return true;
  if (invoked === null) return false;
  // A counter answers with its total, as Redis's INCRBY does.
  if (word.fields[0] === 'amount') return true;
  if (word.reply === 'flag' && [0, 1, false].includes(completed as number)) return true;
  if (isScalar(completed)) return typeof completed !== typeof invoked;
  if (!isScalar(invoked)) return false;
  return !Object.values(completed as object).some((part) => sameContent(part, invoked));
}
