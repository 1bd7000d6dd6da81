/** Collects the signs, over all records of a file, that the file is not a log that can be read. */
import { isLogged } from './gaps.ts';
import type { LogRecord } from './log-records.ts';
import type { Meaning } from './messages.ts';

export class FileSurvey {
  #firstLine: number | undefined;
  #hasLogLine = false;
  #hasJsonLine = false;
  #hasLoneBrace = false;

  add(record: LogRecord, meaning: Meaning): void {
    this.#firstLine ??= record.line;
    this.#hasLogLine ||= meaning.kind !== 'other' || meaning.hasRule === true || isLogged(record);
    this.#hasJsonLine ||= record.json !== undefined;
    this.#hasLoneBrace ||= record.text === '{';
  }

  /** The first line of a file that has text, none of which a logger wrote. */
  get firstLineIfNoLog(): number | undefined {
    return this.#hasLogLine ? undefined : this.#firstLine;
  }

  /** Whether the file seems to have JSON objects that are spread over several lines. */
  get isIndentedJson(): boolean {
    return this.#hasLoneBrace && !this.#hasJsonLine;
  }
}
