import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { Repl } from '../../scripts/repl.ts';

await loadGrammar(grammarFiles);

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-repl-'));
  writeFileSync(
    join(folder, 'Count.tla'),
    "---- MODULE Count ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLES x, s\nTwice(n) == 2 * n\nInit == x = 0 /\\ s = {}\nNext == x < N /\\ x' = x + 1 /\\ s' = s \\cup {x}\n====\n",
  );
  writeFileSync(join(folder, 'Count.cfg'), 'CONSTANT N = 5\nINIT Init\nNEXT Next\n');
  const states = [0, 1, 2].map((x) => [x + 1, { x, s: [0, 1].filter((i) => i < x) }]);
  writeFileSync(
    join(folder, 'trace.json'),
    JSON.stringify({ counterexample: { state: states, action: [] } }),
  );
});
afterAll(() => rmSync(folder, { recursive: true }));

test('model values of the configuration can be named, also where the module has no name for them', () => {
  writeFileSync(join(folder, 'Keys.tla'), '---- MODULE Keys ----\nCONSTANTS Key, k0\n====\n');
  writeFileSync(join(folder, 'Keys.cfg'), 'CONSTANTS Key = {k1, k2} k0 = k0\n');
  const repl = new Repl(join(folder, 'Keys.tla'));
  expect(repl.feed('Key \\ {k1, k0}')).toEqual(['{k2}']);
  expect(repl.feed('k3')[0]).toContain('TLA201');
});

describe('without a module', () => {
  test('evaluates expressions of the standard modules, over several lines, with definitions', () => {
    const repl = new Repl(undefined);
    expect(repl.feed('{x * x : x \\in 1..3}')).toEqual(['{1, 4, 9}']);
    expect(repl.feed('1 +\\')).toEqual([]);
    expect(repl.feed('2')).toEqual(['3']);
    expect(repl.feed('Double(n) == 2 * n')).toEqual(['defined']);
    expect(repl.feed('Double(4) = 8')).toEqual(['TRUE']);
    expect(repl.feed('PrintT("hello")')).toEqual(['"hello"', 'TRUE']);
    expect(repl.feed(':help').join('\n')).toContain(':state k');
    expect(repl.feed(':fly')[0]).toContain('there is no :fly');
  });

  test('shows a mistake with its place, and goes on', () => {
    const repl = new Repl(undefined);
    const answer = repl.feed('1 + Nope').join('\n');
    expect(answer).toContain('Nope is not defined');
    expect(answer).toMatch(/\^\^\^\^/);
    expect(repl.feed('Head(<<>>)').join('\n')).toContain('in: Head(<<>>)');
    expect(repl.feed('Bad == 1 +')[0]).not.toBe('defined');
    expect(repl.feed('1 + 1')).toEqual(['2']);
  });
});

describe('in a module', () => {
  test('sees its definitions and constants, and begins in the first initial state', () => {
    const repl = new Repl(join(folder, 'Count.tla'));
    expect(repl.feed('Twice(N)')).toEqual(['10']);
    expect(repl.feed('x + 1')).toEqual(['1']);
    expect(repl.feed(':state 1')[0]).toContain('there is no trace');
  });

  test('goes through the specification step by step, and back', () => {
    const repl = new Repl(join(folder, 'Count.tla'));
    expect(repl.feed(':enabled')).toEqual(['  1  Next']);
    expect(repl.feed(':next')).toEqual(['state 2: Next', '  x: 0 -> 1', '  s: + 0']);
    expect(repl.feed('<<x, s>>')).toEqual(['<<1, {0}>>']);
    for (let step = 0; step < 4; step++) repl.feed(':next');
    expect(repl.feed(':enabled')).toEqual(['no step is enabled: this is a deadlock']);
    expect(repl.feed(':why Next').join('\n')).toMatch(/not enabled\n[\s\S]*x < N/);
    expect(repl.feed(':why Nxt')).toEqual(['there is no action Nxt; there are Next']);
    expect(repl.feed(':back')[0]).toBe('state 5');
    expect(repl.feed('x')).toEqual(['4']);
    expect(repl.feed(':why Next')).toEqual(['Next is enabled']);
  });

  test('says why there is no state to begin in', () => {
    writeFileSync(join(folder, 'Open.tla'), '---- MODULE Open ----\nVARIABLE x\nA == 1\n====\n');
    const repl = new Repl(join(folder, 'Open.tla'));
    expect(repl.feed('x')[0]).toContain('the expression needs a state, and there is none');
    expect(repl.feed(':next')[0]).toContain('neither an initial predicate');
    expect(new Repl(undefined).feed(':next')[0]).toContain('there is no module');
  });

  test('reads variables in a state of a trace, primed ones in the next', () => {
    const repl = new Repl(join(folder, 'Count.tla'), {
      trace: join(folder, 'trace.json'),
      state: 2,
    });
    expect(repl.feed("<<x, x', s>>")).toEqual(['<<1, 2, {0}>>']);
    expect(repl.feed(':state 3')).toEqual(['state 3']);
    expect(repl.feed('s')).toEqual(['{0, 1}']);
    expect(repl.feed(':state 4')).toEqual(['the trace has states 1 to 3']);
  });

  test('names the trace if Next cannot be evaluated in its states', () => {
    const config = join(folder, 'Text.cfg');
    const trace = join(folder, 'trace.json');
    writeFileSync(config, 'CONSTANT N = "three"\nINIT Init\nNEXT Next\n');
    const read = () => new Repl(join(folder, 'Count.tla'), { config, trace }).feed('x');
    expect(read).toThrow('trace.json: The second argument of < should be an integer');
  });
});
