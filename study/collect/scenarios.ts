/**
 * Runs a model's scenarios once, and infers from them which nodes take which actions and which
 * phases a node has.
 */
import type { Session } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { histories } from '../../harness/conformance/replay/histories.ts';
import { scenarioRuns } from '../../harness/conformance/run/play-scenario.ts';
import { checksOf, type Run, unchecked } from '../../harness/conformance/run/run.ts';
import { show } from '../../harness/tla/values/print.ts';
import type { Actor, ProtocolData, ScenarioData } from '../player/data.ts';
import { phasesOf } from '../player/lanes.ts';
import { isFault } from '../player/options.ts';
import { slugsOf } from '../player/words.ts';

export interface PlayedScenario {
  readonly scenarioData: ScenarioData;
  readonly run: Run;
}

/** The model's scenarios; where it has none, a few random histories. */
export function scenariosOf(model: Model, session: Session): readonly PlayedScenario[] {
  const { scenarios = [] } = model;
  // Only the actions of the steps are needed here. The page checks the properties.
  const checks = { ...unchecked(checksOf(model)), steps: true, condition: undefined };
  const runs = [...scenarioRuns(session, checks, model)];
  const scripted = scenarios.map(({ name, source }, index) => ({
    name,
    source,
    run: runs[index] as Run,
  }));
  const random =
    scripted.length > 0 ? [] : [...histories(model, session, { histories: 8 })].slice(-3);
  const drawn = random.map((run, index) => ({
    name: `a random history, number ${index + 1}`,
    source: 'generated at random, as by lockstep replay',
    run,
  }));
  // Some scenarios have only an expected result and no steps.
  const played = [...scripted, ...drawn].filter(({ run }) => run.steps.length > 0);
  // Put a scenario without faults first.
  const faultFree = played.findIndex(({ run }) => !run.steps.some(({ event }) => isFault(event)));
  played.unshift(...played.splice(faultFree, faultFree < 0 ? 0 : 1));
  const slugs = slugsOf(played.map(({ name }) => name));
  return played.map(({ name, source, run }, index) => {
    const events = run.steps.map(({ event }) => event);
    return { run, scenarioData: { slug: slugs[index] ?? '', name, source, events } };
  });
}

/**
 * The page tries every value of an action's arguments. A larger number, such as a timestamp, has
 * too many.
 */
const argumentMax = 100;

/**
 * For each action, the nodes that were seen taking it, and the argument that always named the node.
 */
export function actorsIn(runs: readonly Run[]): readonly Actor[] {
  const seen = new Map<string, { readonly nodes: Set<string>; at: Set<number> }>();
  const wide = new Set<string>();
  for (const { steps, explained } of runs) {
    for (const [index, answer] of explained.entries()) {
      const node = steps[index]?.node ?? '';
      if (answer.kind !== 'actions' || node === '') continue;
      for (const { name, args } of answer.actions) {
        if (args.some((value) => typeof value === 'number' && value > argumentMax)) wide.add(name);
        const here = args.flatMap((value, i) =>
          show(value).replaceAll('"', '') === node ? [i] : [],
        );
        const known = seen.get(name) ?? { nodes: new Set<string>(), at: new Set(here) };
        known.nodes.add(node);
        known.at = new Set([...known.at].filter((i) => here.includes(i)));
        seen.set(name, known);
      }
    }
  }
  const listable = [...seen].filter(([action]) => !wide.has(action));
  return listable.map(([action, { nodes, at }]) => {
    const [first] = at;
    return { action, nodes: [...nodes], ...(first === undefined ? {} : { at: first }) };
  });
}

/** In the order in which the specification names them. */
export function phasesIn(
  session: Session,
  runs: readonly Run[],
  { texts }: Pick<ProtocolData, 'texts'>,
): readonly string[] {
  const nodes = [...session.initial.nodes.keys()];
  const names = new Set<string>();
  for (const run of runs) {
    const worlds = [run.initial, ...run.steps.map(({ after }) => after)];
    const states = session.infers ? [] : worlds.map((world) => session.stateOf(world));
    for (const phases of phasesOf({ session, run, states }, nodes).values()) {
      for (const { name, from } of phases) if (from >= 0 && name !== 'down') names.add(name);
    }
  }
  const own = texts.find(([path]) => path.endsWith(`/${session.mapping.module}.tla`))?.[1] ?? '';
  const place = (name: string) => own.indexOf(`"${name}"`) >>> 0;
  return [...names].sort((a, b) => place(a) - place(b));
}
