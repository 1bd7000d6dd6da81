/**
 * The conditions `repeated input` and `late input`. They copy what the model's operator has given,
 * and invent no input. Both run in the phase `transient faults`, in which operators are most
 * active.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import { keyOf } from '../../../simulation/key.ts';
import type { Random } from '../../run/random.ts';
import { resolved } from '../plan.ts';
import type { InputEvent, Session } from '../session.ts';
import { TransientFaultInjector } from '../transient-faults.ts';
import { episode, isolate, note } from './episode.ts';
import { isRecord } from './options.ts';
import { whyLeftOut } from './stress-plan.ts';

type Given = Session['inputs'][number];

const repeatedInputs = 3;
const lateInputs = 12;

const typeOf = ({ input }: InputEvent): string =>
  isRecord(input) && typeof input.type === 'string'
    ? input.type
    : typeof input === 'string'
      ? input
      : '';

const textOf = ({ input, node }: InputEvent): string => `${keyOf(input).slice(0, 80)} at ${node}`;

/** The inputs that may be copied, from this position in the run on. */
function givenSince({ inputs, plan }: Session, from: number): readonly Given[] {
  const { exactInputs = {} } = plan.model.soak.stress ?? {};
  return inputs.filter(
    ({ event, position }) => position > from && !Object.hasOwn(exactInputs, typeOf(event)),
  );
}

/** The first server that the input names, other than its node. */
function subjectOf({ plan }: Session, { input, node }: InputEvent): NodeId | undefined {
  const values = Object.values(isRecord(input) ? input : [input]).flat();
  return values.find(
    (value): value is NodeId => value !== node && plan.servers.includes(value as NodeId),
  );
}

/** Returns false if the operator gave no input. */
export function repeatedInput(session: Session, random: Random): boolean {
  const { driver, plan, meter } = session;
  const mayIsolate = whyLeftOut(plan.model, 'far behind') === undefined;
  const types = new Set<string>();
  for (let round = 0; round < repeatedInputs; round++) {
    const from = driver.events;
    meter.begin('transient faults');
    session.advanceUntil(
      () => givenSince(session, from).length > 0,
      round === 0 ? 2 * plan.ticks : plan.ticks / 2,
    );
    const fresh = givenSince(session, from);
    const candidates = [...random.shuffled(fresh), ...givenSince(session, 0).toReversed()];
    const { event } = candidates.find((one) => !types.has(typeOf(one.event))) ?? fresh[0] ?? {};
    if (event === undefined) break;
    types.add(typeOf(event));
    const subject = mayIsolate && round % 2 === 0 ? subjectOf(session, event) : undefined;
    const interval = Math.min(0.9 * driver.machine(event.node).timerTicksMin, plan.ticks / 16);
    const cut = subject === undefined ? '' : `, with ${subject} isolated`;
    episode(session, `the repetition of ${textOf(event)}${cut}`, ({ from: begun }) => {
      if (subject !== undefined) isolate(session, subject);
      while (session.now < begun + plan.ticks / 2 && !session.isExhausted) {
        driver.apply(event);
        session.advance(interval);
      }
    });
  }
  return types.size > 0;
}

/** Returns false if the operator gave no input. */
export function lateInput(session: Session, random: Random): boolean {
  const { driver, plan } = session;
  const injector = new TransientFaultInjector(driver, plan, (kind, detail) => {
    if (detail !== undefined) note(session, `${kind} (${detail})`);
  });
  const strike = (): void => {
    injector.begin();
    session.advance(plan.ticks);
    injector.end();
  };
  episode(session, 'the transient faults', strike, 'transient faults');
  const byType = new Map<string, Given[]>();
  for (const given of givenSince(session, 0))
    byType.set(typeOf(given.event), [...(byType.get(typeOf(given.event)) ?? []), given]);
  const lists = random.shuffled([...byType.values()]);
  for (let round = 0; round < Math.min(lateInputs, 6 * lists.length); round++) {
    const { event, position } = random.pick(lists[round % lists.length] as Given[]);
    const subject = subjectOf(session, event) ?? event.node;
    if ((session.restarts.get(subject) ?? 0) < position && mayRestart(session, subject))
      episode(session, `a restart of ${subject}`, () => {
        if (driver.apply({ type: 'crash', node: subject }))
          driver.apply({ type: 'restart', node: subject });
      });
    episode(session, `a late ${textOf(event)}`, () => {
      driver.apply(event);
      session.advance(Math.ceil(plan.ticks / 16));
    });
  }
  return lists.length > 0;
}

/** A limited number of crashes is used up by the transient faults. */
function mayRestart({ plan }: Session, node: NodeId): boolean {
  const { crashesMax, downMax } = plan.model.soak.faults ?? {};
  const isUnlimited = crashesMax === undefined && resolved(downMax, plan.setting) !== 0;
  return isUnlimited && plan.transient.includes('crash') && plan.crashable.includes(node);
}
