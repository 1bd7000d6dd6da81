/**
 * What servers rely on: the version in a reply is accepted for a whole lease from then on. Timers of a random history may fire at
 * any time, so an early refusal counts only if a steady clock could have produced the run.
 */
import { type Applied, type Clocks, type Condition, couldBeSteady } from 'lockstep/model';
import { type Message, type MessageOf, ticks } from '../../impl/schema-evolution/message.ts';

/** The lease of the older version must not end too early. No other clock matters. */
const clocks: Clocks = {
  tells: (_node, timer) => (timer === 'lease' ? 'least' : 'nothing'),
  slowness: Number.POSITIVE_INFINITY,
};

export const leasesKept: Condition = {
  name: 'accepted throughout a schema lease',
  needsSteps: true,
  judge({ steps }) {
    for (const [to, step] of steps.entries()) {
      const refused = answersIn(step).find(({ type }) => type === 'Refused');
      const { version: used } = (refused && requestIn(step)) ?? { version: 0 };
      const from = steps.findLastIndex(
        (earlier, at) =>
          at < to &&
          answersIn(earlier).some(
            ({ dest, version }) => dest === refused?.dest && version === used,
          ),
      );
      if (from < 0) continue;
      const within = { from, to, ticks: ticks.lease - 1, least: false };
      if (!couldBeSteady(steps.slice(0, to + 1), clocks, [within])) continue;
      const words = `${refused?.dest} was refused with version ${used}, which was the newest one less than a lease before`;
      return { verdict: 'violation', broken: 'the lease of a version', words };
    }
    return { verdict: 'ok' };
  },
};

type Answer = MessageOf<'Row' | 'Found' | 'Done' | 'Refused'>;

/** The store's replies in this step. */
function answersIn({ effects }: Applied): readonly Answer[] {
  const sent = effects.flatMap((effect) =>
    effect.kind === 'send' ? [effect.message as Message] : [],
  );
  return sent.filter((message): message is Answer => 'stage' in message);
}

function requestIn({ event }: Applied): MessageOf<'Read' | 'Find' | 'Change'> | undefined {
  return event.type === 'deliver' ? (event.message as MessageOf<'Read'>) : undefined;
}
