/** Scenarios: how a trip comes to be half booked, or paid and cancelled, and what prevents it. */
import {
  arrive,
  arriveAndDie,
  call,
  giveUp as callOff,
  copy,
  crash,
  type Event,
  type FinishedRun,
  lose,
  overtake,
  restart,
  type Scenario,
  scenario,
  textIs,
  timer,
  work,
} from 'lockstep/model';
import type { Availability, Ending, Trip } from '../../impl/saga/message.ts';
import { takenIn } from './mapping.ts';
import { boundsOf, tripOf } from './scopes.ts';
import { book, look } from './workload.ts';

/** `booked 2`, `refused 1`, `2 free 1 held 0 sold`, or that nobody was answered. */
function showOutput(output: unknown): string {
  const { result, steps } = output as Ending;
  if (result !== undefined) return `${result} ${steps}`;
  const { free, held, sold } = output as Availability;
  return `${free} free ${held} held ${sold} sold`;
}

/** `alice booked 2; flight 1, gold 1; 10 sent, 8 written`: the answers, what is taken, and what it cost. */
function summary({ world, steps }: FinishedRun): string {
  const answers = world.history.map(({ process, outcome }) => {
    const output = outcome?.type === 'ok' ? showOutput(outcome.output) : outcome?.type;
    return `${process} ${output ?? 'waits'}`;
  });
  const sold = boundsOf(world).items.flatMap((item) => {
    const taken = takenIn(world, item);
    return taken.sold + taken.held === 0 ? [] : [`${item} ${taken.sold + taken.held}`];
  });
  const effects = steps.flatMap((step) => step.effects);
  const count = (kind: string) => effects.filter((effect) => effect.kind === kind).length;
  const costs = `${count('send')} sent, ${count('persist')} written`;
  return [answers.join(', '), sold.join(', ') || 'nothing taken', costs].join('; ');
}

const sagas = 'Garcia-Molina and Salem, Sagas, SIGMOD 1987';
const book4 = 'Richardson, Microservices Patterns, 2018, section';

const bookThis = (trip: Trip): Event => call('alice', { type: 'book', trip });
const giveUp = (saga: number): Event => timer('agency', `patience ${saga}`);
/** All that is in flight arrives, and no timer fires. */
const goOn = work('alice', 'bob', 'carol', 'agency', 'airline', 'hotel', 'bank');
/** There were two rooms. */
const fullHotel = [1, 2].flatMap(() => [book('carol', 'room gold'), goOn]);
/** There were two seats, and Alice holds the last one. */
const lastSeat = [
  book('carol', 'flight gold'),
  goOn,
  book('alice', 'flight room silver'),
  ...arrive('Book alice', 'Take airline'),
];

