/**
 * Resolves a URL fragment to a run. A truncated, outdated or mistyped link falls back to the first
 * scenario.
 */

import { variationOf } from '../../harness/conformance/run/variation.ts';
import type { Bug, ScenarioData, Script } from '../player/data.ts';
import { eventsOf } from '../player/observe.ts';
import type { Play, Player } from '../player/player.ts';
import { type Address, unpackEvents, variationIn } from './address.ts';
import { protocolBugs } from './protocol.ts';

export interface ChosenRun {
  readonly address: Address;
  readonly bug?: Bug | undefined;
  /** Absent for a bug that no short run shows, and if the code takes no step. */
  readonly play: Play | undefined;
  /** The URL named a run that does not exist. */
  readonly isLost: boolean;
}

export async function chosenRun(
  player: Player,
  address: Address,
  first: ScenarioData | undefined,
): Promise<ChosenRun> {
  const bugs = address.bug === undefined ? [] : await protocolBugs();
  const bug = bugs.find(({ slug }) => slug === address.bug);
  if (bug && !bug.shortRun && address.path === undefined)
    return { address, bug, play: undefined, isLost: false };
  if (bug !== undefined || address.bug === undefined) {
    // The events of a link are untrusted, and may be invalid in any way.
    const play = await runAt(player, address, bug).catch(() => undefined);
    if (play?.run.steps.length) return { play, address, bug, isLost: false };
  }
  const fallback = first && (await player.play(first));
  return {
    address: { story: first?.slug },
    play: fallback?.run.steps.length ? fallback : undefined,
    isLost: (address.story ?? address.bug ?? address.path) !== undefined,
  };
}

async function runAt(
  player: Player,
  address: Address,
  bug: Bug | undefined,
): Promise<Play | undefined> {
  const { story: scenario, path, task, end } = address;
  const script: Script | undefined =
    bug?.shortRun ?? player.data.scenarios.find(({ slug }) => slug === scenario);
  const known = script && (await player.play(script, bug?.code));
  const fixed = task === 'fixed' ? known?.counterpart : undefined;
  const given = fixed && eventsOf(fixed.run);
  if (path === undefined && given === undefined) return known;
  const events = path === undefined ? given : await unpackEvents(path);
  const rest = {
    ...variationOf(path === undefined ? script : variationIn(address)),
    settles: end === 'settled',
  };
  return events && player.play({ ...rest, events }, fixed ? undefined : bug?.code);
}
