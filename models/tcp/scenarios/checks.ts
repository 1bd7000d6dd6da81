/** Assertions of scenarios: the results of calls, the segments sent, and the timers. */
import type { RecordedOperation, RunCheck } from 'lockstep/model';
import type { Received } from '../../../impl/tcp/connection.ts';
import type { Operation } from '../../../impl/tcp/user.ts';
import { hostOf } from '../workload.ts';

/** For example `bob read ab and the end`, `alice connect`, `alice close: reset`. */
function inWords({ process, operation, outcome }: RecordedOperation): string {
  const { type } = operation as Operation;
  if (outcome === undefined) return `${process} waits for ${type}`;
  if (outcome.type !== 'ok') return `${process} ${type}: ${outcome.reason}`;
  const { bytes, hasEnded } = (outcome.output ?? { bytes: '', hasEnded: false }) as Received;
  const what = [...(bytes === '' ? [] : [bytes]), ...(hasEnded ? ['the end'] : [])];
  return `${process} ${type}${what.length === 0 ? '' : ` ${what.join(' and ')}`}`;
}

/** The results of all calls, in the order of their calls. */
export function results(...wanted: readonly string[]): RunCheck {
  return (run) =>
    run.world.history.length === wanted.length
      ? lastResults(...wanted)(run)
      : `the results are ${run.world.history.map(inWords).join('; ')}`;
}

/** The results of the last calls. */
export function lastResults(...wanted: readonly string[]): RunCheck {
  return ({ world }) => {
    const seen = world.history.slice(-wanted.length).map(inWords);
    return seen.join('; ') === wanted.join('; ') ? undefined : `the results are ${seen.join('; ')}`;
  };
}

export const both = ['bob listen', 'alice connect'];

/** No host has a connection or a timer. */
export const nothingLeft: RunCheck = ({ world }) => {
  const busy = [...world.nodes].find(
    ([name, { timers }]) => timers.size > 0 || hostOf(world, name)?.connections.size !== 0,
  );
  return busy && `${busy[0]} still has a connection, or a timer`;
};

/** The types of all segments that were sent, copies included. */
export function sending(...wanted: readonly string[]): RunCheck {
  return ({ steps }) => {
    const sent = steps.flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'send' ? [`${effect.message.type} ${effect.message.source}`] : [],
      ),
    );
    return sent.join(', ') === wanted.join(', ') ? undefined : `sent were ${sent.join(', ')}`;
  };
}

/** The length of each retransmission timer that a host sets. */
export function timeouts(host: string, ...wanted: readonly number[]): RunCheck {
  return ({ steps }) => {
    const waits = steps.flatMap(({ node, effects }) =>
      effects.flatMap((effect) =>
        node === host && effect.kind === 'setTimer' && effect.timer.startsWith('again')
          ? [effect.ticks]
          : [],
      ),
    );
    return waits.join() === wanted.join() ? undefined : `${host} waits for ${waits.join()}`;
  };
}
