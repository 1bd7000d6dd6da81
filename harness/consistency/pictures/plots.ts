/**
 * Plots the latency and the rate of a history over time, as static SVG, with the faults shaded.
 * Operations that share a pixel are drawn once, so the size does not grow with the history.
 */
import { escaped } from '../../lib/markup.ts';
import type { TimedOperation, Timeline } from '../formats/timeline.ts';
import { shortened } from '../report-text.ts';

const width = 1120;
const left = 70;
const right = 1100;
const top = 8;
const height = 150;
const bottom = 26;
const dotPixels = 3;
const typesMax = 6;
const bucketsMax = 100;
const outcomes = ['ok', 'fail', 'info'] as const;
const labelRows = 3;
const characterPixels = 6.7;

interface Tick {
  readonly at: number;
  readonly label: string;
}

/** The horizontal axis, which all plots share. `unit` is the length of one unit of its labels. */
interface Axis {
  readonly start: number;
  readonly length: number;
  readonly unit: number;
  readonly timeline: Timeline;
  x(time: number): number;
}

/** A section of a page. It is empty for a history without operations. */
export function plotsOf(timeline: Timeline): string {
  const { operations, unit } = timeline;
  if (operations.length === 0) return '';
  const axis = axisOf(timeline);
  const groups = byType(operations);
  const scale = latencyScale(timeline);
  const [per, inUnit] = {
    nanoseconds: ['second', 'over seconds since the first operation'],
    unknown: ['unit of time', "in the history's unit of time"],
    events: ['event', 'counted in events, since the history has no times'],
  }[unit];
  const legend = outcomes.map((outcome) => `<span class="${outcome}">&#9632; ${outcome}</span>`);
  return [
    '<section class="plots">',
    `<p>${legend.join(' ')} &nbsp; Plotted ${inUnit}. Faults are shaded.</p>`,
    faultLabels(axis),
    ...[...groups].map(([type, own]) => latencyPlot(type, own, axis, scale)),
    ratePlot(`Operations per ${per}`, axis),
    '</section>',
  ].join('\n');
}

function axisOf(timeline: Timeline): Axis {
  let start = Infinity;
  let end = -Infinity;
  for (const { from, to = from } of timeline.operations) {
    start = Math.min(start, from);
    end = Math.max(end, from, to);
  }
  const length = end - start || 1;
  const unit = timeline.unit === 'nanoseconds' ? 1e9 : 1;
  const x = (time: number): number =>
    left + Math.min(Math.max((time - start) / length, 0), 1) * (right - left);
  return { start, length, unit, timeline, x };
}

function byType(operations: readonly TimedOperation[]): Map<string, TimedOperation[]> {
  const groups = new Map<string, TimedOperation[]>();
  for (const one of operations) {
    const type = groups.size < typesMax || groups.has(one.type) ? one.type : 'other operations';
    groups.get(type)?.push(one) ?? groups.set(type, [one]);
  }
  return groups;
}

interface LatencyScale {
  readonly ticks: readonly Tick[];
  y(latency: number): number;
}

/** Logarithmic, over whole decades. An operation without a completion is drawn at the top. */
function latencyScale({ operations, unit }: Timeline): LatencyScale {
  let least = Infinity;
  let most = 0;
  for (const { from, to = from } of operations)
    if (to > from) [least, most] = [Math.min(least, to - from), Math.max(most, to - from)];
  const low = most === 0 ? 0 : Math.floor(Math.log10(least));
  const high = most === 0 ? 1 : Math.floor(Math.log10(most)) + 1;
  const y = (latency: number): number => {
    const part = (Math.log10(Math.max(latency, 10 ** low)) - low) / (high - low);
    return top + height * (1 - Math.min(part, 1));
  };
  const step = Math.ceil((high - low) / 7);
  const ticks = Array.from({ length: Math.floor((high - low) / step) + 1 }, (_, index) => {
    const latency = 10 ** (low + index * step);
    return {
      at: y(latency),
      label: unit === 'nanoseconds' ? durationText(latency) : numberText(latency),
    };
  });
  return { ticks, y };
}

function latencyPlot(
  type: string,
  operations: readonly TimedOperation[],
  axis: Axis,
  { ticks, y }: LatencyScale,
): string {
  const dots = { ok: new Set<string>(), fail: new Set<string>(), info: new Set<string>() };
  const snapped = (pixel: number): number => dotPixels * Math.round(pixel / dotPixels);
  for (const { outcome, from, to = Infinity } of operations)
    dots[outcome].add(`M${snapped(axis.x(from))} ${snapped(y(to - from))}h0`);
  const marks = outcomes.map(
    (outcome) => `<path class="dots ${outcome}" d="${[...dots[outcome]].join('')}"/>`,
  );
  const open = operations.some(({ to }) => to === undefined)
    ? ' (at the top: never completed)'
    : '';
  return plot(`Latency of ${shortened(type)}${open}`, axis, ticks, marks);
}

