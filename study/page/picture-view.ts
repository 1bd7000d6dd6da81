/**
 * Draws a model's picture with the shared widgets. What differs from the previous picture is lit.
 */
import type { Cell, Row, TreeNode } from '../../harness/conformance/model/lesson.ts';
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { Drawing } from '../player/playback.ts';

type Of<Kind extends Drawing['kind']> = Extract<Drawing, { kind: Kind }>;

/** Whether a cell, at this place of its widget, was not in the previous picture. */
type IsNew = (place: string, cell: Cell) => boolean;

export function pictureView(picture: readonly Drawing[], previous: readonly Drawing[]): Markup {
  return markup`${picture.map((drawing, index) => {
    if (drawing.kind === 'nodes') return undefined;
    const before = previous[index]?.kind === drawing.kind ? cellsOf(previous[index]) : undefined;
    const isNew: IsNew = (place, cell) => before !== undefined && !before.has(keyOf(place, cell));
    return markup`<section class="widget ${drawing.kind}"><header>${drawing.title}</header>${widgetView(drawing, isNew)}</section>`;
  })}`;
}

const keyOf = (place: string, { text, group, tone }: Cell): string =>
  [place, text, group, tone].join('\n');

/** A queue's cells move, so only their row counts as their place. */
function placeIn(drawing: Drawing, row: Row & { readonly first?: number }, index: number): string {
  return drawing.kind === 'queue' ? row.label : `${row.label} ${index + (row.first ?? 1)}`;
}

function cellsOf(drawing: Drawing): ReadonlySet<string> {
  if (!('rows' in drawing) || drawing.kind === 'window') return new Set();
  return new Set(
    drawing.rows.flatMap((row) =>
      row.cells.map((cell, i) => keyOf(placeIn(drawing, row, i), cell)),
    ),
  );
}

function widgetView(drawing: Exclude<Drawing, Of<'nodes'>>, isNew: IsNew): Markup {
  switch (drawing.kind) {
    case 'log':
      return logView(drawing, isNew);
    case 'table':
      return gridView(drawing, drawing.columns, isNew);
    case 'queue':
      return queueView(drawing, isNew);
    case 'window':
      return windowView(drawing);
    case 'ring':
      return ringView(drawing);
    case 'tree':
      return drawing.roots.length === 0 ? nothing : treeView(drawing.roots);
    case 'series':
      return seriesView(drawing);
    case 'error':
      return markup`<p class="verdict">${drawing.message}</p>`;
  }
}

const nothing = markup`<p class="none">none</p>`;

/** Consecutive numbers and letters get different colours. */
export function colourOf(group: Cell['group']): string {
  if (group === undefined) return 'var(--soft)';
  const codes =
    typeof group === 'number' ? [group] : [...group].map((letter) => letter.charCodeAt(0));
  return `var(--tone-${Math.abs(Math.round(codes.reduce((sum, code) => sum + code, 0))) % 8})`;
}

export function cellView({ text, group, tone }: Cell, isNew = false, style = ''): Markup {
  if (text === '' && group === undefined && style === '') return markup``;
  return markup`<span class="cell ${tone}${isNew && ' lit'}" style="--c:${colourOf(group)};${style}" title="${text}">${text}</span>`;
}

function labelView({ label, note }: Pick<Row, 'label' | 'note'>): Markup {
  return markup`<th scope="row">${label}${note && markup`<small${/\bdown\b/.test(note) && markup` class="down"`}>${note}</small>`}</th>`;
}

/** Of a longer log, only this many of the last entries are shown. */
const entriesMax = 40;

/** The logs of all nodes share one range of indices, so that equal indices stand in one column. */
function logView(log: Of<'log'>, isNew: IsNew): Markup {
  const filled = log.rows.filter(({ cells }) => cells.length > 0);
  if (filled.length === 0) return queueView({ ...log, kind: 'queue' }, isNew);
  const end = Math.max(2, ...filled.map(({ cells, first = 1 }) => first + cells.length));
  const earliest = Math.min(end - 1, ...filled.map(({ first = 1 }) => first));
  const from = Math.max(end - entriesMax, earliest);
  const indices = Array.from({ length: end - from }, (_, i) => from + i);
  const rows = log.rows.map(({ first = 1, cells, ...row }) => ({
    ...row,
    first: from,
    cells: indices.map((index) => cells[index - first] ?? { text: '' }),
  }));
  return gridView({ ...log, rows }, indices.map(String), isNew);
}

