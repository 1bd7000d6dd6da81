/**
 * Saves and reads failing event lists. The file is named by a hash of its content. It holds the
 * events rather than a seed, so it still replays after the random generators change.
 */

import { createHash } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import {
  type Failure,
  isRevisionNumber,
  type Provenance,
  type Variation,
  variationOf,
} from '../../harness/conformance/api.ts';
import { withSlashes } from '../../harness/files.ts';
import { JsonError, parseJson } from '../../harness/json.ts';
import { deepFreeze, type Event } from '../../harness/simulation/api.ts';
import { CommandError, commandErrorOf } from '../command/command-error.ts';
import { fileWith } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { writeOwned } from '../command/owned-path.ts';
import { outFolder, readText } from '../repository.ts';
import { eventProblem } from './event-shape.ts';

/**
 * An event list, with its protocol and revision, its setting and the nodes that stay down, if it
 * has them.
 */
export interface StoredRun extends Provenance, Variation {
  readonly events: readonly Event[];
}

/**
 * The JSON of a run: `{ protocol, revision, ...variation, events }`, or the list alone if it has no
 * other field.
 */
export function textOfRun(run: StoredRun, separator = '\n'): string {
  const events = run.events.map((event) => JSON.stringify(event)).join(`,${separator}`);
  const list = `[${separator}${events}${separator}]`;
  const { protocol, revision } = run;
  const head = JSON.stringify({ protocol, revision, ...variationOf(run) });
  return head === '{}' ? list : `${head.slice(0, -1)},"events":${list}}`;
}

/**
 * Writes the events to out/failures/ in the working folder and returns the path of the file;
 * undefined if it cannot.
 */
export function saveFailure(protocol: string, failure: Failure): string | undefined {
  const text = `${textOfRun(failure)}\n`;
  const hash = createHash('sha256').update(text).digest('hex').slice(0, 8);
  const file = join(
    outFolder('failures'),
    `${fileNameOf(failure.protocol ?? protocol)}-${hash}.json`,
  );
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeOwned(file, text, fileWith('this event list', text), { isAtomic: true });
    return file;
  } catch (error) {
    if (commandErrorOf(error) !== undefined) return undefined;
    throw error;
  }
}

/** Turns a protocol's name, or the path of its model, into part of a file name. */
export function fileNameOf(protocol: string): string {
  const path = withSlashes(resolve(protocol)).replace(/\/textbook(\.ts)?$/, '-textbook');
  const name = basename(path.replace(/\/model\.[mc]?[jt]s$/, ''));
  return name.replace(/[^\w.-]+/g, '-').slice(0, 100);
}

/**
 * Parses a stored run. `from` names its source in messages. Throws CommandError if the text is not
 * one.
 */
export function parseRun(text: string, from: string): StoredRun {
  const data = dataOf(text, from);
  if (typeof data !== 'object' || data === null || !('events' in data))
    return { events: eventsIn(data, from) };
  const { events, protocol, revision, setting, restartSetting, down, ...others } = data as Readonly<
    Record<string, unknown>
  >;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    const message = `${from} is not a list of events: beside \`events\` it may have \`protocol\`, \`revision\`, \`setting\`, \`restartSetting\` and \`down\`, but not \`${unknown}\``;
    throw new CommandError(exitCodes.usage, message);
  }
  const isNodes = Array.isArray(down) && down.every((node) => typeof node === 'string');
  if (down !== undefined && !isNodes)
    throw new CommandError(exitCodes.usage, `${from}: \`down\` is not a list of nodes`);
  if (protocol !== undefined && typeof protocol !== 'string')
    throw new CommandError(exitCodes.usage, `${from}: \`protocol\` is not a name`);
  if (revision !== undefined && !isRevisionNumber(revision))
    throw new CommandError(exitCodes.usage, `${from}: \`revision\` is not a positive integer`);
  return {
    ...(protocol === undefined ? {} : { protocol }),
    ...(revision === undefined ? {} : { revision }),
    ...variationOf({ setting, restartSetting, down } as Variation),
    events: eventsIn(events, from),
  };
}

/** The events of a stored run. */
export function parseEvents(text: string, from: string): readonly Event[] {
  return parseRun(text, from).events;
}

function eventsIn(data: unknown, from: string): readonly Event[] {
  if (!Array.isArray(data)) {
    throw new CommandError(exitCodes.usage, `${from} is not a list of events`);
  }
  for (const [index, event] of data.entries()) {
    const problem = eventProblem(event);
    if (problem !== undefined) {
      throw new CommandError(exitCodes.usage, `${from}: event ${index + 1} ${problem}`);
    }
  }
  // The list is tried before its checked run, and a handler must not change it then.
  return deepFreeze(data);
}

/** Parses a JSON file. Throws CommandError if it cannot be read. */
export function readJson(file: string): unknown {
  return dataOf(readText(file), file);
}

function dataOf(text: string, from: string): unknown {
  try {
    return parseJson(text);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const { line, column, message } = error;
    throw new CommandError(exitCodes.usage, `${from}:${line}:${column}: not JSON: ${message}`);
  }
}
