/** Stepping through a specification by hand, without a browser. */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { lockData } from '../../study/page/tla-guide.ts';
import type { ProtocolData } from '../../study/player/data.ts';
import { createPlayer } from '../../study/player/player.ts';
import { choicesMax, type Position, walk } from '../../study/player/walk.ts';
import { plainText } from '../../study/player/words.ts';

beforeAll(() => loadGrammar(grammarFiles));

const playerOf = (data: ProtocolData) => createPlayer(data, async () => ({}));

/** The position after the choices with these titles. */
function after(data: ProtocolData, config: string, titles: readonly string[]): Position {
  const player = playerOf(data);
  return titles.reduce(
    ({ taken, choices }, wanted) => {
      const path = [...taken, choices.find(({ title }) => title === wanted)!].map(({ key }) => key);
      return walk(player, { config, path });
    },
    walk(player, { config, path: [] }),
  );
}

function inModule(body: string, titles: readonly string[] = [], more = ''): Position {
  const texts = [
    ['M.tla', `---- MODULE M ----\nEXTENDS Integers, Sequences\nVARIABLES x, y\n${body}\n====`],
    ['M.cfg', `INIT Init NEXT Next ${more}`],
  ] as const;
  const configs = [{ name: 'M.cfg', path: 'M.cfg', root: 'M.tla' }];
  return after({ ...lockData, texts, configs }, 'M.cfg', titles);
}

const offered = ({ choices }: Position) =>
  choices.map(({ title, changes }) => `${title}: ${changes.map(plainText).join('; ')}`);

test('offers the enabled steps with their changes, and the false guard of the others', () => {
  const position = after(lockData, 'Lock.cfg', ['Request(alice)', 'Request(bob)', 'Acquire(bob)']);
  expect(offered(position)).toEqual(['Release(bob): phase[bob] "holding" → "idle"; holders − bob']);
  expect(position.disabled.map(({ action }) => action)).toEqual(['Request', 'Acquire']);
  expect(position.disabled[1]!.why.join('\n')).toMatch(
    /false: holders = \{\}.*holders = \{bob\}.*c = alice/s,
  );
});

test('reports a false invariant, and repeats a run only as far as an edit allows', () => {
  const run = ['Request(alice)', 'Request(bob)', 'Acquire(bob)', 'Acquire(alice)'];
  const { verdicts, taken } = after(lockData, 'LockNoGuard.cfg', run);
  expect(verdicts.map(({ title }) => title)).toEqual(['Invariant MutualExclusionInv is violated.']);
  const path = taken.map(({ key }) => key);
  const guarded = walk(playerOf(lockData), { config: 'Lock.cfg', path });
  expect(guarded.taken.at(-1)?.title).toBe('Acquire(bob)');
  expect(guarded).toMatchObject({ verdicts: [], remarks: [expect.stringMatching(/no longer/)] });
});

test('offers each initial state and each outcome of an action once', () => {
  const body = `Init == x \\in {1, 2} /\\ y = 0
Next == \\E i \\in 1..3 : y' \\in {x, 5} /\\ x' = x`;
  expect(offered(inModule(body))).toEqual(['Initial state 1: x = 1', 'Initial state 2: x = 2']);
  const position = inModule(body, ['Initial state 2']);
  expect(offered(position)).toEqual(['Next: y 0 → 2', 'Next: y 0 → 5']);
  expect(new Set(position.choices.map(({ key }) => key)).size).toBe(2);
});

test('shows a part of very many choices, and says so', () => {
  const position = inModule('Init == x \\in 1..9999 /\\ y \\in 1..9999\nNext == x < 0');
  expect(position.choices).toHaveLength(choicesMax);
  expect(position.remarks.join()).toMatch(/Only the first/);
});

test('names a violated step property, a constraint and a state without steps', () => {
  const body = `Init == x = 0 /\\ y = 0
Next == x = 0 /\\ x' = 1 /\\ y' = y
Falls == [][x' < x]_x
Small == x < 1`;
  const { verdicts, remarks } = inModule(body, ['Next'], 'PROPERTY Falls CONSTRAINT Small');
  expect(verdicts[0]?.title).toBe('Property Falls is violated by a step.');
  expect(remarks.join()).toMatch(/CONSTRAINT.*No action is enabled/);
});

test('gives the position of an error', () => {
  expect(inModule('Init == x = (').error).toMatch(/M\.tla:4/);
  expect(inModule('Init == x = Head(<<>>) /\\ y = 0\nNext == x < 0').error).toMatch(/M\.tla:4:13/);
  const position = inModule("Init == x = <<>> /\\ y = 0\nNext == x' = x /\\ y' = Head(x)");
  expect(position.error).toMatch(/Head\(x\).*M\.tla:5/s);
  expect(position.taken).toHaveLength(1);
});

test('makes the same random choices on a path, whichever other states were visited before', () => {
  const draw = "x' = RandomElement(1..1000)";
  const body = `INSTANCE TLC
Init == x = 0 /\\ y = 0
Up == y' = y + 1 /\\ ${draw}
Down == y' = y - 1 /\\ ${draw}
Next == Up \\/ Down`;
  const first = offered(inModule(body, ['Up', 'Up']));
  inModule(body, ['Down']);
  expect(offered(inModule(body, ['Up', 'Up']))).toEqual(first);
});

test('lists only the first changes of a step that adds many elements', () => {
  const { choices } = inModule(
    "Init == x = {} /\\ y = 0\nNext == x' = {2 * i : i \\in 1..5000} /\\ y' = y",
  );
  expect(choices[0]?.changes.map(plainText).at(-1)).toBe('and 4,900 more changes');
});
