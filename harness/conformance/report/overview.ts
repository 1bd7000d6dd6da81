/**
 * The table at the top of the report page: one row for each protocol, by topic, with a link to its
 * section. Filters hide both rows and sections. The verdict filter uses only CSS. The name filter
 * needs a script, so its field appears only if scripts run.
 */

import { Markup, markup } from '../../lib/markup.ts';
import { uncoveredWords } from '../refine/scope-words.ts';
import { type RefineResult, type Verdict, verdicts } from '../result/result.ts';
import type { ProtocolResult } from '../result/verify-result.ts';

export function overview(protocols: readonly ProtocolResult[]): Markup {
  return markup`${protocols.length < 2 ? '' : filters(protocols)}<div class="scroll"><table class="overview"><thead><tr><th>verdict<th>protocol<th>topic<th class="number">states<th class="number">histories
<th class="number">operations<th class="number">effective faults<th class="number">allowed steps<th class="number">covered edges<th>soak<th class="number">mutants</tr></thead>
<tbody>${protocols.map(row)}</tbody></table></div>${legend}`;
}

const legend = markup`<details class="legend"><summary>What the columns mean</summary><dl>${[
  ['states', 'distinct states of the specification that the model checker searched'],
  ['histories', 'random runs of the code, each step of which was compared with the specification'],
  ['operations', 'client operations in those runs that were checked'],
  [
    'effective faults',
    'for each kind of fault, the histories in which it changed something; summed',
  ],
  ['allowed steps', 'in a small scope, the steps of the code that the specification allows'],
  ['covered edges', 'in that scope, the transitions of the specification that the code can take'],
  ['soak', 'long runs under load and lasting faults, against bounds on progress and cost'],
  ['mutants', 'planted bugs that the checks noticed'],
].map(([name, meaning]) => markup`<dt>${name}</dt><dd>${meaning}</dd>`)}</dl></details>`;

function row(protocol: ProtocolResult): Markup {
  const { name, topic, verdict, check, replay, refine, soak, mutants } = protocol;
  const states = check
    .filter((each) => each.verdict === 'ok')
    .reduce((sum, { distinct }) => sum + distinct, 0);
  const effective = Object.values(replay.faults).reduce((sum, fault) => sum + fault.effective, 0);
  return markup`<tr ${filtered(protocol)}><td>${badge(verdict)}<td><a href="#${name}">${name}</a><td>${topic}<td class="number">${count(states)}<td class="number">${count(replay.histories)}
<td class="number">${count(replay.operations)}<td class="number">${count(effective)}<td class="number">${share(refine.explained, refine.steps)}
<td class="number">${edgesOf(refine)}<td>${soak === undefined ? 'none' : badge(soak.verdict)}<td class="number">${mutants.skipped ? 'skipped' : `${mutants.killed}/${mutants.total}`}</tr>`;
}

export function badge(verdict: Verdict): Markup {
  return markup`<span class="badge ${verdict}">${verdict}</span>`;
}

/** The attributes by which the filters select a protocol's row and section. */
export function filtered({ name, topic = '', verdict }: ProtocolResult): Markup {
  return markup`data-verdict="${verdict}" data-words="${`${name} ${topic}`.toLowerCase()}"`;
}

function filters(protocols: readonly ProtocolResult[]): Markup {
  const choices = verdicts.flatMap((verdict) => {
    const many = protocols.filter((each) => each.verdict === verdict).length;
    return many === 0 ? [] : [choice(verdict, markup`${badge(verdict)} ${many}`)];
  });
  return markup`<form class="filters"><label class="find" hidden>Find <input type="search" placeholder="name or topic"></label>
${choice('all', markup`all ${protocols.length}`, markup` checked`)}${choices}</form>`;
}

function choice(value: string, label: Markup, checked?: Markup): Markup {
  return markup`<label><input type="radio" name="verdict" value="${value}"${checked}> ${label}</label>`;
}

/** For the style sheet of the page. */
export const filterStyle = verdicts
  .map(
    (verdict) =>
      `body:has(.filters [value=${verdict}]:checked) [data-verdict]:not([data-verdict=${verdict}])`,
  )
  .join(',\n')
  .concat(' { display: none; }');

/**
 * The script of the name filter, for the end of the page. Every typed word must occur in the name
 * or the topic.
 */
export const filterScript = new Markup(`<script>
const find = document.querySelector('.find');
if (find) {
  const field = find.querySelector('input');
  const apply = () => {
    const words = field.value.toLowerCase().split(/\\s+/);
    for (const each of document.querySelectorAll('[data-words]'))
      each.hidden = !words.every((word) => each.dataset.words.includes(word));
  };
  find.hidden = false;
  field.addEventListener('input', apply);
  field.form.addEventListener('submit', (event) => event.preventDefault());
  apply();
}
</script>`);

/** Waived and optional edges are shown separately, and do not count as covered. */
function edgesOf(result: RefineResult): string {
  return [share(result.realised, result.edges), ...uncoveredWords(result, count)].join(', ');
}

function share(part: number, whole: number): string {
  return part === whole ? count(whole) : `${count(part)} of ${count(whole)}`;
}

function count(value: number): string {
  return value.toLocaleString('en-US');
}
