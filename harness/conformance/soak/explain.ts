/**
 * The text of a soak failure: the timeline of the run, and the details that fit the kind of bound.
 */

import type { NodeId } from '../../../impl/protocol.ts';
import { truncated } from '../../lib/text.ts';
import {
  alignColumns,
  describeEffect,
  describeEvent,
  showValue,
} from '../../simulation/describe.ts';
import type { TimedStep } from '../model/timed/timed-property.ts';
import type { Driver } from './driver.ts';
import type { Phase, Traffic } from './meter.ts';
import type { Sizes } from './sizes.ts';

/** A figure with at most three significant digits in its fraction. */
export function rounded(value: number): number {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}

const lineLengthMax = 160;
const rowsMax = 8;

function section(title: string, rows: readonly (readonly string[])[]): readonly string[] {
  if (rows.length === 0) return [];
  // The empty first column indents the rows.
  const lines = alignColumns(
    rows.map((row) => ['', ...row.map((cell) => truncated(cell, lineLengthMax))]),
  ).split('\n');
  return ['', `${title}:`, ...lines.map((line) => line.trimEnd())];
}

export function timeline(phases: readonly Phase[], clients: readonly NodeId[]): readonly string[] {
  const shown = clients.length > rowsMax ? [] : clients;
  const rows = phases.map(({ from, kind, messages, successes, successesOf, errors }) =>
    [
      Math.floor(from),
      kind,
      messages,
      errors,
      successes,
      ...shown.map((client) => successesOf.get(client) ?? 0),
    ].map(String),
  );
  const faults = phases.flatMap(({ notes }) => notes.map((note) => [note]));
  return [
    ...section('Timeline', [
      ['tick', 'phase', 'messages', 'errors', 'successes', ...shown],
      ...rows,
    ]),
    ...section('Faults', faults),
  ];
}

export function frequentMessages(phases: readonly Phase[], by: keyof Traffic): readonly string[] {
  const totals = new Map<string, Traffic>();
  for (const [type, { messages, bytes }] of phases.flatMap(({ traffic }) => [...traffic])) {
    const total = totals.get(type) ?? { messages: 0, bytes: 0 };
    totals.set(type, { messages: total.messages + messages, bytes: total.bytes + bytes });
  }
  const rows = [...totals]
    .sort(([, a], [, b]) => b[by] - a[by])
    .map(([type, { messages, bytes }]) => [type, `${messages} messages`, `${bytes} bytes`]);
  return section('Messages by type', rows.slice(0, rowsMax));
}

/** What keeps a run busy: the message or timer that caused most of these steps. */
export function commonestStep(steps: readonly TimedStep[]): string {
  const counts = new Map<string, number>();
  for (const step of steps) counts.set(causeOf(step), (counts.get(causeOf(step)) ?? 0) + 1);
  const [cause, count] = [...counts].sort(([, a], [, b]) => b - a)[0] ?? ['anything', 0];
  const ticks = (steps.at(-1)?.at ?? 0) - (steps[0]?.at ?? 0);
  return `its last ${steps.length} steps took ${rounded(ticks)} ticks, and ${count} of them handled ${cause}`;
}

function causeOf({ event, node }: TimedStep): string {
  if (event.type === 'deliver') return `the message ${event.message.type} at ${node}`;
  return event.type === 'timer'
    ? `the timer "${event.timer}" at ${node}`
    : `the event '${event.type}' at ${node}`;
}

export function grownParts(early: Sizes, late: Sizes): readonly string[] {
  const rows = [...late.parts]
    .map(([part, bytes]) => ({ part, before: early.parts.get(part) ?? 0, bytes }))
    .filter(({ before, bytes }) => bytes > before)
    .sort((a, b) => b.bytes - b.before - (a.bytes - a.before))
    .map(({ part, before, bytes }) => [part, `${before} -> ${bytes} bytes`]);
  return section('What grew', rows.slice(0, rowsMax));
}

/** The last calls of the waiting clients, and every node's timers. */
export function stuckNodes(driver: Driver, clients: readonly NodeId[]): readonly string[] {
  const calls = clients.slice(0, rowsMax).flatMap((client) =>
    driver.history
      .filter(({ process }) => process === client)
      .slice(-2)
      .map(({ operation, outcome }) => [
        client,
        showValue(operation),
        outcome === undefined ? 'open' : showValue(outcome),
      ]),
  );
  const timers = [...driver.machines.values()].map(({ name, up, postponed, timers: set }) => {
    const due = [...set].map(
      ([timer, { ticks, due: at }]) => `${timer} in ${rounded(at - driver.agenda.now)} of ${ticks}`,
    );
    const status = postponed === undefined ? due.join(', ') || 'none' : 'hangs';
    return [name, up ? status : 'is down'];
  });
  return [...section('Last calls of the waiting clients', calls), ...section('Timers', timers)];
}

/** The last of these steps. With `node`, its own steps, if it has any among them. */
export function lastSteps(steps: readonly TimedStep[], node?: NodeId): readonly string[] {
  const own = steps.filter((step) => step.node === node);
  const rows = (own.length > 0 ? own : steps)
    .slice(-rowsMax)
    .map(({ at, node: actor, event, effects }) => [
      at.toFixed(2),
      actor,
      [describeEvent(event), effects.map(describeEffect).join('; ')].filter(Boolean).join(' => '),
    ]);
  return section(own.length > 0 ? `Last steps of ${node}` : 'Last steps', rows);
}
