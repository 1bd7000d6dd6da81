/** Scenarios for waiting reads, leases and bounds. They call the read paths directly, so that each step has an exact time. */
import { type Scenario, scenario } from 'lockstep/model';
import type { Replica } from '../../impl/raft/embedded-server.ts';
import type { Level, Setting } from '../../impl/read-consistency/message.ts';
import { type Reader, readingHost } from '../../impl/read-consistency/reading.ts';
import { type Store, withRevision } from '../../impl/read-consistency/store.ts';
import { replicas } from './scopes.ts';

type Host = ReturnType<typeof readingHost>;
type View = Replica<Store>;
type Output = ReturnType<Host['onEvent']>;

/** One input of the read paths. `rounds` are the ids of their read index requests so far. */
type Input = (
  host: Host,
  state: Reader,
  view: View,
  rounds: readonly (number | string)[],
) => Output;

const setting: Setting = { replicas, leaseTicks: 10, boundTicks: 10, readsMax: 2 };
const leader: View = {
  self: 'r1',
  state: new Map(),
  applied: 1,
  leadingTerm: 1,
  leader: 'r1',
  now: { monotonic: 0, wall: 0 },
};
const following: Partial<View> = { leadingTerm: null, leader: 'r2' };
const atTick = (monotonic: number): Partial<View> => ({ now: { monotonic, wall: 0 } });

/** A read with a session token of 2, which the store does not have at first. */
function read(source: string, level: Level, number = 1): Input {
  return (host, state, view) =>
    host.receive(
      state,
      { type: 'Read', source, dest: 'r1', number, level, keys: [], token: 2 },
      view,
    );
}

function confirm(request: number): Input {
  return (host, state, view, rounds) =>
    host.onEvent(state, { type: 'readIndex', id: rounds[request] ?? '', index: 1 }, view);
}

const catchUp: Input = (host, state, view) =>
  host.onEvent(
    state,
    { type: 'restored', index: 2 },
    { ...view, state: withRevision(view.state, 2) },
  );

const stopLeading: Input = (host, state, view) =>
  host.onEvent(state, { type: 'stoppedLeading', term: 1 }, view);

const grantBound: Input = (host, state, view) => {
  const { number } = state;
  return host.receive(
    state,
    { type: 'Value', source: 'r2', dest: 'r1', number, at: 1, values: [] },
    view,
  );
};

/** The messages that the inputs cause, sorted within each step. An object changes the replica's view for the later inputs. */
function sentAfter(
  changes: Partial<Setting>,
  ...inputs: readonly (Input | Partial<View>)[]
): string {
  const host = readingHost({ ...setting, ...changes });
  let [view, { state }] = [leader, host.start(leader, [])];
  const rounds: (number | string)[] = [];
  const steps: string[] = [];
  for (const input of inputs) {
    if (typeof input !== 'function') {
      view = { ...view, ...input };
      continue;
    }
    const step = input(host, state, view, rounds);
    state = step?.state ?? state;
    const sent = (step?.effects ?? []).flatMap((effect) => {
      if (effect.kind === 'readIndex') rounds.push(effect.id);
      if (effect.kind !== 'send') return [];
      const { type, dest, number } = effect.message as typeof effect.message & { number: number };
      return type === 'Read' ? `Read to ${dest}` : `${type} to ${dest} ${number}`;
    });
    steps.push(sent.sort().join(', ') || 'nothing');
  }
  return steps.join('; ');
}

const waits = (count: number): readonly string[] => Array<string>(count).fill('nothing');
const threeReads = (level: Level): readonly Input[] => [
  read('alice', level, 3),
  read('bob', level, 2),
  read('carol', level, 1),
];

/** A read takes a lease. Further reads come in its last tick, and in the next. */
function readsAroundEndOfLease(leaseTicks: number): string {
  const last = [atTick(leaseTicks - 1), read('bob', 'lease', 2)];
  const next = [atTick(leaseTicks), read('bob', 'lease', 3)];
  return sentAfter({ leaseTicks }, read('bob', 'lease'), confirm(0), ...last, ...next);
}

export const readingScenarios: readonly Scenario[] = [
  scenario('reads of several clients wait together, and beyond readsMax the oldest is dropped')
    .from('the documentation of the options')
    .expect(
      () => sentAfter({}, following, ...threeReads('session'), catchUp),
      ...waits(3),
      'Value to bob 2, Value to carol 1',
    )
    .expect(
      () => sentAfter({}, ...threeReads('strong'), confirm(0), confirm(1), confirm(2)),
      ...waits(4),
      'Value to bob 2',
      'Value to carol 1',
    ),
  scenario("a client's later read replaces its waiting one, and a delayed earlier read does not")
    .from('a client has one read at a time')
    .expect(
      () => sentAfter({}, ...[1, 3, 2].map((number) => read('bob', 'session', number)), catchUp),
      ...waits(3),
      'Value to bob 3',
    ),
  scenario('a retried strong read asks for a new read index')
    .from('Raft refuses a read index request during a leadership transfer')
    .expect(
      () => sentAfter({}, read('bob', 'strong'), read('bob', 'strong'), confirm(1)),
      ...waits(2),
      'Value to bob 1',
    ),
  scenario('a deposed leader redirects the reads that wait for a read index')
    .from('Ongaro 2014, section 6.2')
    .expect(
      () => sentAfter({}, read('bob', 'strong'), following, stopLeading),
      'nothing',
      'Redirect to bob 1',
    ),
  scenario('a further lease read does not postpone a lease that awaits its confirmation')
    .from('under load, a lease that each read requests anew would never be confirmed')
    .expect(
      () => sentAfter({}, read('alice', 'lease'), read('bob', 'lease'), confirm(0)),
      ...waits(2),
      'Value to alice 1, Value to bob 1',
    ),
  scenario('a lease ends after leaseTicks on the clock, even if its timer is overdue')
    .from('the README: a pause')
    .expect(() => readsAroundEndOfLease(1), 'nothing; Value to bob 1; Value to bob 2; nothing')
    .expect(() => readsAroundEndOfLease(10), 'nothing; Value to bob 1; Value to bob 2; nothing'),
  scenario('a bound ends after boundTicks on the clock, even if its timer is overdue')
    .from('the README: bounded staleness')
    .expect(
      () => {
        const granted = [following, read('bob', 'bounded'), grantBound];
        const later = [atTick(9), read('bob', 'bounded', 2), atTick(10), read('bob', 'bounded', 3)];
        return sentAfter({}, ...granted, ...later);
      },
      'Read to r2',
      'Value to bob 1',
      'Value to bob 2',
      'nothing',
    ),
];
