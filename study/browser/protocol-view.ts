/**
 * The controller of a protocol's page: renders what the URL selects, and turns the reader's actions
 * into URLs.
 */
import type { Model } from '../../harness/conformance/model.ts';
import { markup } from '../../harness/conformance/report/markup.ts';
import { diagramView, headsView, rowHeight } from '../page/diagram-view.ts';
import { optionsView, refusalsView, sentenceView, stepView } from '../page/step-view.ts';
import type { ProtocolData } from '../player/data.ts';
import { type Diagram, diagramOf } from '../player/diagram.ts';
import type { Play, Player } from '../player/player.ts';
import { refusalsAt, type StepDetails, stepDetailsOf } from '../player/step-details.ts';
import { type Address, packEvents, readAddress, runOf, writeAddress } from './address.ts';
import { bannerView, searchView } from './banner-view.ts';
import { type ChosenRun, chosenRun } from './chosen-run.ts';
import { askModelChecker } from './model-checker.ts';

interface Shown {
  readonly address: Address;
  readonly play: Play;
  readonly diagram: Diagram;
  details: StepDetails;
  /** The URL named a run that does not exist, so any new URL reloads the run. */
  readonly isLost: boolean;
}

const at = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;

export async function showProtocol(player: Player): Promise<void> {
  const page = new ProtocolView(player);
  await page.follow();
  page.listen();
  document.body.dataset.ready = 'true';
}

class ProtocolView {
  readonly #player: Player;
  readonly #data: ProtocolData;
  #shown: Shown | undefined;
  #waiting: ReturnType<typeof setTimeout> | undefined;

  constructor(player: Player) {
    this.#player = player;
    this.#data = player.data;
  }

  /** Renders what the URL selects, or the first scenario if that does not exist. */
  async follow(): Promise<void> {
    const wanted = readAddress(location.hash);
    const isNew =
      this.#shown === undefined ||
      this.#shown.isLost ||
      runOf(wanted) !== runOf(this.#shown.address);
    if (isNew) {
      const run = await chosenRun(this.#player, wanted);
      if (runOf(readAddress(location.hash)) !== runOf(wanted)) return; // A newer URL took over.
      this.#begin(run, wanted.step);
    }
    const { details } = this.#shown as Shown;
    this.#show(isNew ? details.index : (wanted.step ?? 1) - 1);
    if (isNew && document.body.dataset.ready !== undefined) bringIntoView(at('stage'));
  }

  /** Renders the parts that are the same for all steps of a run. */
  #begin({ address, bug, play, isLost }: ChosenRun, step: number | undefined): void {
    const isPlanted = bug !== undefined;
    const diagram = diagramOf(play);
    const last = play.run.steps.length;
    const isNoticed = address.path === undefined ? isPlanted : address.end === 'settled';
    const first = isNoticed ? last : 1;
    const index = Math.min(isLost ? 1 : (step ?? first), last) - 1;
    const details = stepDetailsOf(this.#data, play, index);
    this.#shown = { address, play, diagram, details, isLost };
    // Read link positions before changing the DOM. Reading them afterwards would force a layout of
    // the whole page.
    const all = document.getElementById('all');
    if (all !== null) unfold(all, false);
    mark('.stories a', address.story);
    mark('.bugs a', address.bug);
    const href = (row: number) => writeAddress({ ...address, step: row + 1 });
    at('diagram').innerHTML = diagramView(diagram, this.#data.phases, href).text;
    at('banner').innerHTML = bannerView(address, bug, isLost).text;
    at<HTMLInputElement>('range').max = String(last);
    document.body.dataset.kind = isPlanted ? 'broken' : 'honest';
    // The copied command would run the code without the planted bug.
    at('replay').hidden = isPlanted;
  }

  #show(wanted: number): void {
    const shown = this.#shown as Shown;
    const { play, diagram } = shown;
    const index = Math.max(0, Math.min(wanted, play.run.steps.length - 1));
    if (shown.details.index !== index) shown.details = stepDetailsOf(this.#data, play, index);
    const { details } = shown;
    const focused = document.activeElement?.getAttribute('data-key');
    at('heads').innerHTML = headsView(diagram, index, this.#data.phases).text;
    at('sentence').innerHTML = sentenceView(details).text;
    at('moment').innerHTML = stepView(details).text;
    at('options').innerHTML = (optionsView(details.options) ?? markup``).text;
    this.#refuseLater(shown);
    if (focused) refocus(focused);
    at<HTMLInputElement>('range').value = String(index + 1);
    at<HTMLButtonElement>('back').disabled = index === 0;
    at<HTMLButtonElement>('forth').disabled = index === details.count - 1;
    showRow(index);
    document.body.dataset.shows = writeAddress({ ...shown.address, step: index + 1 });
    history.replaceState(null, '', writeAddress({ ...shown.address, step: index + 1 }));
  }

  /**
   * Debounces the list of disabled actions, which is slow to compute, while the reader steps
   * quickly.
   */
  #refuseLater({ play, details }: Shown): void {
    clearTimeout(this.#waiting);
    this.#waiting = setTimeout(() => {
      const refusals = refusalsAt(this.#data, play, details.index);
      at('refusals').innerHTML = (refusalsView(details.node, refusals) ?? markup``).text;
    }, 120);
  }

  #go(by: number): void {
    if (this.#shown !== undefined) this.#show(this.#shown.details.index + by);
  }

  listen(): void {
    addEventListener('hashchange', () => void this.follow());
    at('back').onclick = () => this.#go(-1);
    at('forth').onclick = () => this.#go(1);
    const range = at<HTMLInputElement>('range');
    range.oninput = () => this.#show(Number(range.value) - 1);
    const all = document.getElementById('all');
    if (all !== null) all.onclick = () => unfold(all, all.getAttribute('aria-expanded') !== 'true');
    at('share').onclick = () => void copyFrom(at('share'), location.href);
    at('replay').onclick = () => void copyFrom(at('replay'), this.#command());
    addEventListener('keydown', (event) => this.#press(event));
    at('options').onclick = ({ target }) => {
      const button = (target as Element).closest<HTMLElement>('[data-option]');
      if (button !== null) void this.#take(Number(button.dataset.option));
    };
    at('banner').onclick = ({ target }) => {
      if ((target as Element).closest('[data-ask]') !== null) void this.#ask();
    };
    const view = at('moment');
    view.onpointerover = ({ target }) => {
      view.dataset.lit =
        (target as Element).closest<HTMLElement>('[data-category]')?.dataset.category ?? '';
    };
    view.onpointerleave = () => {
      view.dataset.lit = '';
    };
  }

  #press(event: KeyboardEvent): void {
    const { key, target } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || target instanceof HTMLInputElement)
      return;
    const { details } = this.#shown as Shown;
    const steps = new Map([
      ['ArrowRight', 1],
      ['ArrowLeft', -1],
      ['Home', -details.index],
      ['End', details.count - 1 - details.index],
    ]);
    const by = steps.get(key);
    if (by === undefined) return;
    event.preventDefault();
    this.#go(by);
  }

  /** Takes an alternative event. From there on, the run is the reader's own. */
  async #take(option: number): Promise<void> {
    const { play, details, address } = this.#shown as Shown;
    const chosen = details.options[option];
    if (chosen === undefined) return;
    if (chosen.isNext) return this.#go(1);
    const before = play.run.steps.slice(0, details.index + 1).map(({ event }) => event);
    const path = await packEvents([...before, chosen.event]);
    const bug = address.bug === undefined ? {} : { bug: address.bug };
    const variation = address.variation === undefined ? {} : { variation: address.variation };
    location.hash = writeAddress({ ...bug, ...variation, path, step: details.index + 2 });
  }

  /** The command that replays the run up to this step. */
  #command(): string {
    const { play, details } = this.#shown as Shown;
    const events = play.run.steps.slice(0, details.index + 1).map(({ event }) => event);
    const { variation } = play.session.scope as Partial<Model['replay']>;
    const run = variation === undefined ? events : { ...variation, events };
    return `${at('replay').dataset.command} '${JSON.stringify(run).replaceAll("'", "'\\''")}'`;
  }

  async #ask(): Promise<void> {
    const bug = this.#data.bugs.find(({ slug }) => slug === this.#shown?.address.bug);
    if (bug?.spec === undefined) return;
    const { texts, roots } = this.#data;
    const place = at('search');
    place.innerHTML = markup`<p class="searching">Searching all states …</p>`.text;
    const answer = await askModelChecker({ data: { texts, roots }, config: bug.spec.config });
    if (place.isConnected) place.innerHTML = searchView(answer).text;
  }
}

