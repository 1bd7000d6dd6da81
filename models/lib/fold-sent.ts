/** For mappings whose variables come from the messages that were ever sent. */
import type { World } from 'lockstep/model';

/**
 * Folds `everSent` with a pure function. Consecutive worlds of a run differ in their last messages
 * only, so the last result is continued where possible.
 */
export function foldSent<Facts, Message>(
  initial: Facts,
  next: (facts: Facts, message: Message) => Facts,
): (world: World) => Facts {
  let [known, facts]: [readonly unknown[], Facts] = [[], initial];
  return ({ network: { everSent } }) => {
    if (everSent === known) return facts;
    // In a very long run, a copy is faster to index than the list itself.
    const sent = everSent.slice();
    if (known.some((message, index) => message !== sent[index])) [known, facts] = [[], initial];
    for (const message of sent.slice(known.length)) facts = next(facts, message as Message);
    known = everSent;
    return facts;
  };
}
