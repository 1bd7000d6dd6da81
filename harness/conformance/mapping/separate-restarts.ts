/**
 * Checks a crash and its restart as two steps, between which the other nodes may act.
 *
 * A world does not determine the specification's state while a node is down. The action for a crash
 * may reset a field that the code resets only when it restarts, or may leave that to the action for
 * the restart. So the session maps a node that is down as if it had restarted already, and this
 * class keeps the part of that change which is *pending*:
 *
 *     step of the code   up[a]   role[a]      messages
 *     (before)           TRUE    "leader"     {}
 *     a crashes          FALSE   "leader"     {}          the session has TRUE, "follower", {Hello}
 *     b takes a step     FALSE   "leader"     {Ping}
 *     a restarts         TRUE    "follower"   {Ping, Hello}
 *
 * Every step is checked from the state in which the step before it has ended. So an accepted run is
 * a behaviour of the specification, whichever state down-state.ts chooses after a crash.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import type { World } from '../../simulation/world.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { intern } from '../../tla/values/intern.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  Tag,
  type Value,
} from '../../tla/values/value.ts';
import { haveSameDomain } from './distance.ts';
import { explainCrash } from './down-state.ts';
import type { Explained } from './explained.ts';
import { blamedAsCrash, blamedAsRestart } from './refused-outage.ts';
import type { Session } from './session.ts';

/** The change that the restart of one node has yet to make. */
interface Pending<T> {
  readonly down: T;
  readonly restarted: T;
}

export class SeparateRestarts {
  readonly #session: Session;
  readonly #pending = new Map<NodeId, Pending<State>>();

  private constructor(session: Session) {
    this.#session = session;
  }

  /**
   * Undefined if the mapping does not ask for this, or names the actions of a crash itself.
   * `prefix` has the steps of the run that were checked before.
   */
  static of(session: Session, prefix: readonly Applied[] = []): SeparateRestarts | undefined {
    const { byName, actions } = session.mapping;
    const isInferred = actions.crash === undefined && actions.restart === undefined;
    if (!byName?.includesRestartMessages || !isInferred || session.infers) return undefined;
    const restarts = new SeparateRestarts(session);
    const lastWithAllUp = prefix.findLastIndex(({ after }) =>
      [...after.nodes.values()].every(({ up }) => up),
    );
    for (const step of prefix.slice(lastWithAllUp + 1)) restarts.take(step);
    return restarts;
  }

  /** The state of a world in which the same nodes are down as after the last step. */
  readonly stateOf = (world: World): State => {
    const { spec, states } = this.#session;
    let state = this.#session.stateOf(world);
    for (const { down, restarted } of this.#pending.values()) {
      const before = (value: Value, at: number): Value =>
        undone(spec, value, { down: down[at] as Value, restarted: restarted[at] as Value });
      state = states.canonical(state.map(before));
    }
    return state;
  };

  /** The verdict on the next step of the run. Throws what `Session.explains` throws. */
  take(step: Applied): Explained {
    const session = this.#session;
    const { node, before, after } = step;
    const isDown = after.nodes.get(node)?.up === false;
    const staysDown = isDown && before.nodes.get(node)?.up === false;
    if (staysDown && session.stateOf(before) === session.stateOf(after)) return { kind: 'stutter' };
    const from = this.stateOf(before);
    this.#pending.delete(node);
    const to = this.stateOf(after);
    if (!isDown) {
      const verdict = session.explainsBetween(step, from, to, this.stateOf);
      return step.event.type === 'restart' ? blamedAsRestart(session, verdict) : verdict;
    }
    const { verdict, down } = explainCrash({ session, step, from, to, stateOf: this.stateOf });
    if (down !== to) this.#pending.set(node, { down, restarted: to });
    return step.event.type === 'crash' ? blamedAsCrash(verdict) : verdict;
  }
}

/**
 * A variable's value without the pending change. Other nodes may have changed their own entries of
 * a function since the crash, or other items of a set.
 */
function undone(spec: Spec, value: Value, { down, restarted }: Pending<Value>): Value {
  if (down === restarted) return value;
  if (value === restarted) return down;
  const [now, whileDown, afterRestart] = [value, down, restarted].map((each) =>
    typeof each === 'object' && each.tag === Tag.set ? new Set(each.items) : undefined,
  );
  if (now && whileDown && afterRestart) {
    const kept = [...now].filter((item) => whileDown.has(item) || !afterRestart.has(item));
    const notYetRemoved = [...whileDown].filter((item) => !afterRestart.has(item));
    return intern(spec.toValue(new Set([...kept, ...notYetRemoved])));
  }
  if (!haveSameDomain(value, down) || !haveSameDomain(value, restarted)) return value;
  const imageAt = (each: Value, at: number): Value => imagesOf(each as FunctionValue)[at] as Value;
  const entries = imagesOf(value).map((image, at): [Value, Value] => [
    argumentAt(value, at),
    undone(spec, image, { down: imageAt(down, at), restarted: imageAt(restarted, at) }),
  ]);
  return intern(spec.toValue(new Map(entries)));
}