export const scenarios: readonly Scenario[] = [
  scenario('a trip is booked: flight, hotel, car, the card, and then the tickets')
    .from(`${book4} 4.1`)
    .play(book('alice', 'flight room car gold'), goOn)
    .expect(summary, 'alice booked 4; flight 1, room 1, car 1, gold 1; 18 sent, 14 written'),
  scenario('the hotel is full, and the seat in the flight is given back')
    .from(`${sagas}, section 4: backward recovery`)
    .play(fullHotel, book('alice', 'flight room silver'), goOn)
    .expect(
      summary,
      'carol booked 2, carol booked 2, alice refused 2; room 2, gold 2; 30 sent, 23 written',
    ),
  scenario('the command that arrives after its compensation')
    .from('an empty compensation has to be remembered: the command may still be under way')
    .play(book('alice', 'flight silver'), arrive('Book alice'))
    .play(giveUp(1), overtake('GiveBack'), arrive('Take airline'))
    .settle()
    .expect(summary, 'alice too slow 1; nothing taken; 5 sent, 5 written'),
  scenario(
    'the timeout that is taken for a failure: the hotel has the booking, and its answer is lost',
  )
    .from('nobody can tell a slow answer from none')
    .play(book('alice', 'flight room silver'), arrive('Book alice', 'Take airline', 'Taken'))
    .play(arrive('Take hotel'), lose('Taken hotel'), giveUp(1))
    .settle()
    .expect(summary, 'alice too slow 2; nothing taken; 10 sent, 9 written'),
  scenario('the card does not answer, and the trip is not given up: it may be paid')
    .from(`${book4} 4.3.2: the pivot transaction`)
    .play(book('alice', 'flight silver'), arrive('Book alice', 'Take airline', 'Taken'))
    .play(arrive('Take bank'), lose('Taken bank'), crash('bank'), timer('agency', 'retry 1'))
    .play(restart('bank'))
    .settle()
    .check(({ steps, ...run }) =>
      steps.some(({ event }) => event.type === 'timer' && event.timer.startsWith('patience'))
        ? 'the trip can be given up'
        : textIs(
            summary,
            'alice booked 2; flight 1, silver 1; 12 sent, 8 written',
          )({ steps, ...run }),
    ),
  scenario('Bob wants the seat that Alice may give back: he waits, and gets it')
    .from(`${book4} 4.3.2: the semantic lock`)
    .play(lastSeat, book('bob', 'flight silver'), arrive('Book bob', 'Take airline'), giveUp(2))
    .settle()
    .expect(
      summary,
      'carol booked 2, alice too slow 1, bob booked 2; flight 2, gold 1, silver 1; 28 sent, 22 written',
    ),
  scenario('a seat is the pivot, and Bob waits for the older trip that gives it back')
    .from('a pivot that is refused at once tells its client of a seat that is not sold')
    .play(lastSeat, book('bob', 'flight'), arrive('Book bob', 'Take airline'))
    .play(giveUp(2), goOn, timer('agency', 'retry 3'), goOn)
    .expect(
      summary,
      'carol booked 2, alice too slow 1, bob booked 1; flight 2, gold 1; 23 sent, 19 written',
    ),
  scenario('two pivots want what the other trip holds, and the older trip turns back')
    .from('Rosenkrantz, Stearns and Lewis 1978: transactions wait in one order of age')
    .play(
      book('carol', 'flight room'),
      goOn,
      book('alice', 'flight room'),
      book('bob', 'room flight'),
    )
    .play(goOn, 'settle')
    .expect(
      summary,
      'carol booked 2, alice conflict 2, bob booked 2; flight 2, room 2; 32 sent, 24 written',
    ),
  scenario('Bob looks at a flight whose last seat is neither free nor sold')
    .from(`${book4} 4.3.1: dirty reads`)
    .play(lastSeat, look('bob', 'flight'), arrive('Look', 'Seen'))
    .play(giveUp(2), goOn, look('bob', 'flight'), goOn)
    .expect(
      summary,
      'carol booked 2, alice too slow 1, bob 0 free 1 held 1 sold, bob 1 free 0 held 1 sold; flight 1, gold 1; 20 sent, 15 written',
    ),
  scenario('two trips each hold what the other one wants, until one is given up')
    .from('semantic locks are locks: sagas can wait for each other')
    .play(book('carol', 'flight room gold'), goOn)
    .play(book('alice', 'flight room silver'), book('bob', 'room flight silver'), goOn, giveUp(2))
    .settle()
    .expect(
      summary,
      'carol booked 3, alice too slow 2, bob booked 3; flight 2, room 2, gold 1, silver 1; 39 sent, 30 written',
    ),
  scenario('the agency dies when the trip is paid, and sends for the tickets when it is back')
    .from(`${sagas}, section 5: forward recovery`)
    .play(book('alice', 'flight room silver'), arrive('Book alice', 'Take airline', 'Taken'))
    .play(arrive('Take hotel', 'Taken hotel', 'Take bank'), arriveAndDie('Taken bank'))
    .play(restart('agency'), goOn)
    .expect(summary, 'alice booked 3; flight 1, room 1, silver 1; 14 sent, 11 written'),
  scenario('the airline is down for long, and the other tickets are sent without it')
    .from(`${book4} 4.3.2: retriable transactions`)
    .play(book('alice', 'flight room silver'), arrive('Book alice', 'Take airline', 'Taken'))
    .play(arrive('Take hotel', 'Taken hotel', 'Take bank'), crash('airline'), goOn)
    .play(timer('agency', 'retry 1'), timer('agency', 'retry 1'), goOn, look('bob', 'room'), goOn)
    .settle()
    .expect(
      summary,
      'alice booked 3, bob 1 free 0 held 1 sold; flight 1, room 1, silver 1; 20 sent, 12 written',
    ),
  scenario('the agency takes no more trips while an old one is stuck')
    .from('what companies must remember is bounded by how old a saga can be')
    .play(book('alice', 'flight silver'), arrive('Book alice'), lose('Take airline'))
    .play(['car gold', 'room gold', 'car silver'].flatMap((trip) => [book('bob', trip), goOn]))
    .play(book('bob', 'silver'), goOn)
    .settle()
    .expect(
      summary,
      'alice booked 2, bob booked 2, bob booked 2, bob booked 2, bob refused 1; flight 1, room 1, car 2, gold 2, silver 2; 50 sent, 34 written',
    ),
  scenario('a command comes again when its trip is long forgotten')
    .from('companies know late commands by the number of the saga')
    .play(book('alice', 'flight silver'), arrive('Book alice'), copy('Take airline'))
    .play(copy('Take airline'), arrive('Take airline', 'Taken', 'Take bank', 'Taken bank'))
    .play(arrive('Confirm airline', 'Closed airline', 'Confirm bank', 'Closed bank', 'Ended'))
    .play(book('bob', 'car silver'), arrive('Book bob'), overtake('Take'), goOn)
    .settle()
    .expect(
      summary,
      'alice booked 2, bob booked 2; flight 1, car 1, silver 2; 20 sent, 16 written',
    ),
  scenario('a client that was not answered asks again, and one trip is booked')
    .from('requests are known by their numbers')
    .play(book('alice', 'flight silver'), copy('Book'), goOn)
    .expect(summary, 'alice booked 2; flight 1, silver 1; 10 sent, 8 written'),
  scenario('Alice wants another trip, and the one of before ends meanwhile')
    .from('only the answer to the last request is kept, and it is not forgotten for an older one')
    .play(book('alice', 'room silver'), arrive('Book'), callOff('alice'))
    .play(book('alice', 'car silver'), arrive('Book'), lose('Take airline'), goOn)
    .play(timer('alice', 'retry'), goOn)
    .settle()
    .expect(summary, 'alice info, alice booked 2; room 1, car 1, silver 2; 22 sent, 15 written'),
  scenario('a trip that makes no sense is refused before it begins')
    .from('nobody would ever answer')
    .play([[], [{ company: 'nobody', item: 'flight', amount: 1 }]].map(bookThis))
    .play([0, 0.5].map((amount) => bookThis([{ company: 'airline', item: 'flight', amount }])))
    .play(bookThis([...tripOf('flight'), { company: 'nobody', item: 'flight', amount: 1 }]))
    .play(call('alice', { type: 'look', company: 'nobody', item: 'flight' }))
    .play(call('alice', { type: 'look', company: 'airline', item: 'balloon' }), goOn)
    .expect(
      summary,
      'alice fail, alice fail, alice fail, alice fail, alice fail, alice fail, alice 0 free 0 held 0 sold; nothing taken; 2 sent, 1 written',
    ),
  scenario('a client dies when it has taken its first numbers, and uses none of them again')
    .from('a number that is used twice is answered with the trip of before')
    .play({ ...book('alice', 'flight silver'), crashAfter: 1 } as Event)
    .play(restart('alice'), book('alice', 'car silver'), goOn)
    .expect(summary, 'alice info, alice booked 2; car 1, silver 1; 10 sent, 9 written'),
];
