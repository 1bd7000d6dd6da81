/**
 * The URL fragment of a page. It selects a scenario (`story`), a planted bug or the reader's own
 * event list, and a step.
 */
import type { Variation } from '../../harness/conformance/settings.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { forAddress, fromAddress } from './packed.ts';

export interface Address {
  readonly story?: string;
  readonly bug?: string;
  /** The events, packed. */
  readonly path?: string;
  /** The run's setting and the nodes that stay down, as percent-encoded JSON. */
  readonly variation?: string;
  /** After the events, faults stop and the system settles. Some failures appear only then. */
  readonly end?: 'settled';
  /** Counted from 1. Default: the first step, or the step at which a failure is detected. */
  readonly step?: number;
}

export function readAddress(hash: string): Address {
  const words = new URLSearchParams(hash.replace(/^#/, ''));
  const [story, bug, path] = ['story', 'bug', 'path'].map((name) => words.get(name) ?? undefined);
  const variation = words.get('variation');
  const step = Number(words.get('step'));
  return {
    ...(story === undefined ? {} : { story }),
    ...(bug === undefined ? {} : { bug }),
    ...(path === undefined ? {} : { path }),
    ...(variation === null ? {} : { variation: encodeURIComponent(variation) }),
    ...(words.get('end') === 'settled' ? { end: 'settled' } : {}),
    ...(Number.isInteger(step) && step > 0 ? { step } : {}),
  };
}

export function writeAddress({ story, bug, path, variation, end, step }: Address): string {
  const words = Object.entries({ story, bug, path, variation, end, step }).filter(
    ([, word]) => word !== undefined,
  );
  return `#${words.map(([name, word]) => `${name}=${word}`).join('&')}`;
}

/** The fragment without the step. Equal results identify the same run. */
export function runOf({ step: _, ...rest }: Address): string {
  return writeAddress(rest);
}

export function packEvents(events: readonly Event[]): Promise<string> {
  return forAddress(JSON.stringify(events));
}

/** The setting and the nodes that stay down, which a link has as `variation`. Undefined if it is invalid. */
export function variationIn({ variation }: Address): Variation | undefined {
  try {
    return variation === undefined ? undefined : JSON.parse(decodeURIComponent(variation));
  } catch {
    return undefined;
  }
}

/** Undefined for an invalid path: URLs are untrusted and may be truncated. */
export async function unpackEvents(path: string): Promise<readonly Event[] | undefined> {
  try {
    const events: unknown = JSON.parse(await fromAddress(path));
    return Array.isArray(events) && events.every(isEvent) ? events : undefined;
  } catch {
    return undefined;
  }
}

function isEvent(value: unknown): value is Event {
  return typeof value === 'object' && value !== null && 'type' in value;
}