function gridView(drawing: Of<'log' | 'table'>, columns: readonly string[], isNew: IsNew): Markup {
  if (drawing.rows.length === 0) return nothing;
  return markup`<div class="grid"><table><thead><tr><td></td>${columns.map((name) => markup`<th scope="col">${name}</th>`)}</tr></thead><tbody>${drawing.rows.map(
    (row) =>
      markup`<tr>${labelView(row)}${row.cells.map(
        (cell, i) => markup`<td>${cellView(cell, isNew(placeIn(drawing, row, i), cell))}</td>`,
      )}</tr>`,
  )}</tbody></table></div>`;
}

/** A queue shows its free places only up to this length. */
const placesMax = 12;

function queueView({ rows }: Of<'queue'>, isNew: IsNew): Markup {
  if (rows.length === 0) return nothing;
  const views = rows.map((row) => {
    const { cells, capacity = 0 } = row;
    const freeCount = Math.max(0, Math.min(capacity, placesMax) - cells.length);
    const places = [
      ...cells.map((cell) => cellView(cell, isNew(row.label, cell))),
      ...Array.from({ length: freeCount }, () => markup`<span class="cell free"></span>`),
    ];
    const content = places.length === 0 ? markup`<small>empty</small>` : places;
    return markup`<tr>${labelView(row)}<td><div class="cells">${content}</div></td></tr>`;
  });
  return markup`<table><tbody>${views}</tbody></table>`;
}

type Span = Of<'window'>['rows'][number]['spans'][number];

/** Spans on a common axis, such as sequence numbers or times, with a line at `mark`. */
function windowView(drawing: Of<'window'>): Markup {
  const { rows, mark } = drawing;
  if (rows.length === 0) return nothing;
  const axis = axisOf(drawing);
  const { low, high } = axis ?? { low: 0, high: 0 };
  const percent = (length: number): string => `${((100 * length) / (high - low || 1)).toFixed(2)}%`;
  const markView = mark !== undefined && markup`<i style="left:${percent(mark - low)}"></i>`;
  const rowViews = rows.map((row) => {
    const placed = onTracks(row.spans);
    const trackCount = Math.max(1, ...placed.map(({ track }) => track + 1));
    const cells = placed.map(({ span, track }) => {
      const style = `left:${percent(span.from - low)};width:${percent(span.to - span.from)};--track:${track}`;
      return cellView(span, false, style);
    });
    return markup`<tr>${labelView(row)}<td><div class="spans" style="--tracks:${trackCount}">${markView}${cells}</div></td></tr>`;
  });
  const axisView =
    axis &&
    markup`<tr><td></td><td><div class="axis"><span>${low}</span><span>${high}</span></div></td></tr>`;
  return markup`<table><tbody>${rowViews}${axisView}</tbody></table>`;
}

/** Undefined if the window has neither a span nor a mark. */
function axisOf({ rows, mark }: Of<'window'>): { low: number; high: number } | undefined {
  const ends = rows.flatMap(({ spans }) => spans.flatMap(({ from, to }) => [from, to]));
  if (mark === undefined)
    return ends.length === 0 ? undefined : { low: Math.min(...ends), high: Math.max(...ends) };
  // Round bounds keep the axis still while the mark moves.
  return {
    low: 10 * Math.floor(Math.min(mark, ...ends) / 10),
    high: 10 * Math.ceil(Math.max(mark, ...ends) / 10),
  };
}

/** Puts each span that is not empty on the first track where it overlaps no other span. */
function onTracks(spans: readonly Span[]): readonly { span: Span; track: number }[] {
  const sorted = spans.filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from);
  const trackEnds: number[] = [];
  return sorted.map((span) => {
    const freeTrack = trackEnds.findIndex((end) => end <= span.from);
    const track = freeTrack < 0 ? trackEnds.length : freeTrack;
    trackEnds[track] = span.to;
    return { span, track };
  });
}

/** `at` is a fraction of a whole turn, clockwise from the top. */
type RingPoint = Cell & { readonly at: number };

const ringRadius = 80;

/** The names of more points would overlap, so a legend gives their colours instead. */
const namedPointsMax = 12;

interface DotStyle {
  /** The distances of the dot and of its name from the centre of the ring. */
  readonly radius: number;
  readonly nameRadius?: number;
  readonly size: number;
}

const namedPointStyle: DotStyle = { radius: ringRadius, nameRadius: 101, size: 5.5 };
const unnamedPointStyle: DotStyle = { radius: ringRadius, size: 4 };
const keyStyle: DotStyle = { radius: 66, nameRadius: 50, size: 3 };

