/**
 * The entry point of study.js, for the page of a protocol. The URL fragment selects the view, so the browser's history
 * works. In a worker, the same script runs the checks.
 */
import { markup } from '../../harness/conformance/report/markup.ts';
import { readAddress, viewOf } from './address.ts';
import { all, fill, isTyping, onClick, one } from './dom.ts';
import { showExercises } from './exercises.ts';
import { Explore } from './explore.ts';
import { startLesson } from './lesson.ts';
import { protocolData, protocolPlayer } from './protocol.ts';
import { loadScript, once } from './scripts.ts';
import { Workbench } from './workbench.ts';
import { serveRequests } from './worker.ts';

const explore = once(async () => new Explore(await protocolPlayer()));

const workbench = once(async () => {
  const [data] = await Promise.all([protocolData(), loadScript('editor.js')]);
  return new Workbench(data);
});

/** How far the reader had scrolled in the lesson. */
let lessonScroll = 0;

async function follow(): Promise<void> {
  const { hash } = location;
  const address = readAddress(hash);
  const view = viewOf(address);
  const isOther = one(`#view-${view}`).hidden;
  if (isOther && !one('#view-lesson').hidden) lessonScroll = scrollY;
  for (const each of all('main > *')) each.hidden = each.id !== `view-${view}`;
  // A planted bug is played in the Explore view, but the reader has come from the list.
  const current = address.bug === undefined ? view : 'bugs';
  for (const tab of all<HTMLAnchorElement>('.tabs a'))
    tab.ariaCurrent = tab.hash === `#view=${current}` ? 'page' : null;
  if (isOther) scrollTo(0, view === 'lesson' ? lessonScroll : 0);
  if (hash.startsWith('#s-')) document.getElementById(hash.slice(1))?.scrollIntoView();
  const controller =
    view === 'explore' ? await explore() : view === 'code' ? await workbench() : undefined;
  if (location.hash !== hash) return;
  if (controller !== undefined) return controller.follow(address);
  if (view === 'exercises') await showExercises();
  document.body.dataset.shows = hash;
}

function start(): void {
  const keys = one<HTMLDialogElement>('#keys');
  fill(one('#view-exercises'), markup`<p class="waiting">Loading the exercises …</p>`);
  addEventListener('hashchange', () => void follow());
  addEventListener('keydown', (event) => {
    if (event.key === '?' && !isTyping(event) && !keys.open) keys.showModal();
  });
  onClick(one('#view-explore .tools'), 'do', () => keys.showModal());
  void follow();
  startLesson();
}

if (typeof document === 'undefined') serveRequests();
else start();
