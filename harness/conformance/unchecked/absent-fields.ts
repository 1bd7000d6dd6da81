/**
 * Finds the fields that a check of the model reads and no state has. Types are not checked, so a
 * misspelt field is `undefined`, and most checks then pass. The reads are observed in a few worlds,
 * and the fields that are missing there are then sought in every state.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import type { World } from '../../simulation/world.ts';
import type { Model } from '../model/model.ts';
import type { Account } from '../result/accounts.ts';
import { checkNodeStep } from '../run/node-properties.ts';
import type { Run } from '../run/run.ts';
import { spread } from './sample.ts';
import { type Uses, usesOfField } from './source-uses.ts';
import { isRecord } from './state-fields.ts';
import { ignoringErrors, type Watcher, watch, withStates } from './watched-state.ts';

const watchedRunsMax = 4;
const watchedStepsMax = 8;

export class AbsentFields {
  /** For each path that a check has read, whether a state has had it. */
  readonly #isPresent = new Map<string, boolean>();
  readonly #uses = new Map<string, Uses>();
  #runs = 0;

  add(run: Run, model: Model): void {
    if (this.#runs++ < watchedRunsMax)
      for (const path of readsIn(run, model))
        if (!this.#isPresent.has(path) && isFieldName(nameOf(path)))
          this.#isPresent.set(path, false);
    for (const [path, isPresent] of this.#isPresent)
      if (!isPresent) this.#isPresent.set(path, occursIn(run, path.split('.')));
  }

  /**
   * A correct check may read a field that is set only if something goes wrong. So a field is
   * required only if no code can set it. `texts` gives all code of the model, if that is known.
   */
  accounts(texts: () => readonly string[] | undefined): readonly Account[] {
    return [...this.#isPresent].flatMap(([name, isPresent]): Account[] => {
      if (isPresent) return [{ kind: 'fields', name, count: 1, required: false }];
      const uses = this.#uses.get(name) ?? usesOfField(nameOf(name), texts());
      this.#uses.set(name, uses);
      // A name that the code does not spell out is a key, and so data.
      return uses.isRead ? [{ kind: 'fields', name, count: 0, required: !uses.mayBeSet }] : [];
    });
  }
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}

function isFieldName(name: string): boolean {
  return /^[a-z_]\w*$/i.test(name) && !(name in Object.prototype);
}

function readsIn(run: Run, model: Model): ReadonlySet<string> {
  const { mayCrash, isRecovering, settled, protocol } = model.replay;
  const { nodes } = protocol;
  const watcher: Watcher = { named: new Set(), whole: new Set(), nodes, entersLists: true };
  const stateOf = (world: World, node: NodeId): unknown =>
    watch(world.nodes.get(node)?.state, '', watcher);
  // A check may simulate further calls. What the handlers then read is not its own doing.
  const inert = { ...protocol, program: refuseToRun };
  const watched = (world: World): World =>
    withStates({ ...world, protocol: inert }, (node) => stateOf(world, node));
  for (const step of spread(run.steps, watchedStepsMax)) {
    const { node, before, after } = step;
    ignoringErrors(() =>
      checkNodeStep(model, { ...step, before: watched(before), after: watched(after) }),
    );
    if (after.nodes.get(node)?.up !== true) continue;
    ignoringErrors(() => mayCrash?.(watched(after), node));
    if (!protocol.clients.includes(node))
      ignoringErrors(() => isRecovering?.(stateOf(after, node), node));
  }
  if (run.rest === undefined) return watcher.named;
  const { steps, world } = run;
  ignoringErrors(() => settled?.(watched(world), { steps, world: watched(world) }));
  ignoringErrors(() => model.condition?.judge({ steps, world: watched(world) }));
  return watcher.named;
}

function refuseToRun(): never {
  throw new Error('no program runs in a watched world');
}

function occursIn({ initial, steps }: Run, keys: readonly string[]): boolean {
  const isAfter = ({ node, after, ignored }: Applied): boolean =>
    !ignored && has(after.nodes.get(node)?.state, keys);
  return [...initial.nodes.values()].some(({ state }) => has(state, keys)) || steps.some(isAfter);
}

function has(value: unknown, keys: readonly string[], at = 0): boolean {
  const key = keys[at];
  if (key === undefined) return true;
  if (key === '*' && (value instanceof Map || Array.isArray(value)))
    return [...value.values()].some((item) => has(item, keys, at + 1));
  return isRecord(value) && Object.hasOwn(value, key) && has(value[key], keys, at + 1);
}
