/** Checks of the mechanisms below PerfectLink.tla: the window, and retransmission with backoff. */
import {
  type Event,
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Data } from '../../impl/link-abstractions/message.ts';
import type { Link } from '../../impl/link-abstractions/perfect-link.ts';

/** The attacker is a node too, and has no state. */
const isLink = (state: Link | null): boolean => state !== null;

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Link>(
    'a sender keeps its newest messages, at most a window',
    isLink,
    ({ lines, setting }) =>
      [...lines.values()].every(
        ({ kept, last }) =>
          kept.length <= setting.window &&
          kept.every(({ number }, at) => number === last - kept.length + at + 1),
      ),
  ),
  nodeInvariant<Link>(
    'a receiver remembers only numbers behind a gap and in the window',
    isLink,
    ({ seen, setting }) =>
      [...seen.values()].every(({ upTo, early }) =>
        early.every((number) => number > upTo + 1 && number <= upTo + setting.window),
      ),
  ),
];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Link>(
    'a timeout retransmits all unacknowledged messages, and doubles the pause up to its limit',
    ({ before, event }) => isLink(before) && event.type === 'timer',
    ({ before, after, event, effects }) => {
      const dest = event.type === 'timer' ? event.timer : '';
      const { kept = [], pauseTicks = 0 } = before.lines.get(dest) ?? {};
      const sent = effects.flatMap((one) =>
        one.kind === 'send' ? [(one.message as Data).number] : [],
      );
      return (
        sent.join() === kept.map(({ number }) => number).join() &&
        after.lines.get(dest)?.pauseTicks === Math.min(2 * pauseTicks, before.setting.pauseTicks[1])
      );
    },
  ),
  stepProperty<Link>(
    'a new acknowledgement resets the pause',
    ({ before, event }) =>
      isLink(before) && event.type === 'deliver' && event.message.type === 'Ack',
    ({ before, after }) =>
      [...after.lines].every(
        ([dest, { kept, pauseTicks }]) =>
          pauseTicks ===
          (kept.length === before.lines.get(dest)?.kept.length
            ? before.lines.get(dest)?.pauseTicks
            : before.setting.pauseTicks[0]),
      ),
  ),
];

/** For each receiver, the oldest unacknowledged message. */
function oldest(link: Link | undefined): readonly string[] {
  return [...(link?.lines ?? [])].flatMap(([dest, { kept }]) =>
    kept.slice(0, 1).map(({ number }) => `${number} ${dest}`),
  );
}

const destOf = (key: string): string => key.slice(key.indexOf(' ') + 1);
const pause = ({ lines }: Link, key: string): number => lines.get(destOf(key))?.pauseTicks ?? 0;

const retransmitted = ({
  event,
  before,
}: {
  readonly event: Event;
  readonly before: Link | undefined;
}) => oldest(before).filter((key) => event.type === 'timer' && event.timer === destOf(key));

export const timed: readonly TimedProperty[] = [
  within<Link>('a message is acknowledged or retransmitted within the pause', {
    appliesTo: isLink,
    pending: oldest,
    closes: retransmitted,
    ticks: pause,
  }),
  notBefore<Link>('no retransmission comes before the pause is over', {
    appliesTo: isLink,
    opens: (step) => [
      ...retransmitted(step),
      ...oldest(step.after).filter((key) => !oldest(step.before).includes(key)),
    ],
    cancels: ({ before, after }) => oldest(before).filter((key) => !oldest(after).includes(key)),
    forbids: retransmitted,
    ticks: pause,
  }),
];
