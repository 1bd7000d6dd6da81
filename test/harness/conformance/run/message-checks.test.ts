/**
 * The general checks of messages, on a node that asks its peers in turn until it has enough
 * answers.
 */
import { expect, test } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import {
  call,
  defineModel,
  type Effect,
  type Fault,
  type Model,
  type Program,
  type World,
} from '../../../../harness/model-api.ts';
import { loadFor } from '../../../../harness/project-paths.ts';

const spec = await loadFor({ specs: '' }, noConfig);
const peers = ['a', 'b', 'mute'];
const again: Effect = { kind: 'setTimer', timer: 'ask', ticks: 5 };
const send = (type: string, source: string, dest: string): Effect => ({
  kind: 'send',
  message: { type, source, dest },
});

type Bug =
  | 'counts replies'
  | 'counts the replies of its only peer'
  | 'counts replies, and stays with the last peer'
  | 'stays with the last peer';

const asker = (bug?: Bug): Program<{ turn: number; heard: readonly string[] }> => ({
  start: () => ({ state: { turn: 0, heard: [] }, effects: [again] }),
  timeout({ turn, heard }) {
    if (heard.length >= 2) return undefined;
    const next = bug?.endsWith('the last peer') ? Math.min(turn + 1, 2) : (turn + 1) % 3;
    return {
      state: { turn: next, heard },
      effects: [
        send('Ask', 'asker', bug?.endsWith('only peer') ? 'a' : (peers[turn] as string)),
        again,
      ],
    };
  },
  receive({ turn, heard }, { source }) {
    if (heard.length >= 2 || (!bug?.startsWith('counts') && heard.includes(source)))
      return undefined;
    const effects = heard.length === 1 ? [send('Done', 'asker', 'mute')] : [];
    return { state: { turn, heard: [...heard, source] }, effects };
  },
});

const peer: Program<null> = {
  start: () => ({ state: null, effects: [] }),
  receive: (state, { source, dest }) =>
    dest === 'mute' ? undefined : { state, effects: [send('Answer', dest, source)] },
};

function replayed(
  bug: Bug | undefined,
  fields: Pick<Model, 'messageChecks'>,
  faults?: readonly Fault[],
) {
  return replayedWith(asker(bug), fields, faults);
}

function replayedWith<State>(
  askerProgram: Program<State>,
  fields: Pick<Model, 'messageChecks'>,
  faults: readonly Fault[] = ['loss', 'duplication'],
) {
  const program = (node: string) => (node === 'asker' ? askerProgram : peer);
  const protocol = { name: 'poll', nodes: ['asker', ...peers], clients: [], program };
  const scope = { protocol, workload: () => [], faults, histories: 40, eventsMax: 20 };
  return replay(defineModel({ name: 'poll', replay: scope, ...fields }), spec);
}

test('a duplicate that makes a quorum is a violation, and the printed line waives only that', () => {
  const bug = 'counts replies, and stays with the last peer';
  const { failure } = replayed(bug, {});
  expect(failure?.summary).toContain('2 copies of one Answer would make asker send Done');
  expect(failure?.story).toContain(
    "messageChecks: { strict: false, waivedDuplicates: { Answer: 'the reason' } },",
  );
  const messageChecks = { strict: false, waivedDuplicates: { Answer: 'the reason' } };
  expect(replayed(bug, { messageChecks })).toMatchObject({
    verdict: 'ok',
    depth: { messageWarnings: [expect.stringContaining('asker sends Ask to mute for ever')] },
  });
});

test.each([
  [{ strict: false }, /`messageChecks`:\s+waivedDuplicates: { Answer: 'the reason' },/],
  [{ waivedDuplicates: { Ask: 'a test' } }, /waivedDuplicates`:\s+Answer: 'the reason',/],
])('the printed line does not replace the messageChecks %j', (messageChecks, line) => {
  expect(replayed('counts replies', { messageChecks }).failure?.story).toMatch(line);
});

/** Asks all peers at once, counts their answers, and sends Done at the counts that it is given. */
const counter = (isDue: (count: number) => boolean): Program<number> => ({
  start: () => ({ state: 0, effects: peers.map((dest) => send('Ask', 'asker', dest)) }),
  receive: (count) => ({
    state: count + 1,
    effects: isDue(count + 1) ? [send('Done', 'asker', 'mute')] : [],
  }),
});

test.each([
  ['at every third answer fills batches', (count: number) => count % 3 === 0, 'ok'],
  ['at the third answer has a false quorum', (count: number) => count === 3, 'violation'],
  ['from the third answer on has a false quorum', (count: number) => count >= 3, 'violation'],
])('a node that asks all peers and acts %s', (_, isDue, verdict) => {
  expect(replayedWith(counter(isDue), {}).verdict).toBe(verdict);
  expect(replayedWith(counter(isDue), { messageChecks: {} }).verdict).toBe('violation');
});

test('a count that starts again is no batch if it completes a call each time', () => {
  const done: Effect = { kind: 'complete', outcome: { type: 'ok', output: null } };
  const client: Program<number> = {
    start: () => ({ state: 0, effects: [] }),
    call: () => ({ state: 0, effects: peers.map((dest) => send('Ask', 'asker', dest)) }),
    receive: (count) => ({ state: (count + 1) % 2, effects: count === 1 ? [done] : [] }),
  };
  const program = (node: string) => (node === 'asker' ? client : peer);
  const protocol = { name: 'poll', nodes: ['asker', ...peers], clients: ['asker'], program };
  const workload = ({ time }: World) => (time === 0 ? [call('asker', 'poll')] : []);
  const scope = { protocol, workload, faults: ['duplication' as const], histories: 1 };
  const { failure } = replay(defineModel({ name: 'poll', replay: scope }), spec);
  expect(failure?.summary).toContain('2 copies of one Answer would make asker complete');
});

test.each([
  [
    'counts the replies of its only peer',
    '2 copies of one Answer would make asker send Done',
    { waivedDuplicates: { Answer: 'a test' } },
  ],
  [
    'stays with the last peer',
    'asker sends Ask to mute for ever, and never again to',
    { waivedRetries: { Ask: 'a test' } },
  ],
] as const)(
  'a node that %s gets a warning, which the model can enforce or waive',
  (bug, text, waiver) => {
    expect(replayed(bug, {})).toMatchObject({
      verdict: 'ok',
      depth: { messageWarnings: [expect.stringContaining(text)] },
    });
    expect(replayed(bug, { messageChecks: {} })).toMatchObject({
      verdict: 'violation',
      failure: { summary: expect.stringContaining(text) },
    });
    expect(replayed(bug, { messageChecks: waiver }).verdict).toBe('ok');
  },
);

test('the correct node passes, and so does one that counts replies if none is duplicated', () => {
  expect(replayed(undefined, { messageChecks: {} }).verdict).toBe('ok');
  expect(replayed('counts replies', { messageChecks: {} }, ['loss']).verdict).toBe('ok');
});