/** A hash ring. Each point owns the arc that ends at it, and the keys stand inside the ring. */
function ringView({ points, keys }: Of<'ring'>): Markup {
  const isCrowded = points.length > namedPointsMax;
  const sorted = [...points].sort((a, b) => a.at - b.at);
  // The first arc begins at the last point, one turn earlier. SVG draws nothing for an arc of a
  // whole turn, which a single point would own, so the turn is slightly shortened.
  const firstStart = (sorted.at(-1)?.at ?? 0) - 0.9999;
  const arcs = sorted.map((point, index) => arcView(sorted[index - 1]?.at ?? firstStart, point));
  const dots = [
    ...sorted.map((point) => dotView(point, isCrowded ? unnamedPointStyle : namedPointStyle)),
    ...keys.map((key) => dotView(key, keyStyle)),
  ];
  const viewBox = isCrowded ? '-135 -90 270 180' : '-135 -115 270 230';
  const names = sorted.map(({ text }) => text).join(', ');
  return markup`<svg viewBox="${viewBox}" role="img" aria-label="${names}"><circle class="rim" r="${ringRadius}"/>${arcs}${dots}</svg>${isCrowded && ownersView(points)}`;
}

function coordinatesOf(turn: number, radius: number): readonly [x: string, y: string] {
  const angle = 2 * Math.PI * turn;
  return [(radius * Math.sin(angle)).toFixed(1), (-radius * Math.cos(angle)).toFixed(1)];
}

function arcView(start: number, { at: end, group, tone }: RingPoint): Markup {
  const [from, to] = [start, end].map((turn) => coordinatesOf(turn, ringRadius).join(' '));
  const largeArcFlag = end - start > 0.5 ? 1 : 0;
  return markup`<path class="${tone}" style="--c:${colourOf(group)}" d="M${from}A${ringRadius} ${ringRadius} 0 ${largeArcFlag} 1 ${to}"/>`;
}

function dotView(
  { at, text, group, tone }: RingPoint,
  { radius, nameRadius, size }: DotStyle,
): Markup {
  const [x, y] = coordinatesOf(at, radius);
  const [nameX, nameY] = coordinatesOf(at, nameRadius ?? 0);
  const name =
    nameRadius !== undefined && markup`<text x="${nameX}" y="${nameY}" dy="4">${text}</text>`;
  return markup`<g class="${tone}" style="--c:${colourOf(group)}"><circle cx="${x}" cy="${y}" r="${size}"/>${name}</g>`;
}

function ownersView(points: readonly RingPoint[]): Markup {
  const owners = [...new Map(points.map(({ text, group }) => [text, group]))].sort();
  return markup`<p class="legend">${owners.map(([name, group]) => markup`<span style="--c:${colourOf(group)}">${name}</span>`)}</p>`;
}

function treeView(nodes: readonly TreeNode[]): Markup {
  return markup`<ul>${nodes.map(
    (node) =>
      markup`<li>${cellView(node)}${(node.children?.length ?? 0) > 0 && treeView(node.children ?? [])}</li>`,
  )}</ul>`;
}

/** A step chart of each series over the stops so far. `length` is the number of all stops. */
function seriesView({ points, length }: Of<'series'>): Markup {
  const series = Object.entries(points);
  const allValues = series.flatMap(([, values]) => values);
  const low = Math.min(0, ...allValues);
  const high = Math.max(1, ...allValues);
  // The plot is 100 units high. A margin of 3 keeps the highest and the lowest line whole.
  const yOf = (value: number): string => (97 - (94 * (value - low)) / (high - low)).toFixed(1);
  const endOf = (stop: number): string => ((100 * (stop + 1)) / length).toFixed(2);
  const lines = series.map(([, values], index) => {
    const steps = values.map(
      (value, stop) => `${stop === 0 ? 'M0 ' : 'V'}${yOf(value)}H${endOf(stop)}`,
    );
    return markup`<path style="--c:${colourOf(index + 1)}" d="${steps}"/>`;
  });
  const legend = series.map(
    ([name, values], index) =>
      markup`<span style="--c:${colourOf(index + 1)}">${name} <b>${rounded(values.at(-1) ?? 0)}</b></span>`,
  );
  return markup`<div class="plot"><small>${rounded(high)}</small><svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${lines}</svg></div><p class="legend">${legend}</p>`;
}

export const rounded = (value: number): number => Math.round(100 * value) / 100;
