/** The banner above a bug's run. What a run is said to end in is read from that run. */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { Bug } from '../player/data.ts';
import { keySteps } from '../player/frames.ts';
import { harmsIn, type Located } from '../player/observe.ts';
import type { Play } from '../player/player.ts';
import { verdictOf } from '../player/verdicts.ts';
import { sentence } from '../player/words.ts';
import { diffView } from './passage-view.ts';
import { wordsMarkup } from './text.ts';

function findingView(finding: Located, play: Play): Markup {
  const { title, words } = verdictOf(finding, play);
  return markup`<b>${title}</b> ${wordsMarkup(words)}`;
}

/** The link has the number that the stepper shows. */
function stepLink({ slug }: Bug, play: Play, index: number): Markup {
  return markup`<a href="#bug=${slug}&amp;step=${index + 1}">step ${keySteps(play).indexOf(index) + 1}</a>`;
}

/** `play` is the bug's short run, if it has one. */
export function bugView(bug: Bug, play: Play | undefined): Markup {
  const { name, slug, source, code, spec } = bug;
  const change =
    code?.functions.map(diffView) ??
    markup`<p>This bug is planted in the specification only: <code>${spec?.config}</code> replaces one definition.</p>`;
  return markup`<div class="banner bug"><header><h2>${sentence(name)}</h2><small>${sentence(source)}</small></header>
<div class="sides"><div class="change">${change}</div>${play && harmView(bug, play)}</div><p class="ways">${
    play && markup`<a href="#bug=${slug}&amp;task=fixed">Replay without the bug</a>`
  }${spec && markup`<a href="#check=${spec.config}">Model-check the same bug</a>`}<a href="#s-planted-bugs">All bugs</a></p></div>`;
}

function harmView(bug: Bug, play: Play): Markup | undefined {
  const [harm] = harmsIn(play.findings);
  if (harm === undefined) return undefined;
  const refused = play.findings.find(({ kind }) => kind === 'specification');
  return markup`<div>${
    refused &&
    refused.index < harm.index &&
    markup`<p>The code departs from its specification at ${stepLink(bug, play, refused.index)}.</p>`
  }<h3>The harm, at ${stepLink(bug, play, harm.index)}</h3><p class="harm">${findingView(harm, play)}</p>${
    bug.harm && markup`<h3>What this bug can lead to</h3><p>${bug.harm}</p>`
  }</div>`;
}
