/** The page of a lab: its stages, one editor, and the result of the last check. browser/lab.ts makes it work. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { LabFolder } from '../../scripts/new/lab-files.ts';
import { documentOf, neighboursView } from './document.ts';
import { documentsOf, type Guide } from './guides.ts';
import { renderMarkdown, type Surroundings } from './markdown.ts';
import { codeView } from './step-view.ts';

export interface Lab extends LabFolder {
  readonly title: string;
  /** The first sentence of its README. */
  readonly goal: string;
  /** The protocol that its README links to. */
  readonly protocol: string | undefined;
}

export function labOf(folder: LabFolder): Lab {
  const readme = folder.files.get('README.md') ?? '';
  const [, title = '', goal = ''] = /^# (.*)\s+(.*?\.)/.exec(readme) ?? [];
  return { ...folder, title, goal, protocol: /specs\/([\w-]+)/.exec(readme)?.[1] };
}

export function labPage(lab: Lab, all: readonly Lab[], pages: ReadonlySet<string>): Guide {
  const { name, title, files, stages } = lab;
  const around = { folder: `examples/labs/${name}`, pages };
  const readme = files.get('README.md') ?? '';
  const whole = renderMarkdown(readme, around);
  const parts = [...readme.matchAll(/^## Stage \d+: (.*)\n([\s\S]*?)^> (.*)/gm)];
  const links = parts.map(
    ([, heading], i) =>
      markup`<a href="#stage=${i + 1}"><b>${i + 1}</b><span>${heading}</span></a>`,
  );
  const tasks = parts.map(([, heading, text = '', hint = ''], i) => {
    const method = stages[i]?.file.endsWith('.tla') && methodView(lab);
    return markup`<section class="task prose"${i > 0 && markup` hidden`}><h2>${heading}</h2>${proseOf(text, around)}${method}<details><summary>Hint</summary>${proseOf(hint, around)}</details></section>`;
  });
  const help = Object.entries({ ts: 'node.md', tla: 'tla.md' }).map(
    ([ending, file]) =>
      markup`<section class="help prose" data-for=".${ending}">${renderMarkdown(files.get(file) ?? '', around).body}</section>`,
  );
  const given = files.get('Stage.tla');
  const clients =
    given &&
    markup`<details class="passage"><summary>The clients and the properties</summary>${codeView(given.trim(), 'tla')}</details>`;
  const main = markup`<main id="lab" class="wide"><header><h1>${title}</h1><p>${whole.lead}</p></header><nav class="stages" aria-label="Stages">${links}</nav>
<div class="bench"><div>${tasks}</div><section class="pane"><div class="tools"><button type="button" class="primary" id="check" title="Ctrl+Enter" disabled>Check</button><code id="file"></code><span id="stored" class="hint" role="status"></span><button type="button" id="reset">Start again</button></div><div class="editor"><p class="waiting">Loading the editor …</p></div></section>
<div id="outcome"><div id="passed" role="status"></div><div id="results" class="checks"></div></div><div>${help}${clients}</div></div></main>
${neighboursView(lab, all)}<footer class="wide"><p>For a terminal, <code>npx lockstep new ${name}</code> writes this lab into a folder. <a href="tla.html">How to read TLA+</a></p></footer>`;
  const crumbs = markup`<a href="index.html#labs">Labs</a>`;
  const page = documentOf({ title: `Lab: ${title} · Lockstep`, crumbs, protocol: name }, main);
  return { name, title, page, documents: documentsOf(name, `Lab: ${title}`, whole).slice(0, 1) };
}

function proseOf(text: string, around: Surroundings): Markup {
  const { lead, body } = renderMarkdown(text, around);
  return markup`<p>${lead}</p>${body}`;
}

/** The method of the solution whose action the learner writes. */
function methodView({ files }: Lab): Markup | undefined {
  const [, text] = /@spec .*\n([\s\S]*?\n {2}\})/.exec(files.get('solution.ts') ?? '') ?? [];
  return text === undefined
    ? undefined
    : markup`<div class="passage">${codeView(text.replace(/^ {2}|(?<=\])!/gm, ''), 'ts')}</div>`;
}
