/**
 * Formats events, effects and runs as text. A run is a table with one event on each line and
 * aligned columns, so that two runs can be compared with `diff`.
 */
import type { Effect, Envelope } from '../../impl/protocol.ts';
import { printable } from '../printable.ts';
import type { Applied } from './apply.ts';
import type { Kept } from './disk.ts';
import type { Event } from './event.ts';

export interface FormatOptions {
  /** An extra column between the event and the note, such as the spec action. */
  readonly label?: (step: Applied) => string;
  /** Replaces the note, which by default shows the event's content and effects. */
  readonly note?: (step: Applied) => string;
}

/**
 * Columns: position of the event in the run, time (on a clock), node, what happened, label (if
 * there is one), note. No final newline.
 */
export function formatRun(steps: readonly Applied[], options: FormatOptions = {}): string {
  const { label, note = describeStep } = options;
  const rows = steps.map((step) => {
    const cells = [
      String(step.before.time),
      ...timeCell(step),
      step.node || '*',
      describeEvent(step.event),
    ];
    if (label !== undefined) cells.push(label(step));
    return [...cells, note(step)];
  });
  return alignColumns(rows);
}

/** The true time after the step, as a cell of a table. A run without a clock has no such column. */
export function timeCell({ after }: Applied): readonly string[] {
  return after.clock === undefined ? [] : [`t=${after.clock.now}`];
}

/**
 * Aligns rows in columns, two spaces apart and without trailing spaces. The first column is
 * right-aligned, for numbers.
 */
export function alignColumns(cells: readonly (readonly string[])[]): string {
  const rows = cells.map((row) => row.map(printable));
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  const pad = (cell: string, i: number) =>
    i === 0 ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0);
  return rows.map((row) => row.map(pad).join('  ').trimEnd()).join('\n');
}

/** A short description without the message's content: `deliver Prepared rm1 -> tm`. */
export function describeEvent(event: Event): string {
  const words = describeWhat(event);
  const cut = 'crashAfter' in event ? event.crashAfter : undefined;
  const kept = 'kept' in event ? event.kept : undefined;
  const crash = cut === undefined ? '' : `, crash after ${cut}`;
  return `${words}${crash}${kept === undefined ? '' : ` ${describeKept(kept)}`}`;
}

function describeKept({ writes, torn }: Kept): string {
  if (writes === 'cache') return 'of the process only';
  const half = torn === undefined ? '' : `, ${torn} bytes of the last`;
  return `keeping unsynced [${writes.join()}]${half}`;
}

function describeWhat(event: Event): string {
  switch (event.type) {
    case 'deliver':
    case 'drop':
    case 'duplicate':
      return `${event.type} ${describeRoute(event.message)}`;
    case 'timer':
      return `timer ${event.timer}`;
    case 'sync':
      return `sync ${event.tag} ${event.outcome ?? 'ok'}`;
    case 'rot':
      return `rot ${event.file} byte ${event.offset} bit ${event.bit}`;
    case 'rollBack':
      return `roll back to ${event.records} records`;
    case 'call':
      return `call ${showValue(event.operation)}`;
    case 'input':
      return `input ${showValue(event.input)}`;
    case 'partition':
      return `partition ${event.from.join(',')} -/-> ${event.to.join(',')}`;
    case 'startClock':
      return 'start the clock';
    case 'elapse':
      return event.ticks === 1 ? '1 tick passes' : `${event.ticks} ticks pass`;
    case 'drift':
      return `clock drifts at rate ${event.rate}`;
    case 'jump':
      return `wall clock jumps to offset ${event.offset}`;
    case 'pause':
      return `pause for ${event.ticks}`;
    case 'loseDisk':
      return 'lose disk';
    case 'crash':
    case 'restart':
    case 'heal':
      return event.type;
  }
}

function describeRoute({ type, source, dest }: Envelope): string {
  return `${type} ${source} -> ${dest}`;
}

/** The content of the event, and its effects: `round=1 => send Pong s -> c round=1`. */
export function describeStep({ event, effects, skipped, ignored, lost }: Applied): string {
  const parts: string[] = [];
  if ('message' in event) parts.push(showFields(event.message));
  const done = effects.map(describeEffect);
  if (skipped.length > 0) done.push(`not done: ${skipped.map(describeEffect).join(', ')}`);
  if (lost.length > 0) done.push(`lost: ${lost.map(describeRoute).join(', ')}`);
  if (ignored) done.push('ignored');
  if (done.length > 0) parts.push(`=> ${done.join(', ')}`);
  return parts.filter((part) => part !== '').join(' ');
}

export function describeEffect(effect: Effect): string {
  switch (effect.kind) {
    case 'persist':
      return `persist ${showValue(effect.record)}`;
    case 'send':
      return `send ${describeRoute(effect.message)} ${showFields(effect.message)}`.trimEnd();
    case 'setTimer':
      return `set ${effect.timer} ${effect.ticks}`;
    case 'cancelTimer':
      return `cancel ${effect.timer}`;
    case 'complete': {
      const { outcome } = effect;
      return outcome.type === 'ok'
        ? `complete ok ${showValue(outcome.output)}`
        : `complete ${outcome.type} (${outcome.reason})`;
    }
    case 'write':
      return `write ${effect.file} ${effect.offset}+${effect.bytes.length}`;
    case 'truncate':
      return `truncate ${effect.file} ${effect.size}`;
    case 'rename':
      return `rename ${effect.from} ${effect.to}`;
    case 'remove':
      return `remove ${effect.file}`;
    case 'sync':
      return `sync ${effect.file} as ${effect.tag}`;
    case 'halt':
      return `halt (${effect.reason})`;
  }
}

/** A message without its envelope: `term=2 granted=true`. */
function showFields({ type: _type, source: _source, dest: _dest, ...content }: Envelope): string {
  const fields = Object.entries(content).filter(([, value]) => value !== undefined);
  return fields.map(([name, value]) => `${name}=${showValue(value)}`).join(' ');
}

/** Prints plain data on one line, with simple strings unquoted. For comparisons, use key.ts. */
export function showValue(value: unknown): string {
  if (typeof value === 'string') return /^[\w.-]+$/.test(value) ? value : JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(showValue).join(', ')}]`;
  if (value instanceof Set) return `{${[...value].map(showValue).join(', ')}}`;
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return `{${entries.map(([name, item]) => `${showValue(name)}: ${showValue(item)}`).join(', ')}}`;
}
