/**
 * A lab's page. The URL selects the stage. Drafts never come from a link, and run only in a worker.
 */
import { markup } from '../../harness/lib/markup.ts';
import type { LabStage } from '../../scripts/new/lab-stage.ts';
import { codeView } from '../page/passage-view.ts';
import type { CheckResult } from '../player/check-edits.ts';
import { subjects } from '../player/check-lab.ts';
import { withoutPrefixes } from '../player/check-module.ts';
import type { ProtocolData } from '../player/data.ts';
import { isSpecification } from '../player/edits.ts';
import { readAddress } from './address.ts';
import { clearChecks, showChecks, showError } from './checks.ts';
import { all, fill, onClick, one } from './dom.ts';
import { DraftEditor, storageStatus } from './draft-editor.ts';
import { linesOfFrame } from './lab-marks.ts';
import { Progress } from './lab-progress.ts';
import { showWalk } from './walker.ts';

const regressionsMax = 30;

export class Lab {
  readonly #data: ProtocolData;
  readonly #stages: readonly LabStage[];
  /** The stages in the order in which they are taught. */
  readonly #course: readonly LabStage[];
  readonly #module: LabStage;
  readonly #editor: DraftEditor;
  readonly #progress: Progress;
  #stage: LabStage;

  /** editor.js must be loaded. */
  constructor(data: ProtocolData) {
    this.#data = data;
    this.#stages = data.stages ?? [];
    this.#course = this.#stages.toSorted((a, b) => a.part - b.part);
    this.#module = this.#stages.find(({ id }) => id === 'module') as LabStage;
    this.#stage = this.#module;
    this.#progress = new Progress(data.name);
    this.#editor = new DraftEditor(one('.editor'), this.#progress, one('#stored'));
    one<HTMLButtonElement>('#check').disabled = false;
    one('#check').onclick = () => void this.#check();
    one('#walk').onclick = () => void this.#walk();
    one('#reset').onclick = () => this.#reset();
    onClick(one('.bench'), 'load', (file) => this.#load(file));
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

  #given(file: string): string {
    return new Map(this.#data.texts).get(file) ?? '';
  }

  get #moduleText(): string {
    return this.#progress.draft(this.#module.file) ?? this.#given(this.#module.file);
  }

  /** The module has the index of the stage "Write the action" of versions up to 0.3.0. */
  #isPassed(stage: LabStage): boolean {
    const { passed, module } = this.#progress.results;
    const isOutdated = stage === this.#module && module === undefined;
    return passed.includes(this.#stages.indexOf(stage)) && !isOutdated;
  }

  /** The first stage that has not been passed. */
  get #unsolved(): LabStage | undefined {
    return this.#course.find((stage) => !this.#isPassed(stage));
  }

