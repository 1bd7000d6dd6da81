/**
 * Resolves a URL fragment to a run. A truncated, outdated or mistyped link falls back to the first
 * scenario.
 */
import type { Event } from '../../harness/simulation/event.ts';
import type { Bug, ProtocolData } from '../player/data.ts';
import type { Play, Player, PlayOptions } from '../player/player.ts';
import { type Address, unpackEvents, variationIn } from './address.ts';

export interface ChosenRun {
  readonly address: Address;
  readonly bug?: Bug | undefined;
  readonly play: Play;
  /** The URL named a run that does not exist. */
  readonly isLost: boolean;
}

export async function chosenRun(player: Player, wanted: Address): Promise<ChosenRun> {
  const { step: _, ...address } = wanted;
  const { path, end } = address;
  const bug = player.data.bugs.find(({ slug }) => slug === wanted.bug);
  const events = await eventsOf(player.data, wanted, bug);
  const settles = path === undefined ? bug?.code?.settles : end === 'settled';
  const play =
    events &&
    (await playOrNothing(player, events, { bug, settles, variation: variationIn(address) }));
  if (play !== undefined) return { address, bug, play, isLost: false };
  const [first] = player.data.stories;
  return {
    address: first === undefined ? {} : { story: first.slug },
    play: await player.play(first?.events ?? []),
    isLost: Object.keys(address).length > 0,
  };
}

/** Undefined if the URL names no run, or one that does not exist. */
async function eventsOf(
  { stories }: ProtocolData,
  { story, bug: wantedBug, path }: Address,
  bug: Bug | undefined,
): Promise<readonly Event[] | undefined> {
  if (wantedBug !== undefined && bug === undefined) return undefined;
  if (path !== undefined) return unpackEvents(path);
  // A bug without a failing run of the code is planted in the first scenario.
  if (bug !== undefined) return (bug.code ?? stories[0])?.events;
  return stories.find(({ slug }) => slug === story)?.events;
}

async function playOrNothing(
  player: Player,
  events: readonly Event[],
  { bug, settles, variation }: Omit<PlayOptions, 'scope'>,
): Promise<Play | undefined> {
  const { scope = 'replay' } = bug?.code ?? {};
  try {
    const play = await player.play(events, { bug, scope, settles, variation });
    return play.run.steps.length === 0 ? undefined : play;
  } catch {
    return undefined; // The link's events are invalid.
  }
}
