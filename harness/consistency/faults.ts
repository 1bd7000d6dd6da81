/**
 * Faults injected while a history was recorded, as intervals of its positions. They appear in
 * reports and never affect a verdict. Jepsen's nemesis starts and stops faults under names of its
 * own choosing. The usual pairs of names are recognised here; any other name starts a fault that
 * never ends.
 */
import { truncated } from '../lib/text.ts';

export interface Fault {
  readonly label: string;
  /** Positions on the same scale as those of operations. `to` is `null` if no end was recorded. */
  readonly from: number;
  readonly to: number | null;
}

export interface NemesisEvent {
  /** The position of the preceding client event, or -1. */
  readonly after: number;
  readonly f: string;
  readonly value: unknown;
  readonly time?: number | string | undefined;
}

/** Names that end a fault, each with a pattern for the names of the faults that it ends. */
const enders: readonly (readonly [RegExp, (name: string) => RegExp])[] = [
  [/^stop-(.+)$/, (name) => new RegExp(`^(start-)?${escaped(name)}`)],
  [/^stop$/, () => /^start/],
  [/^heal/, () => /partition|drop|slow|isolate/],
  [/^(resume|cont)/, () => /^(pause|hammer|stop)/],
  [/^(start|restart|recover)$/, () => /^(kill|crash|stop)/],
  [/^(fast|reset)/, () => /^(slow|bump|strobe|clock|flaky)/],
];

/**
 * Faults in event order. Jepsen logs an event and its completion under one name, so two in a row
 * count as one.
 */
export function faultsOf(events: readonly NemesisEvent[]): Fault[] {
  const faults: { label: string; f: string; from: number; to: number | null }[] = [];
  let before: string | undefined;
  for (const { after, f, value } of events) {
    const isCompletion = before === f;
    before = isCompletion ? undefined : f;
    if (isCompletion) continue;
    const position = after + 0.5;
    const ended = faults.filter((fault) => fault.to === null && isEndedBy(fault.f, f));
    for (const fault of ended) fault.to = position;
    if (ended.length === 0 && !isOnlyAnEnd(f))
      faults.push({ label: labelOf(f, value), f, from: position, to: null });
  }
  return faults.map(({ label, from, to }) => ({ label, from, to }));
}

function isEndedBy(begun: string, name: string): boolean {
  return enders.some(([ender, what]) => {
    const found = ender.exec(name);
    return found !== null && what(found[1] ?? '').test(begun);
  });
}

/** `start` is ambiguous: it starts the simplest nemesis, and it ends a kill. */
const isOnlyAnEnd = (name: string) =>
  name !== 'start' && enders.some(([ender]) => ender.test(name));

function labelOf(f: string, value: unknown): string {
  const detail = value === null || value === undefined ? '' : ` ${shortText(value)}`;
  return `${f.replace(/^start-/, '')}${detail}`;
}

const textMax = 40;

function shortText(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return truncated(text, textMax);
}

const escaped = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