/** By the time of completion. */
function ratePlot(title: string, axis: Axis): string {
  const { start, length, unit, timeline } = axis;
  const buckets = Math.min(Math.ceil(timeline.operations.length / 10), bucketsMax);
  const rates = outcomes.map(() => Array<number>(buckets).fill(0));
  for (const { outcome, from, to = from } of timeline.operations) {
    const bucket = Math.min(
      Math.max(Math.floor(((to - start) / length) * buckets), 0),
      buckets - 1,
    );
    rates[outcomes.indexOf(outcome)]![bucket]! += (unit * buckets) / length;
  }
  const step = roundStep(Math.max(...rates.flat()) / 4);
  const most = step * Math.ceil(Math.max(...rates.flat()) / step);
  const y = (rate: number): number => top + height * (1 - rate / most);
  const ticks = multiples(step, most).map((rate) => ({ at: y(rate), label: numberText(rate) }));
  const marks = rates.flatMap((own, index) => {
    const steps = own.map(
      (rate, bucket) =>
        `V${y(rate).toFixed(1)}H${axis.x(start + (length * (bucket + 1)) / buckets).toFixed(1)}`,
    );
    const path = `<path class="rate ${outcomes[index]}" d="M${left} ${y(own[0]!).toFixed(1)}${steps.join('')}"/>`;
    return own.some((rate) => rate > 0) ? [path] : [];
  });
  return plot(title, axis, ticks, marks);
}

function plot(title: string, axis: Axis, ticks: readonly Tick[], marks: readonly string[]): string {
  const { start, length, unit } = axis;
  const bands = bandsOf(axis).map(
    ({ from, to, label }) =>
      `<g class="fault"><rect x="${from}" y="${top}" width="${Math.max(to - from, 1)}" height="${height}"><title>${escaped(label)}</title></rect></g>`,
  );
  const rows = ticks.map(
    ({ at, label }) =>
      `<path class="lane" d="M${left} ${at.toFixed(1)}H${right}"/><text class="name" x="${left - 8}" y="${(at + 4).toFixed(1)}" text-anchor="end">${label}</text>`,
  );
  const columns = multiples(roundStep(length / unit / 10), length / unit).map(
    (time) =>
      `<text class="name" x="${axis.x(start + time * unit).toFixed(1)}" y="${top + height + 18}" text-anchor="middle">${numberText(time)}</text>`,
  );
  const parts = [...bands, ...rows, ...columns, ...marks].join('');
  return `<h2>${escaped(title)}</h2><svg viewBox="0 0 ${width} ${top + height + bottom}" role="img" aria-label="${escaped(title)}">${parts}</svg>`;
}

function bandsOf({ timeline, x }: Axis): { from: number; to: number; label: string }[] {
  const bands = timeline.faults.map(({ label, from, to }) => ({
    from: Math.round(x(from)),
    to: Math.round(x(to ?? Infinity)),
    label,
  }));
  const distinct = new Map(bands.map((band) => [`${band.from} ${band.to}`, band]));
  return [...distinct.values()].sort((a, b) => a.from - b.from);
}

/** A label that has no room is left out. It still shows when the pointer is over its band. */
function faultLabels(axis: Axis): string {
  const ends = Array<number>(labelRows).fill(0);
  const labels = bandsOf(axis).flatMap(({ from, to, label }) => {
    const text = shortened(label, 24);
    const x = Math.min(from, width - text.length * characterPixels);
    const row = ends.findIndex((end) => end <= x);
    if (row < 0) return [];
    ends[row] = Math.max(to, x + (text.length + 1) * characterPixels);
    const y = 12 + 20 * row;
    return `<text x="${x.toFixed(1)}" y="${y}">${escaped(text)}</text><path d="M${from} ${y + 4}H${Math.max(to, from + 1)}"/>`;
  });
  const rows = ends.filter((end) => end > 0).length;
  return rows === 0
    ? ''
    : `<svg class="fault" viewBox="0 0 ${width} ${20 * rows}">${labels.join('')}</svg>`;
}

/** The next of 1, 2, 5, 10 and so on. */
function roundStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}

function multiples(step: number, most: number): number[] {
  return Array.from({ length: Math.floor(most / step + 1e-9) + 1 }, (_, index) => index * step);
}

function numberText(value: number): string {
  return value.toLocaleString('en', { notation: 'compact', maximumSignificantDigits: 3 });
}

function durationText(nanoseconds: number): string {
  const power = Math.min(Math.max(Math.floor(Math.round(Math.log10(nanoseconds)) / 3), 0), 3);
  return `${numberText(nanoseconds / 1000 ** power)} ${['ns', 'µs', 'ms', 's'][power]}`;
}
