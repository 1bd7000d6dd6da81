/** Explains an operator of TLA+ without a mouse: on a tap, or with Enter in a focused block. */
import { markup } from '../../harness/lib/markup.ts';
import { all, fill } from './dom.ts';

const operator = '.word[title]';

export function explainOperators(): void {
  const note = Object.assign(document.createElement('p'), { id: 'meaning', role: 'status' });
  document.body.append(note);
  let current: HTMLElement | undefined;
  const explain = (word: HTMLElement | undefined): void => {
    current?.classList.remove('explained');
    current = word;
    word?.classList.add('explained');
    fill(note, word && markup`<code>${word.textContent ?? ''}</code> ${word.title}`);
  };
  addEventListener('click', ({ target }) =>
    explain((target as Element).closest<HTMLElement>(operator) ?? undefined),
  );
  addEventListener('focusout', () => explain(undefined));
  addEventListener('focusin', ({ target }) => {
    if ((target as Element).matches(`pre:focus-visible:has(${operator})`))
      note.textContent = 'Press Enter to have each operator explained.';
  });
  addEventListener('keydown', ({ key, target }) => {
    if (key === 'Escape') explain(undefined);
    if (key !== 'Enter' || !(target as Element).matches('pre')) return;
    const words = all(operator, target as Element);
    const distinct = words.filter(
      (word) => word === words.find(({ title }) => title === word.title),
    );
    explain(distinct[distinct.findIndex(({ title }) => title === current?.title) + 1]);
  });
}
