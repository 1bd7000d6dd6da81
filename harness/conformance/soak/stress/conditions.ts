/**
 * The stress conditions. A model's bounds were derived without them, so they have one requirement
 * of their own beside safety: the effect of a condition ends soon after the condition.
 */

import type { NodeId, Protocol } from '../../../../impl/protocol.ts';
import type { StressRun } from '../../model/stress-scope.ts';
import { createRandom, type Random, seedOf } from '../../run/random.ts';
import { frequentMessages } from '../explain.ts';
import { isFair } from '../measures.ts';
import type { Phase } from '../meter.ts';
import { limitOf } from '../plan.ts';
import type { Session } from '../session.ts';
import { TransientFaultInjector } from '../transient-faults.ts';
import { episode, isolate, requireService } from './episode.ts';
import { extremeOptions } from './extreme-options.ts';
import { lateInput, repeatedInput } from './inputs.ts';
import { withOtherOptions } from './options.ts';
import { catchUpUnderLoad, lateTimers, unequalDistances } from './speeds.ts';
import { builderOf } from './stress-plan.ts';

/** An hour at the runtime's default tick. */
const clockErrorTicks = 360_000;
const hotCalls = 4;

/**
 * Puts a session that has started through the condition of its run. Returns false if there was
 * nothing to apply it to.
 */
export function applyStress(session: Session, condition: StressRun): boolean {
  const { seed, run, ticks } = session.plan;
  requireService(session, 'after the start');
  const calm = session.meter.begin('calm');
  session.advance(ticks / 2);
  const hasApplied = conditions[condition](
    session,
    createRandom(seedOf(seed, run, 'lasting')),
    calm,
  );
  session.meter.begin('calm');
  session.advance(ticks / 2);
  return hasApplied !== false;
}

const conditions: Record<StressRun, (session: Session, random: Random, calm: Phase) => unknown> = {
  'long delay'(session) {
    const { driver, plan } = session;
    // Timeouts that back off grow beyond those that were seen so far.
    const delay = Math.ceil(
      Math.min(1.1 * Math.max(driver.timerTicksMax, plan.ticks / 2), 2 * plan.ticks),
    );
    const name = `a delay of ${delay} ticks`;
    episode(session, name, () => {
      driver.network.faults = { extraTicks: () => delay };
      session.advance(delay);
      if (plan.model.soak.stress?.adaptsToDelay === true) {
        // By now the timeouts have backed off.
        session.advance(4 * delay);
        session.meter.begin('lasting fault');
        requireService(session, `during ${name}`, 20 * delay);
      }
      driver.network.faults = {};
      session.advance(delay);
    });
  },

  'clock error'(session, random) {
    const { driver, plan } = session;
    for (const node of random.shuffled(plan.servers))
      for (const offset of [clockErrorTicks, -clockErrorTicks])
        episode(session, `an error of ${offset} ticks in the clock of ${node}`, () => {
          driver.jump(node, offset);
          session.advance(Math.ceil(plan.ticks / 10));
          driver.jump(node, 0);
        });
  },

  'lost message type'(session, random) {
    const { driver, plan, meter } = session;
    const { servesWithout = [] } = plan.model.soak.stress ?? {};
    const seen = new Set(meter.phases.flatMap(({ traffic }) => [...traffic.keys()]));
    for (const lost of new Set([...servesWithout, ...random.shuffled([...seen])])) {
      const name = `the loss of every ${lost}`;
      episode(session, name, (phase) => {
        driver.network.faults = { blocks: ({ type }) => type === lost };
        session.advance(plan.ticks / 2);
        if (!servesWithout.includes(lost)) return;
        limitErrors(session, phase, name);
        meter.begin('lasting fault');
        requireService(session, `during ${name}`);
      });
    }
  },

  'skewed load'(session, random) {
    const { load, plan, meter } = session;
    for (let round = 0; round < hotCalls; round++) {
      const client = random.pick(plan.protocol.clients);
      const name = `${client} repeats one call without a pause`;
      meter.begin('lasting fault').notes.push(`tick ${Math.floor(session.now)}: ${name}`);
      load.hurried = [client];
      load.seeds.set(client, random.below(2 ** 31));
      session.advance(plan.ticks / 4);
      meter.begin('lasting fault').served = plan.protocol.clients.filter(
        (other) => other !== client,
      );
      if (isFair(session)) requireService(session, `while ${name}`);
      load.seeds.clear();
    }
    load.hurried = [];
    meter.begin('recovery');
    requireService(session, 'after the skewed load');
  },

  'far behind'(session, random, calm) {
    const { plan, meter } = session;
    const rate = calm.messages / (session.now - calm.from);
    const node = random.pick(plan.servers);
    const from = session.now;
    episode(session, `a long isolation of ${node}`, () => {
      isolate(session, node);
      session.advance(3 * plan.ticks);
    });
    session.advance(plan.ticks / 2);
    const usual = Math.ceil(rate * (session.now - from));
    if (meter.phase.messages <= 2 * usual) return;
    session.violate('far behind', () => ({
      text: `${meter.phase.messages} messages after the return of ${node}, but the whole time would have cost ${usual} without the fault`,
      details: frequentMessages([meter.phase], 'messages'),
    }));
  },

  /** Timers and records carry names too, and only faults make the nodes read them. */
  'odd names'(session) {
    const injector = new TransientFaultInjector(session.driver, session.plan, () => {});
    episode(session, 'the transient faults', () => {
      injector.begin();
      session.advance(session.plan.ticks / 2);
      injector.end();
    });
  },

  'default options': (session) => session.advance(session.plan.ticks),
  'extreme options': extremeOptions,
  'repeated input': repeatedInput,
  'late input': lateInput,
  'unequal distances': unequalDistances,
  'catch-up under load': catchUpUnderLoad,
  'late timers': lateTimers,
};