  follow(): void {
    const wanted = readAddress(location.hash).stage;
    const linked = this.#stages.find(({ id }) => id === wanted) ?? this.#stages[Number(wanted) - 1];
    this.#stage = linked ?? this.#unsolved ?? (this.#course[0] as LabStage);
    const { id, file, part } = this.#stage;
    history.replaceState(null, '', `#stage=${id}`);
    for (const task of all('.task')) task.hidden = task.dataset.stage !== id;
    for (const help of all('.help')) help.hidden = !help.dataset.for?.split(' ').includes(file);
    fill(one('#module'), codeView(this.#moduleText.trim(), 'tla'));
    one('#file').textContent = file;
    one('#walk').hidden = part !== 1;
    this.#editor.open(file, this.#given(file));
    this.#clear();
    this.#markStages();
    document.body.dataset.shows = location.hash;
  }

  #clear(): void {
    clearChecks(one('#results'));
    fill(one('#passed'), undefined);
    this.#editor.editor.mark(undefined);
  }

  #markStages(): void {
    for (const stage of this.#stages) {
      const link = one(`.stages [data-stage="${stage.id}"]`);
      link.ariaCurrent = stage === this.#stage ? 'step' : null;
      link.classList.toggle('solved', this.#isPassed(stage));
    }
  }

  #markStored(): void {
    one('#stored').textContent = storageStatus(this.#progress);
    this.#markStages();
  }

  #reset(): void {
    const { file } = this.#stage;
    if (!confirm(`Discard your changes to ${file}?`)) return;
    const { passed, regressions } = this.#progress.results;
    const isOther = (stage: number): boolean => this.#stages[stage]?.file !== file;
    this.#progress.discardDraft(file);
    this.#progress.setResults({
      passed: passed.filter(isOther),
      regressions: regressions.filter(({ stage }) => isOther(stage)),
      ...(this.#stage === this.#module && { module: undefined }),
    });
    this.#markStored();
    this.follow();
  }

  /** An edit like any other, so the learner can undo it. */
  #load(solution: string): void {
    const { file } = this.#stage;
    const isEdited = this.#editor.text !== this.#given(file);
    if (isEdited && !confirm(`Replace your draft of ${file} with the solution?`)) return;
    this.#editor.editor.replace(this.#given(solution));
    one('.pane').scrollIntoView({ block: 'nearest' });
  }

  /** The lab with the drafts in it. Rejects on a syntax error in TypeScript. */
  async #drafted(): Promise<ProtocolData> {
    const data = this.#data;
    const { file } = this.#stage;
    const { text } = this.#editor;
    const texts = [...new Map(data.texts).set(this.#module.file, this.#moduleText).set(file, text)];
    if (isSpecification(file)) return { ...data, texts };
    const compiled = await globalThis.lockstepEditor.transpile(file, text);
    return { ...data, texts, modules: [...new Map(data.modules).set(file, compiled)] };
  }

  async #walk(): Promise<void> {
    this.#clear();
    await showWalk(one('#results'), await this.#drafted(), this.#stage.check, withoutPrefixes);
    reveal();
  }

  async #check(): Promise<void> {
    const stage = this.#stage;
    const draft = { file: stage.file, text: this.#editor.text };
    const moduleText = stage === this.#module ? draft.text : this.#moduleText;
    const { regressions, module } = this.#progress.results;
    this.#clear();
    const data = await this.#drafted().catch((error: Error) => showError(one('#results'), error));
    if (!data) return reveal();
    const state = module === undefined ? undefined : module === moduleText ? 'passed' : 'edited';
    const plan = {
      stage: this.#stages.indexOf(stage),
      seed: 1,
      regressions,
      module: state,
    } as const;
    const checking = showChecks(one('#results'), data, plan, (frame) => {
      if (this.#editor.text === draft.text)
        this.#editor.editor.mark(linesOfFrame(frame, draft, data.classes ?? {}));
    });
    reveal();
    const failed = await checking;
    if (failed?.verdict === 'unknown') return;
    this.#record(stage, failed, moduleText);
    this.#markStored();
    if (!failed) this.#congratulate();
    reveal();
  }

  #record(stage: LabStage, failed: CheckResult | undefined, moduleText: string): void {
    const { passed, regressions, module } = this.#progress.results;
    const index = this.#stages.indexOf(stage);
    const passesModule = !failed && (stage === this.#module || (stage.part === 2 && !!module));
    // Code that passed before there was a module has not been compared with one.
    const stays = (each: number): boolean =>
      each !== index && !(passesModule && !module && this.#stages[each]?.part === 2);
    const script = failed?.subject === subjects.regressions ? undefined : failed?.script;
    this.#progress.setResults({
      passed: [...passed.filter(stays), ...(failed ? [] : [index])],
      regressions: [...(script ? [{ ...script, stage: index }] : []), ...regressions].slice(
        0,
        regressionsMax,
      ),
      module: passesModule ? moduleText : module,
    });
  }

  #congratulate(): void {
    const next = this.#course[this.#course.indexOf(this.#stage) + 1] ?? this.#unsolved;
    const lab = document.querySelector<HTMLAnchorElement>('[rel=next]');
    const nameOf = ({ id }: LabStage): string => (/\d/.test(id) ? `stage ${id}` : `the ${id}`);
    const isAlone = this.#stage.part === 2 && this.#progress.results.module === undefined;
    const remark = isAlone
      ? ' Once your module has passed, your code is compared with it too.'
      : '';
    const words = next ? `You have passed ${nameOf(this.#stage)}.` : 'You have passed every stage.';
    const href = next ? `#stage=${next.id}` : (lab?.href ?? 'index.html');
    const label = next ? `Go to ${nameOf(next)}` : lab ? 'Next lab' : 'All lessons';
    fill(
      one('#passed'),
      markup`<p class="banner solved"><b>${words}${remark}</b><a class="button primary" href="${href}">${label} →</a></p>`,
    );
  }
}

const reveal = (): void => one('#outcome').scrollIntoView({ block: 'nearest' });
