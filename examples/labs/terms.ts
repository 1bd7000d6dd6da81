/** What the units with elections share. */
import { type Event, type FinishedRun, input, type World } from 'lockstep/model';

export const servers = ['s1', 's2', 's3'];

export interface Elector {
  readonly term: number;
  readonly role: string;
}

export const stateOf = <S = Elector>({ nodes }: World, name: string) =>
  nodes.get(name)?.state as S | undefined;

/** A server that is down counts with its last save. The lab stores other records too. */
function stateOrSaved(world: World, name: string): Elector | undefined {
  const saved = world.nodes.get(name)?.records.findLast((record) => 'term' in Object(record));
  return stateOf(world, name) ?? (saved as Elector | undefined);
}

export const suspect = (name: string): Event => input(name, { type: 'Suspect' });

export const suspicions =
  (termsMax: number) =>
  (world: World): readonly Event[] =>
    servers.filter((name) => (stateOf(world, name)?.term ?? termsMax) < termsMax).map(suspect);

/** Votes may split, so only a candidate without a rival must win, and only if it `deserves` to. */
export function hasWinner(
  { world, steps }: FinishedRun,
  deserves: (candidate: string) => boolean = () => true,
): true | string {
  const campaigns = steps.flatMap(({ event, node, before, after }) => {
    const old = stateOrSaved(before, node);
    if (event.type === 'input') return { node, before, term: old!.term + 1 };
    // A server may also stand without a suspicion, for example when it restarts.
    const { role, term = 0 } = stateOrSaved(after, node) ?? {};
    return role === 'candidate' && term > old!.term ? { node, before, term } : [];
  });
  const [last, rival] = campaigns.sort((a, b) => b.term - a.term);
  if (!last || last.term === rival?.term) return true;
  if (world.nodes.get(last.node)!.crashes > last.before.nodes.get(last.node)!.crashes) return true;
  const { role, term } = stateOf(world, last.node)!;
  return (
    (role === 'leader' && term === last.term) ||
    !deserves(last.node) ||
    `${last.node} is the only candidate of term ${last.term}, and does not end as its leader`
  );
}
