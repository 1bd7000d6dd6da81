/**
 * Shows a crash and its restart as two steps. A lab compares the two with the module as one change,
 * because the code does not say where the module's action for the crash ends: it may reset a field
 * that the code resets only in `onRestart`. This file divides that change afterwards, so it never
 * alters a verdict.
 */

import { haveSameDomain } from '../../harness/conformance/mapping/distance.ts';
import type { Allowed, Explained, Forbidden } from '../../harness/conformance/mapping/explained.ts';
import { forbiddenStep } from '../../harness/conformance/mapping/finding.ts';
import {
  isFailureName,
  isRestartName,
} from '../../harness/conformance/mapping/following/failure-actions.ts';
import { actionOf } from '../../harness/conformance/mapping/inferred-goal.ts';
import { withRecoveredStates } from '../../harness/conformance/mapping/named-variables.ts';
import type { Session } from '../../harness/conformance/mapping/session.ts';
import type { Applied } from '../../harness/simulation/apply.ts';
import type { World } from '../../harness/simulation/world.ts';
import type { Spec, State } from '../../harness/tla/spec.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  Tag,
  type Value,
} from '../../harness/tla/values/value.ts';
import type { Located } from './observe.ts';
import type { Play } from './player.ts';

/** The module's verdicts on a crash and on its restart, and the state between them. */
interface Halves {
  readonly crash: Explained;
  readonly down: State;
  readonly restart: Explained;
}

const stutter: Explained = { kind: 'stutter' };

/** The same run, in which each restart has its own actions, its messages, and its refusal. */
export function withRestartSteps(play: Play): Play {
  const { session, run } = play;
  if (session.infers) return play;
  const explained = [...run.explained];
  const states = new Map<World, State>();
  const pending = new Map<string, Halves & { readonly index: number; readonly up: State }>();
  const refusals = new Map<number, Located>();
  const assign = (index: number, answer: Explained, crashIndex: number): void => {
    explained[index] = answer;
    if (answer.kind !== 'forbidden') return;
    const found = forbiddenStep(session.spec, answer);
    refusals.set(crashIndex, { index, kind: 'specification', found });
  };
  for (const [index, step] of run.steps.entries()) {
    const { event, node, after } = step;
    const open = pending.get(node);
    if (event.type === 'crash') {
      const halves = halvesOf(session, step, explained[index] ?? stutter);
      pending.set(node, { ...halves, index, up: session.stateOf(after) });
      assign(index, halves.crash, index);
    } else if (event.type === 'restart' && open !== undefined) {
      pending.delete(node);
      assign(index, open.restart, open.index);
    }
    let state = session.stateOf(after);
    for (const { up, down } of pending.values())
      state = state.map((value, at) => undone(session.spec, value, [down[at]!, up[at]!]));
    states.set(after, state);
  }
  return {
    ...play,
    session: { ...session, stateOf: (world) => states.get(world) ?? session.stateOf(world) },
    run: { ...run, explained },
    findings: play.findings.map(
      (each) => (each.found.kind === 'step' && refusals.get(each.index)) || each,
    ),
  };
}

/** `whole` is the verdict on the crash and its restart together. */
function halvesOf(session: Session, step: Applied, whole: Explained): Halves {
  const from = session.stateOf(step.before);
  const to = session.stateOf(step.after);
  const through = (down: State, crash = session.explainsBetween(step, from, down)): Halves => ({
    crash,
    down,
    restart: session.explainsBetween(step, down, to),
  });
  const saved = session.stateOf(withSavedFields(step));
  const named = crashActions(session, step, saved).map((crash) => through(crash.path[1]!, crash));
  if (whole.kind !== 'forbidden') {
    const allowed = named.find(({ restart }) => restart.kind !== 'forbidden');
    if (allowed !== undefined) return allowed;
    return whole.kind === 'actions' ? divided(session, whole) : through(from);
  }
  const tried = [...named, through(saved), through(session.stateOf(withSilentRestart(step)))];
  const wrongRestart = tried.find(
    ({ crash, restart }) => crash.kind !== 'forbidden' && restart.kind === 'forbidden',
  );
  if (wrongRestart !== undefined) return wrongRestart;
  if (differsInMessagesOnly(session, whole)) return through(from);
  const { crash } = through(saved);
  return crash.kind === 'forbidden'
    ? { crash, down: saved, restart: stutter }
    : { crash: whole, down: to, restart: stutter };
}

