/** The playground: a lab's layout, with an editor for any module and one for its configuration. */
import { deflateRawSync } from 'node:zlib';
import { type Markup, markup } from '../../harness/lib/markup.ts';
import { writeShared } from '../player/shared-specification.ts';
import { indented } from './indented.ts';
import { type Rendered, renderMarkdown } from './markdown.ts';
import { lockSpecification } from './tla-guide.ts';

export const lockLink = `playground.html#edit=${deflateRawSync(writeShared(lockSpecification)).toString('base64url')}`;

const helpText = `Write any specification in TLA+ or PlusCal, model-check it, and step through it by hand. It runs in your browser, and nothing is uploaded.

## How to begin

Paste a module, or start from [the lock](${lockLink}) of [How to read TLA+](tla.html). Other modules that yours uses go below its \`====\`.

## The configuration

| entry | meaning |
| --- | --- |
| \`INIT Init\`, \`NEXT Next\` | the initial states, and the steps |
| \`SPECIFICATION Spec\` | in place of both: a formula that can include fairness |
| \`CONSTANT Node = {a, b}\` | the value of a constant |
| \`INVARIANT TypeOK\` | must be true in every state |
| \`PROPERTY Progress\` | a temporal formula that must be true of every behaviour |
| \`CONSTRAINT Small\` | limits the search to the states in which it is true |
| \`CHECK_DEADLOCK FALSE\` | allows a state in which no action is enabled |
`;

const editorsView = indented`
  <section class="pane">
    <fieldset class="tools" disabled>
      <button type="button" class="primary" id="check" title="Ctrl+Enter">Check</button>
      <button type="button" id="walk">Step through</button>
      <span id="stored" class="hint" role="status"></span>
      <button type="button" id="share">Copy link</button>
      <button type="button" id="reset">Start again</button>
    </fieldset>
    <div class="editor" id="module"><p class="waiting">Loading the editor …</p></div>
    <p class="hint">Configuration</p>
    <div class="editor" id="config"></div>
  </section>`;

const savedFiles = markup`<code>Name.tla</code> and <code>Name.cfg</code>`;
const checkCommand = markup`<code>npx lockstep check Name.tla</code>`;
const footerView = indented`
  <footer class="wide">
    <p>For a larger model, save the two texts as ${savedFiles}, and run ${checkCommand}.</p>
  </footer>`;

export function playgroundView(title: string): { readonly main: Markup; readonly help: Rendered } {
  const help = renderMarkdown(helpText, { folder: '', pages: new Set(['playground', 'tla']) });
  const main = indented`
    <main id="playground" class="wide">
      <header><h1>${title}</h1><p>${help.lead}</p></header>
      <div id="notice"></div>\n
      <div class="bench">
        ${editorsView}\n
        <div id="outcome"><div id="results" class="checks"></div></div>
        <section class="help prose">${help.body}</section>
      </div>
    </main>\n
    ${footerView}`;
  return { main, help };
}
