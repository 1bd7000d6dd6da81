/**
 * The picture of sagas: the steps of each in their order, and what each company has done for them.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Availability, Ending, Operation } from '../../impl/saga/message.ts';
import { sagasIn } from './mapping.ts';
import { retriable, stepFor } from './scopes.ts';

const marks: Readonly<Record<string, Cell>> = {
  held: { text: 'held', group: 2, tone: 'pending' },
  final: { text: 'done', group: 0, tone: 'solid' },
  refused: { text: 'refused' },
  conflict: { text: 'conflict' },
  returned: { text: 'undone', group: 1 },
  void: { text: 'tombstone', group: 1 },
};

const markOf = (mark: string | undefined, phase: string): Cell | undefined =>
  mark === 'held' && phase === 'cancelled'
    ? { text: 'still held', tone: 'bad' }
    : marks[mark ?? ''];

const phases: Readonly<Record<string, string>> = {
  forward: 'going forward',
  paid: 'past the pivot',
  back: 'going back',
};

/** The bank's items are two credit cards. */
const nameOf = (item: string): string =>
  item.replace(/gold|silver/, 'card').replace('flight', 'seat');

function picture(world: World): readonly Widget[] {
  const begun = sagasIn(world).filter(({ phase }) => phase !== 'new');
  const sagas = begun.filter((saga) => saga.phase in phases || saga === begun.at(-1));
  const steps = sagas.flatMap(({ plan, did, phase }) =>
    plan.flatMap((item, step) => {
      const mark = markOf(did[step], phase);
      return mark
        ? { ...mark, text: `${nameOf(item)} ${mark.text}`, at: stepFor(item).company }
        : [];
    }),
  );
  const companies = ['airline', 'hotel', 'bank'].map((label) => ({
    label,
    cells: steps.filter(({ at }) => at === label),
  }));
  const agency = {
    label: 'agency',
    cells: sagas.map(({ phase }) => ({ text: phases[phase] ?? phase })),
  };
  const plans = sagas.map(({ plan, did, phase }): Widget => {
    const pivot = plan.findLastIndex((item) => !retriable.includes(item));
    const rows = plan.map((item, step) => ({
      label: `${step + 1}. ${nameOf(item)}`,
      note: step === pivot ? 'pivot' : step < pivot ? 'compensatable' : 'retriable',
      cells: [markOf(did[step], phase) ?? { text: '–' }],
    }));
    return { kind: 'queue', title: 'The steps of the trip', rows };
  });
  return [{ kind: 'nodes', title: '', rows: [agency, ...companies] }, ...plans];
}

export const lesson: Lesson = {
  picture,
  upperNodes: ['alice', 'bob', 'carol', 'agency'],
  operationText: (operation: Operation) =>
    operation.type === 'look'
      ? `look at ${operation.item}`
      : `book ${operation.trip.map(({ item }) => nameOf(item)).join(', ')}`,
  outputText: (output: Ending | Availability) => ('result' in output ? output.result : undefined),
};
