/**
 * Draws a model's picture with the shared widgets. What differs from the previous picture is lit.
 */
import type { Cell, Row, TreeNode } from '../../harness/conformance/model/lesson.ts';
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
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
  const codes = typeof group === 'number' ? [group] : [...group].map((each) => each.charCodeAt(0));
  return `var(--tone-${Math.abs(Math.round(codes.reduce((sum, code) => sum + code, 0))) % 8})`;
}

export function cellView({ text, group, tone }: Cell, isNew = false, style = ''): Markup {
  if (text === '' && group === undefined && style === '') return markup``;
  return markup`<span class="cell ${tone}${isNew && ' lit'}" style="--c:${colourOf(group)};${style}" title="${text}">${text}</span>`;
}

function labelView({ label, note }: Pick<Row, 'label' | 'note'>): Markup {
  return markup`<th scope="row">${label}${note && markup`<small${/\bdown\b/.test(note) && markup` class="down"`}>${note}</small>`}</th>`;
}

/** A long log is shown from here back. */
const entriesMax = 40;

function logView(log: Of<'log'>, isNew: IsNew): Markup {
  const used = log.rows.filter(({ cells }) => cells.length > 0);
  if (used.length === 0) return queueView({ ...log, kind: 'queue' }, isNew);
  const end = Math.max(2, ...used.map(({ cells, first = 1 }) => first + cells.length));
  const from = Math.max(end - entriesMax, Math.min(end - 1, ...used.map(({ first = 1 }) => first)));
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

const placesMax = 12;

function queueView({ rows }: Of<'queue'>, isNew: IsNew): Markup {
  if (rows.length === 0) return nothing;
  return markup`<table><tbody>${rows.map((row) => {
    const { cells, capacity = 0 } = row;
    const free = Math.max(0, Math.min(capacity, placesMax) - cells.length);
    return markup`<tr>${labelView(row)}<td><div class="cells">${cells.map((cell) => cellView(cell, isNew(row.label, cell)))}${Array.from(
      { length: free },
      () => markup`<span class="cell free"></span>`,
    )}${cells.length + free === 0 && markup`<small>empty</small>`}</div></td></tr>`;
  })}</tbody></table>`;
}

function windowView({ rows, mark }: Of<'window'>): Markup {
  const bounds = rows.flatMap(({ spans }) => spans.flatMap(({ from, to }) => [from, to]));
  if (rows.length === 0) return nothing;
  // Round bounds keep the axis still while the mark moves.
  if (mark !== undefined)
    bounds.push(
      10 * Math.floor(Math.min(mark, ...bounds) / 10),
      10 * Math.ceil(Math.max(mark, ...bounds) / 10),
    );
  const [low, high] = bounds.length === 0 ? [0, 0] : [Math.min(...bounds), Math.max(...bounds)];
  const percent = (length: number): string => `${((100 * length) / (high - low || 1)).toFixed(2)}%`;
  return markup`<table><tbody>${rows.map((row) => {
    // Spans that overlap go on different tracks.
    const ends: number[] = [];
    const spans = row.spans.filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from);
    const cells = spans.map((span) => {
      const free = ends.findIndex((end) => end <= span.from);
      const track = free < 0 ? ends.length : free;
      ends[track] = span.to;
      return cellView(
        span,
        false,
        `left:${percent(span.from - low)};width:${percent(span.to - span.from)};--track:${track}`,
      );
    });
    return markup`<tr>${labelView(row)}<td><div class="spans" style="--tracks:${Math.max(1, ends.length)}">${mark !== undefined && markup`<i style="left:${percent(mark - low)}"></i>`}${cells}</div></td></tr>`;
  })}${bounds.length > 0 && markup`<tr><td></td><td><div class="axis"><span>${low}</span><span>${high}</span></div></td></tr>`}</tbody></table>`;
}

const namedPointsMax = 12;

function ringView({ points, keys }: Of<'ring'>): Markup {
  const at = (turn: number, radius: number): readonly [string, string] => [
    (radius * Math.sin(2 * Math.PI * turn)).toFixed(1),
    (-radius * Math.cos(2 * Math.PI * turn)).toFixed(1),
  ];
  const sorted = [...points].sort((a, b) => a.at - b.at);
  const arcs = sorted.map(({ at: end, group, tone }, index) => {
    const start = index === 0 ? (sorted.at(-1)?.at ?? 0) - 0.9999 : (sorted[index - 1]?.at ?? 0);
    return markup`<path class="${tone}" style="--c:${colourOf(group)}" d="M${at(start, 80).join(' ')}A80 80 0 ${end - start > 0.5 ? 1 : 0} 1 ${at(end, 80).join(' ')}"/>`;
  });
  const mark =
    (radius: number, textRadius: number, size: number) =>
    (each: Cell & { readonly at: number }) => {
      const [x, y] = at(each.at, radius);
      const [left, top] = at(each.at, textRadius);
      return markup`<g class="${each.tone}" style="--c:${colourOf(each.group)}"><circle cx="${x}" cy="${y}" r="${size}"/>${textRadius > 0 && markup`<text x="${left}" y="${top}" dy="4">${each.text}</text>`}</g>`;
    };
  // The names of many points would overlap, so a legend gives their colours instead.
  const isCrowded = points.length > namedPointsMax;
  const owners = [...new Map(points.map(({ text, group }) => [text, group]))].sort();
  const legend = markup`<p class="legend">${owners.map(([text, group]) => markup`<span style="--c:${colourOf(group)}">${text}</span>`)}</p>`;
  return markup`<svg viewBox="${isCrowded ? '-135 -90 270 180' : '-135 -115 270 230'}" role="img" aria-label="${sorted.map(({ text }) => text).join(', ')}"><circle class="rim" r="80"/>${arcs}${sorted.map(isCrowded ? mark(80, 0, 4) : mark(80, 101, 5.5))}${keys.map(mark(66, 50, 3))}</svg>${isCrowded && legend}`;
}

function treeView(nodes: readonly TreeNode[]): Markup {
  return markup`<ul>${nodes.map(
    (node) =>
      markup`<li>${cellView(node)}${(node.children?.length ?? 0) > 0 && treeView(node.children ?? [])}</li>`,
  )}</ul>`;
}

function seriesView({ points, length }: Of<'series'>): Markup {
  const all = Object.entries(points);
  const values = all.flatMap(([, each]) => each);
  const low = Math.min(0, ...values);
  const high = Math.max(1, ...values);
  const line = (each: readonly number[]): string =>
    each
      .map(
        (value, i) =>
          `${i === 0 ? 'M0 ' : 'V'}${(97 - (94 * (value - low)) / (high - low)).toFixed(1)}H${((100 * (i + 1)) / length).toFixed(2)}`,
      )
      .join('');
  return markup`<div class="plot"><small>${rounded(high)}</small><svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${all.map(
    ([, each], i) => markup`<path style="--c:${colourOf(i + 1)}" d="${line(each)}"/>`,
  )}</svg></div><p class="legend">${all.map(
    ([name, each], i) =>
      markup`<span style="--c:${colourOf(i + 1)}">${name} <b>${rounded(each.at(-1) ?? 0)}</b></span>`,
  )}</p>`;
}

export const rounded = (value: number): number => Math.round(100 * value) / 100;
