/** The small figures with sliders on the pages of ideas. They need no protocol. */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import { plural } from '../player/words.ts';

interface Toy {
  /** The sliders share one scale, from 1 to `scale`. */
  readonly scale: number;
  readonly sliders: readonly (readonly [
    label: string,
    min: number,
    max: number,
    initial: number,
  ])[];
  readonly title: string;
  result(values: readonly number[]): Markup;
}

const verdict = (isGood: boolean, text: string): Markup =>
  markup`<p class="banner ${isGood ? 'fixed' : 'lost'}">${text}</p>`;

const quorums: Toy = {
  title: 'A write and a read, as far apart as they can be',
  scale: 7,
  sliders: [
    ['N: replicas', 1, 7, 5],
    ['W: a write waits for', 1, 7, 3],
    ['R: a read waits for', 1, 7, 2],
  ],
  result([n = 0, w = 0, r = 0]) {
    const sizes = `N = ${n}, W = ${w}, R = ${r}.`;
    if (Math.max(w, r) > n) return verdict(false, `${sizes} A quorum cannot be larger than N.`);
    const replicas = Array.from(
      { length: n },
      (_, i) =>
        markup`<li class="${i < w && 'written'}${i >= n - r && ' read'}"><b>${i < w ? 'new' : 'old'}</b>${i >= n - r && 'read'}</li>`,
    );
    const overlap =
      r + w > n
        ? `The read meets the write at ${plural(r + w - n, 'replica')}.`
        : 'The read can miss the write.';
    return markup`<ol class="replicas">${replicas}</ol>${verdict(r + w > n, `${sizes} ${overlap} Writes go on with ${n - w} down, and reads with ${n - r}.`)}`;
  },
};

const linearizability: Toy = {
  title: 'x begins as 0. Move the point in each bar, until the order explains both reads',
  scale: 100,
  sliders: [
    ['Alice writes 1', 10, 90, 15],
    ['Bob reads 1', 1, 60, 30],
    ['Carol reads 0', 40, 100, 80],
  ],
  result([write = 0, bob = 0, carol = 0]) {
    if (bob <= write)
      return verdict(false, "Bob's point is not after the write, so he cannot read 1.");
    if (carol >= write)
      return verdict(false, "Carol's point is not before the write, so she cannot read 0.");
    return verdict(
      true,
      "Carol, Alice, Bob: the history is linearizable. If Carol had begun after the end of Bob's read, no points would do.",
    );
  },
};

const cap: Toy = {
  title: 'Five replicas. Alice writes at the first, and then Bob reads at the last',
  scale: 5,
  sliders: [
    ["Replicas on Alice's side", 1, 5, 3],
    ['A call waits for', 1, 5, 1],
  ],
  result([side = 0, quorum = 0]) {
    const isWhole = side === 5;
    const writes = side >= quorum;
    const reads = isWhole || 5 - side >= quorum;
    const replicas = Array.from(
      { length: 5 },
      (_, i) =>
        markup`${i === side && markup`<li class="split" aria-label="partition"></li>`}<li class="${writes && i < side && 'written'}"><b>${writes && i < side ? 'new' : 'old'}</b>${i === 0 && 'Alice'}${i === 4 && 'Bob'}</li>`,
    );
    const waiting = writes ? 'Bob waits' : reads ? 'Alice waits' : 'Both wait';
    const text = isWhole
      ? 'No partition: both get an answer, and the write can reach every replica.'
      : writes && reads
        ? "Available, but not consistent: both get an answer, and Bob misses Alice's write."
        : `Consistent in this run, but not available. ${waiting} until the network heals.`;
    return markup`<ol class="replicas">${replicas}</ol><p class="banner">A call waits for ${plural(quorum, 'replica')}. ${text}</p>`;
  },
};

const clocks: Toy = {
  title: 'Alice writes, and then Bob. The store keeps the write with the later timestamp',
  scale: 100,
  sliders: [
    ['Bob writes later by', 1, 100, 20],
    ['His clock is behind by', 1, 100, 50],
  ],
  result([gap = 0, skew = 0]) {
    const stamps = `Alice stamps her write 100 ms. Bob writes ${gap} ms later, and stamps his ${100 + gap - skew} ms.`;
    const wrong = gap === skew ? 'The timestamps give no order.' : 'The newer write is lost.';
    return verdict(gap > skew, `${stamps} ${gap > skew ? 'The newer write wins.' : wrong}`);
  },
};

/** By the name of the idea. */
export const toys: ReadonlyMap<string, Toy> = new Map(
  Object.entries({ quorums, linearizability, cap, clocks }),
);

export function toyView(name: string): Markup | undefined {
  const toy = toys.get(name);
  if (toy === undefined) return undefined;
  const share = (length: number): number => length / (toy.scale - 1);
  const sliders = toy.sliders.map(
    ([label, min, max, initial]) =>
      markup`<label>${label}<input type="range" min="${min}" max="${max}" value="${initial}" autocomplete="off" style="--from:${share(min - 1)};--length:${share(max - min)}"></label>`,
  );
  return markup`<figure class="toy" data-toy="${name}"><b>${toy.title}</b>${sliders}<div aria-live="polite">${toy.result(toy.sliders.map(([, , , initial]) => initial))}</div></figure>`;
}