function limitErrors(session: Session, { errors, ended }: Phase, name: string): void {
  if (errors <= ended * (limitOf(session.plan, 'errorRateWithFault') ?? 1)) return;
  session.violate('errorRateWithFault', () => ({
    text: `${errors} of ${ended} calls ended in an error during ${name}`,
  }));
}

/**
 * Returns false if no option can change. One run raises all numbers, and the others lower the
 * sizes.
 */
export function restartWithOtherOptions(session: Session): boolean {
  const { plan, meter } = session;
  const prefersLess = plan.stress !== 'long delay';
  const { restarted, changes } = withOtherOptions(plan.protocol, builderOf(plan), prefersLess);
  if (changes.length === 0 || plan.crashable.length === 0) return false;
  session.endChecks();
  const note = `tick ${Math.floor(session.now)}: restart with ${changes.join(', ')}`;
  meter.begin('settling').notes.push(note);
  for (const node of plan.crashable) {
    restartAs(session, node, restarted);
    session.advance(Math.ceil(plan.ticks / plan.crashable.length));
  }
  return true;
}

/**
 * Resumes the load, and restarts one server after another with its first options, so that peers
 * differ in them.
 */
export function restoreOptions(session: Session): void {
  const { plan, meter, load } = session;
  meter.begin('recovery');
  load.isActive = true;
  load.begin();
  requireService(session, 'after the restart with other options');
  const servers = plan.servers.filter((node) => plan.crashable.includes(node));
  for (const node of servers) {
    const name = `a restart of ${node} with its first options`;
    episode(session, name, () => restartAs(session, node, plan.protocol));
    session.advance(Math.ceil(plan.ticks / 2 / servers.length));
  }
}

function restartAs({ driver }: Session, node: NodeId, protocol: Protocol): void {
  driver.apply({ type: 'crash', node, kept: { writes: 'cache' } });
  driver.machine(node).program = protocol.program(node);
  driver.apply({ type: 'restart', node });
}
