/**
 * Where the world of impl/saga and specs/saga/Saga.tla meet. Each durable record is one action, and the state follows from
 * the records alone: what is on its way is nothing to the specification.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  AgencyRecord,
  Availability,
  CompanyRecord,
  Mark,
  Message,
  Trip,
} from '../../impl/saga/message.ts';
import { boundsOf } from './scopes.ts';

const spec = defineSignature({
  module: 'Saga',
  variables: ['plan', 'phase', 'asked', 'did', 'free'],
  actions: {
    Begin: ['g', 'wanted'],
    Advance: ['g'],
    Decide: ['g'],
    TurnBack: ['g'],
    GiveUp: ['g'],
    End: ['g'],
    Take: ['g', 'k'],
    Refuse: ['g', 'k'],
    Conflict: ['g', 'k'],
    GiveBack: ['g', 'k'],
    Confirm: ['g', 'k'],
  },
});
type Mapped = MappedOf<typeof spec>;
type Action = ActionOf<typeof spec>;

/** What the records say of a saga. */
export interface Told {
  readonly plan: readonly string[];
  readonly phase: string;
  readonly asked: number;
  readonly did: readonly string[];
}

export const mapping = spec.mapping({
  abstraction: (world) => {
    const sagas = sagasIn(world);
    return {
      plan: sagas.map(({ plan }) => plan),
      phase: sagas.map(({ phase }) => phase),
      asked: sagas.map(({ asked }) => asked),
      did: sagas.map(({ did }) => did),
      free: new Map(boundsOf(world).items.map((item) => [item, freeIn(world, item)])),
    };
  },

  actions: {
    deliver: written,
    timer: written,
    call: stutter,
    input: stutter,
    crash: stutter,
    restart: stutter,
  },
});

function written({ event, effects }: MappingContext): Mapped {
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind !== 'persist') return [];
    const record = effect.record as AgencyRecord | CompanyRecord;
    if ('type' in record) return [actionOfAgency(record)];
    const asked = event.type === 'deliver' ? (event.message as Message).type : 'Take';
    return [[actionOfCompany(record, asked), record.saga, record.step]];
  });
}

function actionOfAgency(record: AgencyRecord): Action {
  const { saga } = record;
  switch (record.type) {
    case 'begun':
      return ['Begin', saga, itemsOf(record.trip)];
    case 'advanced':
      return ['Advance', saga];
    case 'decided':
      return ['Decide', saga];
    case 'turned back':
      return [record.result === 'too slow' ? 'GiveUp' : 'TurnBack', saga];
    case 'ended':
      return ['End', saga];
  }
}

function actionOfCompany({ mark }: CompanyRecord, asked: Message['type']) {
  if (asked === 'GiveBack' || asked === 'Confirm') return asked;
  if (mark === 'conflict') return 'Conflict';
  return mark === 'refused' ? 'Refuse' : 'Take';
}

const itemsOf = (trip: Trip) => trip.map(({ item }) => item);

function freeIn(world: World, item: string): number {
  const { held, sold } = takenIn(world, item);
  return boundsOf(world).stock - held - sold;
}

const notBegun: Told = { plan: [], phase: 'new', asked: 0, did: [] };

/** As many as the specification has; those that have not begun are behind the others. */
export function sagasIn(world: World): readonly Told[] {
  const sagas = Array.from({ length: boundsOf(world).sagas }, () => notBegun);
  for (const record of recordsOf<AgencyRecord>(world, 'agency')) {
    const before = sagas[record.saga - 1] ?? notBegun;
    sagas[record.saga - 1] = moved(before, record);
  }
  for (const { saga, step, mark } of marksIn(world)) {
    const before = sagas[saga - 1] ?? notBegun;
    sagas[saga - 1] = { ...before, did: Object.assign([...before.did], { [step - 1]: mark }) };
  }
  return sagas;
}

function moved(before: Told, record: AgencyRecord): Told {
  switch (record.type) {
    case 'begun': {
      const plan = itemsOf(record.trip);
      return { plan, phase: 'forward', asked: 1, did: plan.map(() => 'nothing') };
    }
    case 'advanced':
      return { ...before, asked: before.asked + 1 };
    case 'decided':
      return { ...before, phase: 'paid' };
    case 'turned back':
      return { ...before, phase: 'back' };
    case 'ended':
      return { ...before, phase: before.phase === 'paid' ? 'booked' : 'cancelled' };
  }
}

/** How many steps hold the item or have bought it: counted as its company does, so that what is done twice counts twice. */
export function takenIn(world: World, item: string): Omit<Availability, 'free'> {
  const marks = marksIn(world).filter((record) => record.item === item);
  const count = (mark: Mark) => marks.filter((record) => record.mark === mark).length;
  const sold = count('final');
  const bought = marks.filter((record, at) => record.mark === 'final' && wasHeld(marks, at));
  return { held: count('held') - count('returned') - bought.length, sold };
}

function wasHeld(marks: readonly CompanyRecord[], at: number): boolean {
  const { saga, step } = marks[at] as CompanyRecord;
  return marks.slice(0, at).some((one) => one.saga === saga && one.step === step);
}

export function companiesOf({ protocol }: World): readonly string[] {
  return protocol.nodes.filter((node) => node !== 'agency' && !protocol.clients.includes(node));
}

/** What all companies have written down, of each company in its order. */
export function marksIn(world: World): readonly CompanyRecord[] {
  return companiesOf(world).flatMap((company) => recordsOf<CompanyRecord>(world, company));
}

function recordsOf<T>({ nodes }: World, node: string): readonly T[] {
  return (nodes.get(node)?.records ?? []) as readonly T[];
}
