/**
 * The space-time diagram. It is drawn once per run, and the CSS variable `--at` moves the highlight
 * and the dimming to the current step. The report draws its lanes and arrows with the same code.
 * The rows are a list of sentences, which also serves screen readers.
 */
import { lanesView, rowHeight } from '../../harness/conformance/report/lanes.ts';
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { Diagram } from '../player/diagram.ts';
import type { Phase } from '../player/lanes.ts';

/** The width of the diagram in a narrow column, in pixels. */
const widthMin = 330;

export function diagramView({ lanes, rows, arrows, phases }: Diagram): Markup {
  const striped = lanes.map(({ node, phases: phasesOfNode }) => ({
    node,
    stripes: phasesOfNode.map((phase) => ({ ...phase, tone: toneOf(phase, phases) })),
  }));
  const steps = rows.map(
    ({ sentence, isBad }, row) =>
      markup`<li${isBad && markup` class="bad"`} data-stop="${row}" title="${sentence}"><span class="sr">${sentence}</span></li>`,
  );
  return markup`<div class="sheet"><div class="band"></div>
<svg class="space-time" height="${rows.length * rowHeight}" aria-hidden="true" focusable="false">${lanesView({ lanes: striped, rows, arrows }, widthMin)}</svg>
<ol class="rows">${steps}</ol><div class="veil"></div></div>`;
}

/** A node's initial phase gets the neutral colour. */
function toneOf(phase: Phase | undefined, phases: readonly string[]): string {
  if (phase === undefined || phase.from < 0) return 'tone-none';
  return phase.name === 'down' ? 'tone-down' : `tone-${phases.indexOf(phase.name) % 8}`;
}

/**
 * The node names, each with its phase at this stop. With `hasFaults`, they and the gaps between
 * them are buttons.
 */
export function headsView({ lanes, phases }: Diagram, stop: number, hasFaults: boolean): Markup {
  const crowded = lanes.length > 5 ? ' crowded' : '';
  return markup`${lanes.map(({ node, phases: phasesOfNode }, index) => {
    const now = phasesOfNode.find(({ from, to }) => from <= stop && stop < to);
    const inside = markup`<b>${node}</b><span>${now?.name ?? ''}</span>`;
    const classes = `head ${toneOf(now, phases)}${crowded}`;
    if (!hasFaults) return markup`<div class="${classes}" title="${node}">${inside}</div>`;
    const gap = markup`<button type="button" class="gap" tabindex="-1" data-gap="${index}" title="Cut or heal the network here" aria-label="Cut or heal the network before ${node}">⌇</button>`;
    return markup`${index > 0 && gap}<button type="button" class="${classes}" tabindex="-1" data-node="${node}" title="Crash or restart ${node}">${inside}</button>`;
  })}`;
}