async function copyFrom(button: HTMLElement, text: string): Promise<void> {
  const words = button.textContent;
  try {
    await navigator.clipboard.writeText(text);
    button.textContent = 'Copied';
    setTimeout(() => {
      button.textContent = words;
    }, 1500);
  } catch {
    // Without clipboard access, let the reader copy the text.
    prompt('Copy this:', text);
  }
}

function mark(links: string, slug: string | undefined): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>(links)) {
    if (link.hash.split('=')[1] !== slug) link.removeAttribute('aria-current');
    else {
      link.setAttribute('aria-current', 'true');
      const row = link.closest('ol');
      if (row !== null)
        row.scrollLeft = link.offsetLeft - row.clientWidth / 2 + link.clientWidth / 2;
    }
  }
}

/** Shows the scenarios as a single row, or expanded into a list. */
function unfold(button: HTMLElement, isOpen: boolean): void {
  button.setAttribute('aria-expanded', String(isOpen));
  button.textContent = isOpen ? 'Fewer' : `All ${document.querySelectorAll('.stories li').length}`;
}

/** The list of bugs is far below the player, so scroll back to the player. */
function bringIntoView(stage: HTMLElement): void {
  const { top } = stage.getBoundingClientRect();
  if (top < 0 || top > innerHeight / 2) stage.scrollIntoView({ block: 'start' });
}

function refocus(key: string): void {
  const again = [...document.querySelectorAll<HTMLElement>('[data-key]')];
  again.find((element) => element.dataset.key === key)?.focus({ preventScroll: true });
}

/**
 * Moves the highlight and the dimming to this row, and marks the messages sent or received in it.
 */
function showRow(index: number): void {
  const diagram = at('diagram');
  diagram.style.setProperty('--at', String(index));
  for (const arrow of diagram.querySelectorAll<SVGElement>('.arrow')) {
    arrow.classList.toggle('hot', arrow.dataset.rows?.split(' ').includes(String(index)) === true);
  }
  for (const [row, link] of diagram.querySelectorAll('.rows a').entries()) {
    if (row === index) link.setAttribute('aria-current', 'step');
    else link.removeAttribute('aria-current');
  }
  const top = index * rowHeight;
  const { scrollTop, clientHeight } = diagram;
  if (top < scrollTop + 2 * rowHeight || top > scrollTop + clientHeight - 4 * rowHeight) {
    diagram.scrollTop = top - clientHeight / 2;
  }
}
