/**
 * A progress line with the count, rate and remaining time. It overwrites itself on a terminal and
 * prints nothing otherwise, so that log files contain only results.
 */
import type { OnProgress, Progress } from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { count, duration } from './output.ts';

const redrawMilliseconds = 100;

/** The part of a terminal stream that the line needs. */
export interface ProgressStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

export interface ProgressLine {
  readonly update: OnProgress;
  /** Erases the line. The next output starts in its place. */
  readonly clear: () => void;
}

const silent: ProgressLine = { update: () => {}, clear: () => {} };

/** A progress line, or a silent one with `--json`. */
export function progressUnless(json: boolean | undefined, label: string): ProgressLine {
  return json === true ? silent : progressLine(label);
}

/** `now` returns milliseconds. Tests replace it and the stream. */
export function progressLine(
  label: string,
  stream: ProgressStream = process.stderr,
  now: () => number = () => performance.now(),
): ProgressLine {
  if (stream.isTTY !== true) return silent;
  const start = now();
  let drawnAt = Number.NEGATIVE_INFINITY;
  let shown = false;
  return {
    update(progress) {
      const time = now();
      if (time - drawnAt < redrawMilliseconds) return;
      drawnAt = time;
      shown = true;
      const width = (stream.columns ?? 80) - 1;
      stream.write(`\r\u001b[K${describeProgress(label, progress, (time - start) / 1000, width)}`);
    },
    clear() {
      if (shown) stream.write('\r\u001b[K');
      shown = false;
    },
  };
}

/**
 * `replay chain-replication  1,204/2,000 histories  412/s  1.9 s left  2 shrunk`. If that is too
 * long, trailing fields are dropped, and then the label is truncated. A number is never truncated,
 * since it would read as another number.
 */
export function describeProgress(
  label: string,
  progress: Progress,
  elapsed: number,
  width = Number.POSITIVE_INFINITY,
): string {
  const { done, total, unit, detail } = progress;
  const rate = elapsed > 0 ? done / elapsed : 0;
  const parts = [`${count(done)}${total === undefined ? '' : `/${count(total)}`} ${unit}`];
  if (rate >= 1) parts.push(`${count(rate)}/s`);
  if (total !== undefined && rate > 0 && total >= done) {
    parts.push(`${duration((total - done) / rate)} left`);
  }
  if (detail !== undefined) parts.push(...detail.split(', '));
  const written = parts.map(printable);
  while (written.length > 1 && [label, ...written].join('  ').length > width) written.pop();
  const rest = written.join('  ');
  return `${printable(label).slice(0, Math.max(0, width - rest.length - 2))}  ${rest}`.slice(
    -width,
  );
}
