/**
 * A company and its database. It carries out each command once, however often and however late it arrives. What a saga has
 * taken is held until the saga has ended: it is neither free nor sold, and who needs to know which has to wait.
 */

import { mapValues, withEntry } from '../lib/collections/sorted-map.ts';
import { persist, send } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import type {
  Availability,
  CompanyRecord,
  CompanySnapshot,
  Mark,
  Message,
  MessageOf,
  SagaEffect,
  StepId,
} from './message.ts';

export interface Company {
  readonly self: NodeId;
  readonly shelf: ReadonlyMap<string, Availability>;
  /** What became of each step, in the order in which they came here. */
  readonly steps: readonly CompanyRecord[];
  /** Sagas before this one have ended, and are forgotten. */
  readonly oldest: number;
}

type Command = MessageOf<'Take' | 'GiveBack' | 'Confirm'>;
type CompanyStep = Step<Company, SagaEffect> | undefined;

/** @spec Saga!Take */
export function take(state: Company, command: MessageOf<'Take'>): CompanyStep {
  const { item, amount, isPivot } = command;
  if (markOf(state, command) !== undefined) return undefined;
  if (amount > availabilityOf(state, item).free) return undefined;
  return write(state, command, isPivot ? 'final' : 'held');
}

/**
 * What other sagas hold may come back, so a step that needs it gets no answer, and comes again.
 * @spec Saga!Refuse
 */
export function refuse(state: Company, command: MessageOf<'Take'>): CompanyStep {
  if (markOf(state, command) !== undefined) return undefined;
  if (command.amount <= obtainable(state, command, (saga) => saga !== command.saga))
    return undefined;
  return write(state, command, 'refused');
}

/**
 * A pivot cannot time out. So it waits only for older sagas, and two pivots never wait for each other.
 * @spec Saga!Conflict
 */
export function conflict(state: Company, command: MessageOf<'Take'>): CompanyStep {
  if (!command.isPivot) return undefined;
  if (markOf(state, command) !== undefined) return undefined;
  if (command.amount <= obtainable(state, command, (saga) => saga < command.saga)) return undefined;
  return write(state, command, 'conflict');
}

/** How many of the item are free if these sagas give back what they hold. */
function obtainable(
  state: Company,
  { item }: Command,
  givesBack: (saga: number) => boolean,
): number {
  return state.steps
    .filter((step) => step.item === item && step.mark === 'held' && givesBack(step.saga))
    .reduce((sum, { amount }) => sum + amount, availabilityOf(state, item).free);
}

/**
 * The compensation. Where there is nothing to undo, the command is still under way: the mark keeps it from being done.
 * @spec Saga!GiveBack
 */
export function giveBack(state: Company, command: MessageOf<'GiveBack'>): CompanyStep {
  const mark = markOf(state, command);
  if (mark === undefined) return write(state, command, 'void');
  return mark === 'held' ? write(state, command, 'returned') : undefined;
}

/** @spec Saga!Confirm */
export function confirm(state: Company, command: MessageOf<'Confirm'>): CompanyStep {
  return markOf(state, command) === 'held' ? write(state, command, 'final') : undefined;
}

/** The mark and the item's count are one transaction. */
function write(state: Company, command: Command, mark: Mark): CompanyStep {
  const { saga, step, item, amount } = command;
  const record = { mark, saga, step, item, amount, oldest: state.oldest };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), ...answer(next, command)] };
}

const closed = {
  returned: 'Closed',
  void: 'Closed',
  refused: 'Closed',
  conflict: 'Closed',
} as const;
const answers: {
  readonly [Type in Command['type']]: {
    readonly [M in Mark]?: 'Taken' | 'Refused' | 'Conflict' | 'Closed';
  };
} = {
  // Who has compensated a step does not wait for it any more.
  Take: { held: 'Taken', final: 'Taken', refused: 'Refused', conflict: 'Conflict' },
  GiveBack: closed,
  Confirm: { final: 'Closed' },
};

