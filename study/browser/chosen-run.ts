/** Resolves a URL fragment to a run. A truncated, outdated or mistyped link falls back to the first scenario. */
import type { Bug, ScenarioData } from '../player/data.ts';
import { openingOf } from '../player/exercises.ts';
import { namedSeverity, severityOf } from '../player/observe.ts';
import type { Play, Player } from '../player/player.ts';
import { type Address, unpackEvents, variationIn } from './address.ts';
import { protocolBugs } from './protocol.ts';

export interface ChosenRun {
  readonly address: Address;
  readonly bug?: Bug | undefined;
  /** Absent for a bug that no run of the code shows, and if the code takes no step. */
  readonly play: Play | undefined;
  /** The URL named a run that does not exist. */
  readonly isLost: boolean;
}

export async function chosenRun(
  player: Player,
  address: Address,
  first: ScenarioData | undefined,
): Promise<ChosenRun> {
  const bug = address.bug && (await protocolBugs()).find(({ slug }) => slug === address.bug);
  if (bug && bug.script === undefined) return { address, bug, play: undefined, isLost: false };
  // The events of a link are untrusted, and may be invalid in any way.
  const play = await (address.bug === undefined || bug
    ? playOf(player, address, bug || undefined)
    : undefined
  )?.catch(() => undefined);
  if (play !== undefined && play.run.steps.length > 0)
    return { address, bug: bug || undefined, play, isLost: false };
  const fallback = first && (await player.play(first));
  return {
    address: { story: first?.slug },
    play: fallback?.run.steps.length ? fallback : undefined,
    isLost: (address.story ?? address.bug ?? address.path) !== undefined,
  };
}

async function playOf(
  player: Player,
  address: Address,
  bug: Bug | undefined,
): Promise<Play | undefined> {
  const { story, path, task, end } = address;
  const change = task === 'fixed' ? undefined : bug?.code;
  if (path !== undefined) {
    const events = await unpackEvents(path);
    return (
      events &&
      player.play(
        { ...(bug?.script ?? variationIn(address)), events, settles: end === 'settled' },
        change,
      )
    );
  }
  const script = bug?.script ?? player.data.stories.find(({ slug }) => slug === story);
  const play = script && (await player.play(script, bug?.code));
  if (play?.counterpart === undefined || (task !== 'fixed' && task !== 'break')) return play;
  const harm = play.findings.find((each) => severityOf(each) >= namedSeverity)?.index ?? 0;
  const events =
    task === 'fixed'
      ? play.counterpart.run.steps.map(({ event }) => event)
      : openingOf(play.script, harm);
  return player.play({ ...play.script, events, settles: false }, change);
}
