/**
 * The stepper of a lesson's figure. The first figure of a page plays by itself, and a fault
 * continues the run in Explore.
 */
import type { Figure } from '../player/figure.ts';
import type { Play } from '../player/player.ts';
import { packEvents, readAddress, writeAddress } from './address.ts';
import { mayMove, one } from './dom.ts';
import { atCluster } from './faults.ts';
import { Stepper, type StepperOptions } from './stepper.ts';

interface Shown extends Pick<StepperOptions, 'onMove'> {
  readonly play: Play;
  readonly playback: Figure;
}

export function showFigure(figure: HTMLElement, { play, playback, ...options }: Shown): Stepper {
  const stepper: Stepper = new Stepper(one('.stepper', figure), {
    ...options,
    async onFault(target) {
      stepper.pause();
      const steps = play.run.steps.slice(0, (playback.stops[stepper.stop] ?? 0) + 1);
      const choice = atCluster(play.session.scope, steps.at(-1)?.after ?? play.run.initial, target);
      if (typeof choice === 'string') return one('.key span', figure).replaceChildren(choice);
      const events = [...steps.map(({ event }) => event), ...choice];
      const url = new URL(one<HTMLAnchorElement>('figcaption a', figure).href);
      const { bug } = readAddress(url.hash);
      url.hash = writeAddress({ bug, path: await packEvents(events), step: `${events.length}` });
      location.assign(url);
    },
  });
  // The last frame is usually the tallest. With its height, the text below stays in place.
  stepper.show(playback, playback.length - 1);
  figure.style.setProperty('--tallest', `${one('.scene', figure).offsetHeight}px`);
  stepper.go(0);
  if (figure === one('figure.run') && mayMove()) playInView(figure, stepper);
  return stepper;
}

/** Plays whenever the cluster comes into view, until the reader takes over. */
function playInView(figure: HTMLElement, stepper: Stepper): void {
  const observer = new IntersectionObserver(
    (entries) => (entries.at(-1)?.isIntersecting ? stepper.playFromStart() : stepper.pause()),
    { rootMargin: '0px 0px -80px' },
  );
  observer.observe(one('.pictures', figure));
  for (const type of ['pointerdown', 'keydown'])
    figure.addEventListener(type, () => observer.disconnect(), { capture: true });
}
