/** Histories of a correct bank or counter with several clients, some of whose updates time out. */
import type { Operation } from '../../../../harness/consistency/history.ts';
import type { AnyObject } from '../../../../harness/consistency/linearizability/steps.ts';
import { bank } from '../../../../harness/consistency/objects/bank.ts';
import { counter } from '../../../../harness/consistency/objects/counter.ts';
import { seededRandom } from '../../../../harness/lib/random.ts';

const accounts = ['a', 'b', 'c', 'd', 'e'];
export const ledgers: Readonly<Record<'bank' | 'counter', AnyObject>> = {
  bank: bank({ a: 40, b: 20, c: 0, d: 0, e: 0 }),
  counter,
};

interface Shape {
  readonly length: number;
  readonly seed: number;
  /** The share of updates that time out. Half of those take effect. */
  readonly timeouts: number;
  /** A read may miss so many of the latest updates. */
  readonly staleness?: number;
}

/** Operation `n` takes effect at time `n`, and overlaps about six others. */
export function ledgerHistory(
  name: 'bank' | 'counter',
  { length, seed, timeouts, staleness = 0 }: Shape,
): Operation[] {
  const random = seededRandom(seed);
  const upTo = (most: number) => Math.floor(random() * (most + 1));
  const states = [ledgers[name].initial];
  return Array.from({ length }, (_, at): Operation => {
    const isRead = random() < 0.3;
    const amount = 1 + upTo(6);
    const from = accounts[upTo(4)];
    const to = accounts[upTo(4)];
    const update =
      name === 'bank' ? { type: 'transfer', from, to, amount } : { type: 'add', amount };
    const input = isRead ? { type: name === 'bank' ? 'balances' : 'read' } : update;
    const seen = states.at(isRead ? -1 - upTo(Math.min(staleness, states.length - 1)) : -1);
    const { state, output } = ledgers[name].apply(seen, input)[0]!;
    const isLost = !isRead && random() < timeouts;
    if (!isRead && (!isLost || random() < 0.5)) states.push(state);
    const begun = { process: `p${at}`, input, invoke: at - 6 * random() };
    if (isLost) return { ...begun, outcome: 'info', return: Infinity };
    return { ...begun, outcome: 'ok', return: at + 6 * random(), output };
  });
}
