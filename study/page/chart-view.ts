/** A README's chart, with a slider for each parameter. All its series have one scale. */
import type { Chart } from '../../harness/conformance/model/lesson.ts';
import { type Markup, markup } from '../../harness/lib/markup.ts';
import { colourOf, pictureView, rounded } from './picture-view.ts';

export type Series = ReturnType<Chart['compute']>;

export function slidersView({ parameters }: Chart): Markup {
  return markup`<form class="sliders">${Object.entries(parameters).map(
    ([name, { label, min, max, step, initial }]) =>
      markup`<label><span>${label} <output>${initial}</output></span><input type="range" name="${name}" min="${min}" max="${max}" step="${step}" value="${initial}"></label>`,
  )}</form>`;
}

export function chartView(
  chart: Chart,
  values: Readonly<Record<string, number>>,
  series: Series,
): Markup {
  const picture = chart.picture && markup`<div>${pictureView(chart.picture(values), [])}</div>`;
  return markup`${picture}<div class="plots">${plotsView(chart, series)}</div>`;
}

function plotsView({ column, unit }: Chart, series: Series): Markup {
  const all = Object.entries(series);
  const high = Math.max(Number.MIN_VALUE, ...all.flatMap(([, values]) => values));
  const width = Math.max(...all.map(([, values]) => values.length));
  const height = (value: number): string => ((100 * Math.max(0, value)) / high).toFixed(1);
  const rows = all.map(([name, values], index) => {
    const bars = values.map((value, i) => `M${i + 0.08} 100v-${height(value)}h.84V100z`).join('');
    const drawing =
      column === undefined
        ? markup`<span class="length" style="width:${height(values[0] ?? 0)}%"></span>`
        : markup`<svg viewBox="0 0 ${width} 100" preserveAspectRatio="none" aria-hidden="true"><path d="${bars}"/></svg>`;
    return markup`<div style="--c:${colourOf(index + 1)}"><b>${name}</b><small>${column && 'highest '}${rounded(Math.max(...values))}</small><div>${drawing}</div></div>`;
  });
  return markup`<header>${unit}${column && `, for each ${column}`}</header>${rows}`;
}