/** The world after a crash, in which the node has the fields of its last save. */
function withSavedFields({ after, node }: Applied): World {
  const down = after.nodes.get(node)!;
  const saved = { ...down, up: true, state: down.records.at(-1) };
  return { ...after, nodes: new Map(after.nodes).set(node, saved) };
}

/** The world after a crash, in which the node has run `onRestart` but has sent nothing. */
function withSilentRestart({ after, node }: Applied): World {
  const recovered = withRecoveredStates(after, undefined).nodes.get(node)!;
  return { ...after, nodes: new Map(after.nodes).set(node, { ...recovered, up: true }) };
}

/**
 * The module's steps that are named as a crash of this node, and that leave each of its fields as
 * it was saved or as `onRestart` sets it.
 */
function crashActions(session: Session, step: Applied, saved: State): readonly Allowed[] {
  const { spec, mapping, states } = session;
  const from = session.stateOf(step.before);
  const recovered = session.stateOf(withSilentRestart(step));
  const isCompared = (at: number): boolean => mapping.origins?.[at]?.kind !== 'downNodes';
  const fits = (value: Value, at: number): boolean =>
    !isCompared(at) || value === saved[at] || value === recovered[at];
  const isChange = (value: Value, at: number): boolean => isCompared(at) && value !== from[at];
  return spec
    .successors(from)
    .filter(({ action }) => isFailureName(action) && !isRestartName(action))
    .filter(({ args, state }) => args[0] === spec.toValue(step.node) || state.some(isChange))
    .filter(({ state }) => state.every(fits))
    .map((successor) => ({
      kind: 'actions',
      actions: [actionOf(successor)],
      path: [from, states.canonical(successor.state)],
    }));
}

/** The restart begins with the first action that sends a message, or that is named after it. */
function divided({ spec }: Session, { actions, path }: Allowed): Halves {
  const network = spec.variables.indexOf('messages');
  const first = actions.findIndex(
    ({ name }, at) => isRestartName(name) || path[at]?.[network] !== path[at + 1]?.[network],
  );
  const middle = first < 0 ? actions.length : first;
  const part = (start: number, end: number): Explained =>
    start === end
      ? stutter
      : { kind: 'actions', actions: actions.slice(start, end), path: path.slice(start, end + 1) };
  return { crash: part(0, middle), down: path[middle]!, restart: part(middle, actions.length) };
}

/** Whether some action explains all changes of the fields, but not the messages. */
function differsInMessagesOnly({ spec }: Session, { nearestResult, after }: Forbidden): boolean {
  return spec.variables.every(
    (name, at) => name === 'messages' || nearestResult?.[at] === after[at],
  );
}

/**
 * A variable's value without the change from `down` to `up`. Other nodes may have changed other
 * parts of it since the crash.
 */
function undone(spec: Spec, value: Value, [down, up]: readonly [Value, Value]): Value {
  if (down === up) return value;
  if (value === up) return down;
  const [now, before, after] = [value, down, up].map((each) =>
    typeof each === 'object' && each.tag === Tag.set ? new Set(each.items) : undefined,
  );
  if (now && before && after) {
    const kept = [...now].filter((item) => before.has(item) || !after.has(item));
    return spec.toValue(new Set([...kept, ...[...before].filter((item) => !after.has(item))]));
  }
  if (!haveSameDomain(value, down) || !haveSameDomain(value, up)) return value;
  const imageAt = (each: Value, at: number): Value => imagesOf(each as FunctionValue)[at]!;
  const entries = imagesOf(value).map((image, at): [Value, Value] => [
    argumentAt(value, at),
    undone(spec, image, [imageAt(down, at), imageAt(up, at)]),
  ]);
  return spec.toValue(new Map(entries));
}
