/** A lab's page. The URL selects the stage. Drafts never come from a link, and run only in a worker. */
import { markup } from '../../harness/conformance/report/markup.ts';
import type { ProtocolData } from '../player/data.ts';
import { isSpecification } from '../player/edits.ts';
import { readAddress } from './address.ts';
import { clearChecks, showChecks, showError } from './checks.ts';
import { all, fill, one } from './dom.ts';
import { DraftEditor, storageStatus } from './draft-editor.ts';
import { Progress } from './lab-progress.ts';

const regressionsMax = 30;

export class Lab {
  readonly #data: ProtocolData;
  /** The file of each stage. */
  readonly #files: readonly string[];
  readonly #editor: DraftEditor;
  readonly #progress: Progress;
  #stage = 0;

  /** editor.js must be loaded. */
  constructor(data: ProtocolData) {
    this.#data = data;
    this.#files = data.stages?.map(({ file }) => file) ?? [];
    this.#progress = new Progress(data.name);
    this.#editor = new DraftEditor(one('.editor'), this.#progress, one('#stored'));
    one<HTMLButtonElement>('#check').disabled = false;
    one('#check').onclick = () => void this.#check();
    one('#reset').onclick = () => this.#reset();
    addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
      if (key === 'Enter' && (ctrlKey || metaKey)) void this.#check();
    });
    // A tab in the back-forward cache gets no storage events.
    for (const type of ['storage', 'pageshow']) addEventListener(type, () => this.#markStages());
    addEventListener('hashchange', () => {
      this.follow();
      one('.stages').scrollIntoView({ block: 'nearest' });
    });
  }

  get #file(): string {
    return this.#files[this.#stage] ?? '';
  }

  /** The first stage that has not been passed, or -1. */
  get #unsolved(): number {
    return this.#files.findIndex((_, stage) => !this.#progress.results.passed.includes(stage));
  }

  follow(): void {
    const wanted = Number(readAddress(location.hash).stage) - 1;
    this.#stage = wanted in this.#files ? wanted : Math.max(0, this.#unsolved);
    history.replaceState(null, '', `#stage=${this.#stage + 1}`);
    for (const [stage, task] of all('.task').entries()) task.hidden = stage !== this.#stage;
    for (const help of all('.help')) help.hidden = !this.#file.endsWith(help.dataset.for ?? '');
    one('#file').textContent = this.#file;
    this.#editor.open(this.#file, new Map(this.#data.texts).get(this.#file) ?? '');
    clearChecks(one('#results'));
    fill(one('#passed'), undefined);
    this.#markStages();
    document.body.dataset.shows = location.hash;
  }

  #markStages(): void {
    for (const [stage, link] of all('.stages a').entries()) {
      link.ariaCurrent = stage === this.#stage ? 'step' : null;
      link.classList.toggle('solved', this.#progress.results.passed.includes(stage));
    }
  }

  #markStored(): void {
    one('#stored').textContent = storageStatus(this.#progress);
    this.#markStages();
  }

  #reset(): void {
    if (!confirm(`Discard your changes to ${this.#file}?`)) return;
    const { passed, regressions } = this.#progress.results;
    const isOther = (stage: number): boolean => this.#files[stage] !== this.#file;
    this.#progress.discardDraft(this.#file);
    this.#progress.setResults({
      passed: passed.filter(isOther),
      regressions: regressions.filter(({ stage }) => isOther(stage)),
    });
    this.#markStored();
    this.follow();
  }

  /** The lab with the draft in it. Rejects on a syntax error in TypeScript. */
  async #drafted(): Promise<ProtocolData> {
    const [data, file, text] = [this.#data, this.#file, this.#editor.text];
    if (isSpecification(file)) return { ...data, texts: [...new Map(data.texts).set(file, text)] };
    const compiled = await globalThis.lockstepEditor.transpile(file, text);
    return { ...data, modules: [...new Map(data.modules).set(file, compiled)] };
  }

  async #check(): Promise<void> {
    const [stage, progress, results] = [this.#stage, this.#progress, one('#results')];
    const reveal = (): void => one('#outcome').scrollIntoView({ block: 'nearest' });
    fill(one('#passed'), undefined);
    const data = await this.#drafted().catch((error: Error) => showError(results, error));
    if (!data) return reveal();
    const checking = showChecks(results, data, {
      stage,
      seed: 1,
      regressions: progress.results.regressions,
    });
    reveal();
    const failed = await checking;
    if (failed?.verdict === 'unknown') return;
    const { passed, regressions } = progress.results;
    progress.setResults({
      passed: [...passed.filter((each) => each !== stage), ...(failed ? [] : [stage])],
    });
    if (failed?.script && !isSpecification(this.#file) && failed.subject !== 'Regression runs')
      progress.setResults({
        regressions: [{ ...failed.script, stage }, ...regressions].slice(0, regressionsMax),
      });
    this.#markStored();
    if (!failed) this.#congratulate();
    reveal();
  }

  #congratulate(): void {
    const next = this.#stage + 1 in this.#files ? this.#stage + 1 : this.#unsolved;
    const lab = document.querySelector<HTMLAnchorElement>('[rel=next]');
    const [words, href, label] =
      next >= 0
        ? [`Stage ${this.#stage + 1} passed.`, `#stage=${next + 1}`, `Go to stage ${next + 1}`]
        : [
            'You have passed every stage.',
            lab?.href ?? 'index.html',
            lab ? 'Next lab' : 'All lessons',
          ];
    fill(
      one('#passed'),
      markup`<p class="banner solved"><b>${words}</b><a class="button primary" href="${href}">${label} →</a></p>`,
    );
  }
}
