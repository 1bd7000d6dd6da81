/**
 * The durations of tcp: the retransmission timeout (RTO) and TIME-WAIT, each as an upper and a
 * lower bound.
 */
import { type BoundRule, notBefore, type TimedProperty, within } from 'lockstep/model';
import type { Host } from '../../impl/tcp/host.ts';
import { arrivedIn, classify, find, isPending, nameIn, sentIn, sizeOf } from './steps.ts';

type Step = Parameters<NonNullable<BoundRule<Host>['opens']>>[0];

/**
 * A key is a connection with its oldest unacknowledged number, so a new acknowledgement ends the
 * obligation.
 */
function oldest(host: Host | undefined): readonly string[] {
  return [...(host?.connections ?? [])]
    .filter(([, connection]) => isPending(connection))
    .map(([key, { acked }]) => `${key}#${acked}`);
}

const connectionOf = (key: string): string => key.slice(0, key.lastIndexOf('#'));

const rto = ({ connections }: Host, key: string): number =>
  connections.get(connectionOf(key))?.time.timeout ?? 0;

function transmitted({ after, effects }: Step): readonly string[] {
  const sent = sentIn(effects).flatMap((one) =>
    sizeOf(one) > 0 ? `${one.port} ${one.dest}#${one.seq}` : [],
  );
  return oldest(after).filter((key) => sent.includes(key));
}

const minus = (all: readonly string[], some: readonly string[]): readonly string[] =>
  all.filter((key) => !some.includes(key));

function inTimeWait(host: Host | undefined): readonly string[] {
  return [...(host?.connections ?? [])]
    .filter(([, { state }]) => state === 'TIME-WAIT')
    .map(([key]) => key);
}

/** An acceptable copy of the peer's FIN restarts TIME-WAIT. */
function repeatedFin({ event, before }: Step): readonly string[] {
  const arrived = arrivedIn(event);
  if (arrived?.type !== 'Fin' || before === undefined) return [];
  const known = find(before, { peer: arrived.source, port: arrived.port });
  if (known?.state !== 'TIME-WAIT') return [];
  const { seq, ack } = classify(arrived, known, before.context.setting);
  return seq === 'outside' || ack === 'unsent' ? [] : [`${known.port} ${known.peer}`];
}

function aborted({ event, before }: Step): readonly string[] {
  const name = event.type === 'call' && before !== undefined && nameIn(event, before);
  return name && 'type' in name && name.type === 'abort' ? [`${name.port} ${name.peer}`] : [];
}

const timeWait = ({ context }: Host): number => context.setting.timeWait;

export const timed: readonly TimedProperty[] = [
  within<Host>('the oldest segment is retransmitted or acknowledged within the RTO', {
    pending: oldest,
    closes: transmitted,
    ticks: (host, key) => Math.ceil(rto(host, key)),
  }),
  notBefore<Host>('a segment times out no sooner than an RTO after it was last sent', {
    opens: (step) => [...minus(oldest(step.after), oldest(step.before)), ...transmitted(step)],
    cancels: ({ before, after }) => minus(oldest(before), oldest(after)),
    forbids: (step) => step.event.type === 'timer' && transmitted(step),
    ticks: (host, key) => Math.floor(rto(host, key)),
  }),
  within<Host>('TIME-WAIT ends 2 MSL after the last FIN', {
    pending: inTimeWait,
    closes: repeatedFin,
    ticks: timeWait,
  }),
  notBefore<Host>('TIME-WAIT lasts 2 MSL from the last FIN, unless the user aborts', {
    opens: (step) => [
      ...minus(inTimeWait(step.after), inTimeWait(step.before)),
      ...repeatedFin(step),
    ],
    cancels: (step) => (step.after === undefined ? inTimeWait(step.before) : aborted(step)),
    forbids: ({ before, after }) => minus(inTimeWait(before), inTimeWait(after)),
    ticks: timeWait,
  }),
];
