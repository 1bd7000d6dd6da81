/**
 * Finds the function that implements an action. If several do, the one in a file that the node's
 * other actions use is chosen. For example, coordinator and participant both recover, but only the
 * coordinator collects votes.
 */
import fc from 'fast-check';
import type { NodeId } from '../../../impl/protocol.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { MappingError } from '../mapping/dictionary.ts';
import type { Session } from '../mapping/session.ts';
import { chosenSteps } from '../replay/choices.ts';
import { type Plan, plans } from '../replay/plan.ts';
import { type SourcePlace, type Sources, taggedFunctions } from './spec-tags.ts';

/** Finds the function for an action. `node` is the node that took the step. */
export type FunctionOf = (action: string, node?: NodeId) => SourcePlace | undefined;

/** One failure is reported several times while it shrinks. */
const knownFiles = new WeakMap<Session, ReadonlyMap<NodeId, ReadonlySet<string>>>();

/** Functions tagged with the mapping's own module take precedence. */
export function functionFinder(sources: Sources | undefined, session: Session): FunctionOf {
  const { module } = session.mapping;
  let places: ReturnType<typeof taggedFunctions> | undefined;
  const candidatesOf = (action: string): readonly SourcePlace[] => {
    places ??= taggedFunctions(sources?.() ?? []);
    const all = places.get(action) ?? [];
    const own = all.filter(({ spec }) => spec === `${module}!${action}`);
    return own.length > 0 ? own : all;
  };
  return (action, node) => {
    const candidates = candidatesOf(action);
    if (candidates.length < 2 || node === undefined) return candidates[0];
    const files = knownFiles.get(session) ?? filesOfNodes(session, candidatesOf);
    knownFiles.set(session, files);
    return candidates.find(({ file }) => files.get(node)?.has(file) === true) ?? candidates[0];
  };
}

/** Enough histories for every role to take an action that is unique to it. */
const historiesMax = 20;
const eventsMax = 100;

function filesOfNodes(
  session: Session,
  candidatesOf: (action: string) => readonly SourcePlace[],
): ReadonlyMap<NodeId, ReadonlySet<string>> {
  const files = new Map<NodeId, Set<string>>();
  const note = (node: NodeId, action: string): void => {
    const [only, another] = candidatesOf(action);
    if (only === undefined || another !== undefined) return;
    files.set(node, (files.get(node) ?? new Set()).add(only.file));
  };
  const drawn = fc.sample(plans(session.scope, eventsMax), { seed: 1, numRuns: historiesMax });
  for (const plan of drawn) runAlone(session, plan, note);
  return files;
}

/** Runs a plan without checks, until it ends or the code or the mapping throws. */
function runAlone(
  session: Session,
  plan: Plan,
  note: (node: NodeId, action: string) => void,
): void {
  try {
    for (const step of chosenSteps(session.scope, plan, session.initial)) {
      for (const { name } of session.actionsOf(step)) note(step.node, name);
    }
  } catch (error) {
    if (!(error instanceof ProgramError || error instanceof MappingError)) throw error;
  }
}
