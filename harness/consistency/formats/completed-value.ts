/**
 * Decides what the value in the completion of an update is, if it differs from the invocation's.
 * Knossos takes it in place of the invocation's value, so that a client can fill in a value or add
 * a version. Other recorders put the system's reply there:
 *
 *     invoked with    completed with    meaning
 *     nil             7                 the client has filled in the value
 *     3               [3 17]            the client has added a version
 *     3               "OK"              a reply
 *     3               {:rows 1}         a reply, because it does not contain the value
 */
import { sameContent } from '../plain.ts';
import { isScalar, type Word } from './vocabulary.ts';

/** Whether `completed`, which differs from `invoked`, is a reply and not the update's arguments. */
export function isReply(word: Word, invoked: unknown, completed: unknown): boolean {
  // Several arguments need a vector or a map.
  if (word.fields.length > 1) return isScalar(completed);
  if (isAcknowledgement(completed)) return true;
  // The invocation had no value, so the completion supplies it.
  if (invoked === null) return false;
  // A counter answers with its total, as Redis's INCRBY does.
  if (word.fields[0] === 'amount') return true;
  // A set answers whether it has changed, as Redis's SADD does.
  const isFlag = completed === 0 || completed === 1 || completed === false;
  if (word.reply === 'flag' && isFlag) return true;
  return !couldReplace(invoked, completed);
}

function isAcknowledgement(value: unknown): boolean {
  return value === true || (typeof value === 'string' && /^:?ok$/i.test(value));
}

/** An argument is replaced by a value of its own type, or by a collection that contains it. */
function couldReplace(invoked: unknown, completed: unknown): boolean {
  if (isScalar(completed)) return typeof completed === typeof invoked;
  if (!isScalar(invoked)) return true;
  return Object.values(completed as object).some((part) => sameContent(part, invoked));
}