/** What is written down is the answer, each time the command comes. */
function answer(state: Company, command: Command): readonly SagaEffect[] {
  const { source: dest, saga, step } = command;
  const mark = markOf(state, command);
  const type = mark && answers[command.type][mark];
  return type === undefined ? [] : [send({ type, source: state.self, dest, saga, step })];
}

function markOf({ steps }: Company, { saga, step }: StepId): Mark | undefined {
  return steps.find((one) => one.saga === saga && one.step === step)?.mark;
}

const nothing: Availability = { free: 0, held: 0, sold: 0 };

function availabilityOf({ shelf }: Company, item: string): Availability {
  return shelf.get(item) ?? nothing;
}

/** Where a step with this mark has its amount. */
function placeOf(mark: Mark | undefined): keyof Availability {
  if (mark === 'held') return 'held';
  return mark === 'final' ? 'sold' : 'free';
}

function withRecord(before: Company, record: CompanyRecord): Company {
  const state = forget(before, record);
  const { saga, step, item, amount, mark } = record;
  const others = state.steps.filter((one) => one.saga !== saga || one.step !== step);
  const [from, to] = [placeOf(markOf(state, record)), placeOf(mark)];
  const steps = [...others, record];
  if (from === to) return { ...state, steps };
  const count = availabilityOf(state, item);
  const taken = { ...count, [from]: count[from] - amount };
  return {
    ...state,
    steps,
    shelf: withEntry(state.shelf, item, { ...taken, [to]: taken[to] + amount }),
  };
}

function withSnapshot(empty: Company, { taken, steps, oldest }: CompanySnapshot): Company {
  const shelf = taken.reduce((all, [item, held, sold]) => {
    const free = availabilityOf(empty, item).free - held - sold;
    return withEntry(all, item, { free, held, sold });
  }, empty.shelf);
  return { ...empty, shelf, steps, oldest };
}

/** What has ended is forgotten: the counts know all that matters of it, and late commands are known by their number. */
function forget(state: Company, { oldest }: Pick<Command, 'oldest'>): Company {
  if (oldest <= state.oldest) return state;
  return { ...state, oldest, steps: state.steps.filter(({ saga }) => saga >= oldest) };
}

function obey(before: Company, command: Command): CompanyStep {
  const state = forget(before, command);
  if (command.saga < state.oldest) return undefined;
  return carryOut(state, command) ?? { state, effects: answer(state, command) };
}

function carryOut(state: Company, command: Command): CompanyStep {
  switch (command.type) {
    case 'Take':
      return take(state, command) ?? refuse(state, command) ?? conflict(state, command);
    case 'GiveBack':
      return giveBack(state, command);
    case 'Confirm':
      return confirm(state, command);
  }
}

/** Anybody may look. It costs no lock, and nobody waits for it. */
function show(state: Company, { source: dest, request, item }: MessageOf<'Look'>): CompanyStep {
  const seen = availabilityOf(state, item);
  return { state, effects: [send({ type: 'Seen', source: state.self, dest, request, seen })] };
}

export type CompanyProgram = Program<
  Company,
  Message,
  CompanyRecord | CompanySnapshot,
  never,
  never,
  SagaEffect
>;

export function companyProgram(stock: ReadonlyMap<string, number>): CompanyProgram {
  const shelf = mapValues(stock, (free) => ({ ...nothing, free }));
  const recover = (
    self: NodeId,
    records: readonly (CompanyRecord | CompanySnapshot)[],
  ): Company => {
    const empty: Company = { self, shelf, steps: [], oldest: 0 };
    return records.reduce(
      (state, record) =>
        'mark' in record ? withRecord(state, record) : withSnapshot(empty, record),
      empty,
    );
  };
  return {
    start: (self, records) => ({ state: recover(self, records), effects: [] }),
    compacted(self, records) {
      const { shelf: counts, steps, oldest } = recover(self, records);
      const taken = [...counts].map(([item, { held, sold }]) => [item, held, sold] as const);
      return [{ type: 'snapshot', taken, steps, oldest }];
    },
    receive(state, message) {
      switch (message.type) {
        case 'Take':
        case 'GiveBack':
        case 'Confirm':
          return obey(state, message);
        case 'Look':
          return show(state, message);
        default:
          return undefined;
      }
    },
  };
}
