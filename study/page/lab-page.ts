/**
 * The page of a lab: its stages, one editor, and the result of the last check. browser/lab.ts makes
 * it work.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import { type LabFolder, solutionOf, stageHeading } from '../../scripts/new/lab-files.ts';
import type { LabStage } from '../../scripts/new/lab-stage.ts';
import { readmeParts } from '../collect/readme-parts.ts';
import { documentOf, neighboursView } from './document.ts';
import { documentsOf, type Guide } from './guides.ts';
import { renderMarkdown, type Surroundings } from './markdown.ts';
import { codeView } from './passage-view.ts';

export interface Lab extends LabFolder {
  readonly title: string;
  /** The first sentence of its README. */
  readonly goal: string;
  /** The protocol that its README links to. */
  readonly protocol: string | undefined;
}

/** A stage with its section of the README. */
interface Task extends LabStage {
  readonly heading: string;
  readonly text: string;
  readonly hints: readonly string[];
}

const partTitles = ['Say what must hold', 'Specify', 'Implement'];

export function labOf(folder: LabFolder): Lab {
  const readme = folder.files.get('README.md') ?? '';
  const [, title = '', goal = ''] = /^# (.*)\s+(.*?\.)/.exec(readme) ?? [];
  return { ...folder, title, goal, protocol: /specs\/([\w-]+)/.exec(readme)?.[1] };
}

export function labPage(lab: Lab, all: readonly Lab[], pages: ReadonlySet<string>): Guide {
  const { name, title, files } = lab;
  const around = { folder: `examples/labs/${name}`, pages };
  const whole = renderMarkdown(files.get('README.md') ?? '', around);
  const tasks = tasksOf(lab);
  const parts = partTitles.map((partTitle, part) => {
    const links = tasks.filter((task) => task.part === part).map(linkView);
    return links.length > 0 && markup`<div><small>${partTitle}</small><div>${links}</div></div>`;
  });
  const main = markup`<main id="lab" class="wide"><header><h1>${title}</h1><p>${whole.lead}</p></header><nav class="stages" aria-label="Stages">${parts}</nav>
<div class="bench"><div>${tasks.map((task, index) => taskView(lab, task, { around, isShown: index === 0 }))}</div><section class="pane"><div class="tools"><button type="button" class="primary" id="check" title="Ctrl+Enter" disabled>Check</button><button type="button" id="walk" hidden>Step through</button><code id="file"></code><span id="stored" class="hint" role="status"></span><button type="button" id="reset">Start again</button></div><div class="editor"><p class="waiting">Loading the editor …</p></div></section>
<div id="outcome"><div id="passed" role="status"></div><div id="results" class="checks"></div></div><div>${helpView(lab, around)}</div></div></main>
${neighboursView(lab, all)}<footer class="wide"><p>For a terminal, <code>npx lockstep new ${name}</code> writes this lab into a folder. <a href="tla.html">How to read TLA+</a></p></footer>`;
  const crumbs = markup`<a href="index.html#labs">Labs</a>`;
  const page = documentOf({ title: `Lab: ${title} · Lockstep`, crumbs, protocol: name }, main);
  return { name, title, page, documents: documentsOf(name, `Lab: ${title}`, whole).slice(0, 1) };
}

function tasksOf({ files, stages }: Lab): readonly Task[] {
  return (files.get('README.md') ?? '').split(/^(?=## )/m).flatMap((section) => {
    const [line = '', id = '', heading = ''] = [...section.matchAll(stageHeading)][0] ?? [];
    const stage = stages.find((each) => each.id === id.toLowerCase());
    const [text = '', ...hints] = section.slice(line.length).split(/^> /m);
    return stage === undefined ? [] : { ...stage, heading, text, hints };
  });
}

function linkView({ id, heading }: Task): Markup {
  const label = /\d/.test(id)
    ? markup`<b>${id}</b><span>${heading}</span>`
    : markup`<b class="named">${id === 'module' ? 'Module' : 'Invariant'}</b>`;
  return markup`<a href="#stage=${id}" data-stage="${id}" title="${heading}">${label}</a>`;
}

/** Each hint opens on the next one, and the last on the solution. */
function taskView(
  { files }: Lab,
  task: Task,
  { around, isShown }: { readonly around: Surroundings; readonly isShown: boolean },
): Markup {
  const isCode = task.file.endsWith('.ts');
  const solution = files.get(solutionOf(task)) ?? '';
  const remark = isCode
    ? 'It passes every stage, and follows the solution of the module. If you wrote another module, adapt one to the other.'
    : /\d/.test(task.id) && 'It passes all four stages.';
  const last = markup`<details class="solution"><summary>Solution</summary>${remark && markup`<p>${remark}</p>`}<div class="passage">${codeView(solution.trim(), isCode ? 'ts' : 'tla')}</div><p><button type="button" data-load="${solutionOf(task)}">Replace my draft with it</button></p></details>`;
  const hints = task.hints.reduceRight(
    (rest, hint, index) =>
      markup`<details><summary>Hint ${index + 1} of ${task.hints.length}</summary>${proseOf(hint, around)}${rest}</details>`,
    last,
  );
  return markup`<section class="task prose" data-stage="${task.id}"${!isShown && markup` hidden`}><h2>${task.heading}</h2>${proseOf(task.text, around)}${hints}</section>`;
}

/** `data-for` lists the files with which a section is shown. */
function helpView({ files, stages }: Lab, around: Surroundings): Markup {
  const filesOf = (isWanted: (stage: LabStage) => boolean): string =>
    [...new Set(stages.filter(isWanted).map(({ file }) => file))].join(' ');
  const module = filesOf(({ id }) => id === 'module');
  const code = filesOf(({ part }) => part === 2);
  const guide = (file: string, shownFor: string) =>
    markup`<section class="help prose" data-for="${shownFor}">${renderMarkdown(files.get(file) ?? '', around).body}</section>`;
  const given = (file: string, summary: string, shownFor: string) =>
    files.has(file) &&
    markup`<details class="help passage" data-for="${shownFor}"><summary>${summary}</summary>${codeView(files.get(file)?.trim() ?? '', 'tla')}</details>`;
  const checked = files.get('Check.cfg')?.split(/\s+/) ?? [];
  const rules = readmeParts(files.get('README.md'), '')
    .properties.filter(({ names }) => names.some((name) => checked.includes(name)))
    .map(
      ({ names, words }) => markup`<li>${/Goal$/.test(`${names}`) && 'Possible: '}${words}</li>`,
    );
  return markup`<details class="help passage" data-for="${code}" open><summary>Your module</summary><div id="module"></div></details>
<details class="help prose" data-for="${module}"><summary>What the checker requires</summary><ul>${rules}</ul></details>
${given('Network.tla', 'The given module Network', module)}${given('Calls.tla', 'The given module Calls', module)}${given('Stage.tla', 'The clients and the properties', 'Lock.tla')}
${guide('node.md', code)}${guide('module.md', module)}${guide(
  'tla.md',
  filesOf(({ part }) => part < 2),
)}`;
}

function proseOf(text: string, around: Surroundings): Markup {
  const { lead, body } = renderMarkdown(text, around);
  return markup`<p>${lead}</p>${body}`;
}
