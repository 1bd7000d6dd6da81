/**
 * A journal of a node's steps, from which its run can be replayed. Each accepted input has a line,
 * with the time on the clock that all processes of a machine share. A digit is appended for each
 * executed effect, and `;` after the last. So the last line before a crash shows how far the step
 * got.
 */
import { closeSync, fstatSync, openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { Envelope, NodeId, SyncOutcome, Time } from '../protocol.ts';

/** An input, in the form of the simulator's events. */
export type Input =
  | { readonly type: 'deliver'; readonly message: Envelope }
  | { readonly type: 'timer'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'call'; readonly node: NodeId; readonly operation: unknown }
  | { readonly type: 'input'; readonly node: NodeId; readonly input: unknown }
  | {
      readonly type: 'sync';
      readonly node: NodeId;
      readonly tag: string;
      readonly outcome?: Exclude<SyncOutcome, 'ok'>;
    }
  | { readonly type: 'restart'; readonly node: NodeId };

export interface Entry {
  /** See `now` in greeting.ts. */
  readonly at: number;
  readonly input: Input;
  /** The time that the handler was given, if the protocol reads the clock. */
  readonly now?: Time;
  /** For a restart, the number of records recovered from the disk. */
  readonly records?: number;
  /** For each executed effect, the number of copies sent; 1 for effects other than `send`. */
  readonly copies: readonly number[];
  /** Whether all effects were executed. */
  readonly isWhole: boolean;
}

export class Journal {
  readonly #file: number;

  constructor(folder: string) {
    this.#file = openSync(join(folder, 'journal'), 'a');
  }

  get isEmpty(): boolean {
    return fstatSync(this.#file).size === 0;
  }

  begin(entry: Pick<Entry, 'at' | 'input' | 'now' | 'records'>): void {
    writeSync(this.#file, `\n${JSON.stringify(entry)}\t`);
  }

  done(copies: number): void {
    writeSync(this.#file, String(Math.min(copies, 9)));
  }

  end(): void {
    writeSync(this.#file, ';');
  }

  close(): void {
    closeSync(this.#file);
  }
}

export class JournalError extends Error {}

/**
 * Oldest first. Throws JournalError if a line is damaged, because a replay without it would check
 * another run.
 */
export function readJournal(folder: string): readonly Entry[] {
  const file = join(folder, 'journal');
  const lines = readFileSync(file, 'utf8').split('\n');
  const entries: Entry[] = [];
  // A line that was cut off by a crash has no tab. None of its effects had begun, and only a
  // restart can follow it.
  let cutOff: number | undefined;
  for (const [index, line] of lines.entries()) {
    if (!line.includes('\t')) {
      if (line !== '') cutOff ??= index;
      continue;
    }
    const entry = entryOf(line);
    if (entry === undefined || (cutOff !== undefined && entry.input.type !== 'restart'))
      throw new JournalError(`${file}:${(cutOff ?? index) + 1} is damaged`);
    cutOff = undefined;
    entries.push(entry);
  }
  return entries;
}

function entryOf(line: string): Entry | undefined {
  const [, json = '', digits = '', end] = /^([^\t]*)\t(\d*)(;?)$/.exec(line) ?? [];
  try {
    return { ...JSON.parse(json), copies: [...digits].map(Number), isWhole: end === ';' };
  } catch {
    return undefined;
  }
}
