/**
 * A lab's page. The URL selects the stage. Drafts never come from a link, and run only in a worker.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import { isWritten, type LabStage, labSeed } from '../../scripts/new/lab-stage.ts';
import { codeView } from '../page/passage-view.ts';
import type { CheckResult } from '../player/check-edits.ts';
import { subjects } from '../player/check-lab.ts';
import { withoutPrefixes } from '../player/check-module.ts';
import type { ProtocolData } from '../player/data.ts';
import { isSpecification } from '../player/edits.ts';
import { readAddress } from './address.ts';
import { type Basis, isCurrent } from './basis.ts';
import { showChecks, showError } from './checks.ts';
import { all, fill, onClick, one } from './dom.ts';
import { DraftEditor, storageStatus } from './draft-editor.ts';
import { linesOfFrame } from './lab-marks.ts';
import { Progress } from './lab-progress.ts';
import { ResultPanel } from './result-panel.ts';
import { onOtherTabs } from './storage.ts';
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
  readonly #results: ResultPanel;
  #stage: LabStage;
  /** The result on screen is a pass. */
  #hasPassed = false;

  /** editor.js must be loaded. */
  constructor(data: ProtocolData) {
    this.#data = data;
    this.#stages = data.stages ?? [];
    this.#course = this.#stages.toSorted((a, b) => a.part - b.part);
    this.#module = this.#stages.find(({ id }) => id === 'module') as LabStage;
    this.#stage = this.#module;
    this.#progress = new Progress(data.name);
    this.#editor = new DraftEditor(one('.editor'), {
      drafts: this.#progress,
      status: one('#stored'),
      onChange: () => this.#update(),
    });
    this.#results = new ResultPanel(one('#results'), {
      textOf: (file) => this.#textOf(file),
      markError: ({ file, line }) =>
        file === this.#stage.file && this.#editor.editor.markError(line),
      goTo: ({ file, line }) => {
        const stage = this.#course.find((each) => each.file === file);
        if (file !== this.#stage.file && stage !== undefined) this.#open(stage);
        this.#editor.goTo(line);
      },
    });
    one<HTMLButtonElement>('#check').disabled = false;
    one('#check').onclick = () => void this.#check();
    one('#walk').onclick = () => void this.#walk();
    one('#reset').onclick = () => this.#reset();
    onClick(one('.bench'), 'load', (file) => this.#load(file));
    onClick(one('#passed'), 'again', () => void this.#checkOutdated());
    addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
      if (key === 'Enter' && (ctrlKey || metaKey)) void this.#check();
    });
    onOtherTabs(() => this.#update());
    addEventListener('hashchange', () => {
      this.follow();
      one('.stages').scrollIntoView({ block: 'nearest' });
    });
  }

  #given(file: string): string {
    return new Map(this.#data.texts).get(file) ?? '';
  }

  /** Undefined for a file that the learner does not edit. */
  #textOf(file: string): string | undefined {
    if (file === this.#editor.file) return this.#editor.text;
    if (!this.#stages.some((stage) => stage.file === file)) return undefined;
    return this.#progress.draft(file) ?? this.#given(file);
  }

  get #moduleText(): string {
    return this.#textOf(this.#module.file) ?? '';
  }

  get #hasModule(): boolean {
    return isWritten(this.#moduleText, this.#given(this.#module.file));
  }

  /** The module has the index of the stage "Write the action" of versions up to 0.3.0. */
  #tick(stage: LabStage): ReturnType<Progress['tick']> {
    const isOther = stage === this.#module && this.#progress.results.module === undefined;
    return isOther ? undefined : this.#progress.tick(this.#stages.indexOf(stage));
  }

  /** The first stage that no draft has passed. */
  get #unsolved(): LabStage | undefined {
    return this.#course.find((stage) => this.#tick(stage) === undefined);
  }

  get #outdated(): readonly LabStage[] {
    return this.#course.filter((stage) => this.#tick(stage) === 'outdated');
  }

  #open({ id }: LabStage): void {
    history.pushState(null, '', `#stage=${id}`);
    this.follow();
  }

  follow(): void {
    const wanted = readAddress(location.hash).stage;
    const linked = this.#stages.find(({ id }) => id === wanted) ?? this.#stages[Number(wanted) - 1];
    this.#stage = linked ?? this.#unsolved ?? (this.#course[0] as LabStage);
    const { id, file, part } = this.#stage;
    history.replaceState(null, '', `#stage=${id}`);
    for (const task of all('.task')) task.hidden = task.dataset.stage !== id;
    for (const help of all('.help')) help.hidden = !help.dataset.for?.split(' ').includes(file);
    one('#file').textContent = file;
    one('#walk').hidden = part !== 1;
    this.#editor.open(file, this.#given(file));
    this.#clear();
    document.body.dataset.shows = location.hash;
  }

  #clear(): void {
    this.#results.clear();
    this.#hasPassed = false;
    this.#editor.editor.mark(undefined);
    this.#update();
  }

  /** Brings everything that depends on the drafts up to date. */
  #update(): void {
    this.#results.update();
    for (const stage of this.#stages) {
      const link = one(`.stages [data-stage="${stage.id}"]`);
      const tick = this.#tick(stage);
      link.ariaCurrent = stage === this.#stage ? 'step' : null;
      link.classList.toggle('solved', tick === 'current');
      one('i', link).textContent = tick === 'outdated' ? 'edited since it passed' : '';
    }
    const isPass = this.#hasPassed && this.#results.isCurrent;
    fill(one('#passed'), isPass ? this.#congratulation() : undefined);
    if (this.#stage.part === 2) fill(one('#module'), codeView(this.#moduleText.trim(), 'tla'));
  }

  #markStored(): void {
    one('#stored').textContent = storageStatus();
    this.#update();
  }

  #reset(): void {
    const { file } = this.#stage;
    if (!confirm(`Discard your changes to ${file}?`)) return;
    const { passed, regressions } = this.#progress.results;
    const isOther = (stage: number): boolean => this.#stages[stage]?.file !== file;
    // The learner can undo this edit.
    this.#editor.editor.replace(this.#given(file));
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
    const { transpile, withProbes } = globalThis.lockstepEditor;
    const compiled = withProbes(file, await transpile(file, text));
    return { ...data, texts, modules: [...new Map(data.modules).set(file, compiled)] };
  }

  async #walk(): Promise<void> {
    this.#clear();
    this.#results.begin([this.#stage.file]);
    await showWalk(one('#results'), await this.#drafted(), this.#stage.check, withoutPrefixes);
    reveal();
  }

  /** Resolves to true if the present drafts have passed. */
  async #check(): Promise<boolean> {
    const stage = this.#stage;
    const draft = { file: stage.file, text: this.#editor.text };
    const { regressions } = this.#progress.results;
    const isCompared = stage.part === 2 && this.#hasModule;
    const moduleState = this.#tick(this.#module) === 'current' ? 'passed' : 'edited';
    this.#clear();
    // Code that passes alone has to be compared once the module is edited.
    const basis = this.#results.begin([
      stage.file,
      ...(stage.part === 2 ? [this.#module.file] : []),
    ]);
    const data = await this.#drafted().catch((error: Error) => showError(one('#results'), error));
    reveal();
    if (!data) return false;
    const plan = {
      stage: this.#stages.indexOf(stage),
      seed: labSeed,
      regressions,
      module: isCompared ? moduleState : undefined,
    } as const;
    const checking = showChecks(one('#results'), data, plan, (frame) => {
      // The line of an error stays marked.
      if (this.#results.isCurrent && !document.querySelector('.results .error'))
        this.#editor.editor.mark(linesOfFrame(frame, draft, data.classes ?? {}));
    });
    reveal();
    const failed = await checking;
    if (failed?.verdict === 'unknown') return false;
    this.#record(stage, failed, basis);
    this.#hasPassed = !failed;
    this.#markStored();
    if (!this.#results.isCurrent) return false;
    reveal();
    return !failed;
  }

  /** Ends at the first stage that fails. */
  async #checkOutdated(): Promise<void> {
    for (const stage of this.#outdated) {
      this.#open(stage);
      if (!(await this.#check())) return;
    }
  }

  #record(stage: LabStage, failed: CheckResult | undefined, basis: Basis): void {
    const { passed, bases, regressions, module } = this.#progress.results;
    const index = this.#stages.indexOf(stage);
    // Code passes its comparison only with a module that passes too.
    const text = failed ? undefined : basis[this.#module.file];
    const moduleText = text && isWritten(text, this.#given(this.#module.file)) ? text : undefined;
    // The front page has only the stored drafts to compare a basis with.
    if (text !== undefined && this.#progress.draft(this.#module.file) === undefined)
      this.#progress.setDraft(this.#module.file, text);
    const earned: Record<number, Basis> = {
      ...(!failed && { [index]: basis }),
      ...(moduleText !== undefined && {
        [this.#stages.indexOf(this.#module)]: { [this.#module.file]: moduleText },
      }),
    };
    // A failure says nothing about other drafts, whose pass counts again if the edit is undone.
    const isRefuted = bases[index] === undefined || isCurrent(bases[index], (file) => basis[file]);
    const stays = (each: number): boolean => !(each in earned) && !(each === index && isRefuted);
    const script = failed?.subject === subjects.regressions ? undefined : failed?.script;
    this.#progress.setResults({
      passed: [...passed.filter(stays), ...Object.keys(earned).map(Number)],
      bases: { ...bases, ...earned },
      regressions: [...(script ? [{ ...script, stage: index }] : []), ...regressions].slice(
        0,
        regressionsMax,
      ),
      module: moduleText ?? module,
    });
  }

  #congratulation(): Markup {
    const nameOf = ({ id }: LabStage): string => (/\d/.test(id) ? `stage ${id}` : `the ${id}`);
    const banner = (words: string, onward: Markup): Markup =>
      markup`<p class="banner solved"><b>${words}</b>${onward}</p>`;
    const link = (href: string, label: string): Markup =>
      markup`<a class="button primary" href="${href}">${label} →</a>`;
    const passed = `You have passed ${nameOf(this.#stage)}.`;
    const unsolved = this.#unsolved;
    if (unsolved !== undefined) {
      const next = this.#course[this.#course.indexOf(this.#stage) + 1] ?? unsolved;
      const isAlone = this.#stage.part === 2 && !this.#hasModule;
      const remark = isAlone
        ? ' Once you have edited your module, your code is compared with it too.'
        : '';
      return banner(passed + remark, link(`#stage=${next.id}`, `Go to ${nameOf(next)}`));
    }
    const outdated = this.#outdated.map(nameOf);
    if (outdated.length > 0)
      return banner(
        `${passed} You have edited your drafts since they passed ${outdated.join(', ')}.`,
        markup`<button type="button" class="primary" data-again>Check again</button>`,
      );
    const lab = document.querySelector<HTMLAnchorElement>('[rel=next]');
    const onward = lab ? link(lab.href, 'Next lab') : link('index.html', 'All lessons');
    return banner('You have passed every stage.', onward);
  }
}

const reveal = (): void => one('#outcome').scrollIntoView({ block: 'nearest' });
