import { describe, expect, test } from 'vitest';
import { forCheck } from '../../../scripts/check/check-flags.ts';
import { readTlcFlags, wordsOf } from '../../../scripts/tlc/tlc-flags.ts';

const read = (line: string) => readTlcFlags(line.split(' '));
const check = (line: string) => forCheck(read(line));
const translated = (line: string) => check(line).words.join(' ');

describe('what is typed for TLC', () => {
  test('is an option of check where there is one, before and after the name of the module', () => {
    expect(translated('check M.tla -config N.cfg -deadlock -workers auto -continue')).toBe(
      'check M.tla --config N.cfg --no-deadlock --workers auto --continue',
    );
    expect(translated('-dfid 7 M')).toBe('M --dfs --depth 7');
    expect(translated('-Dtlc2.tool.queue.IStateQueue=StateDeque M')).toBe('M --dfs');
    expect(translated('-Dtlc2.tool.queue.IStateQueue=MemStateQueue M')).toBe('M');
    expect(translated('-loadTrace json t.json M')).toBe('M --load-trace t.json');
  });

  test('is read in any letter case', () => {
    const { words, flags } = read('-DEADLOCK -fpMem .5 M -Dumptrace JSON t');
    expect(words).toEqual(['M']);
    expect(flags.flatMap(wordsOf).join(' ')).toBe('-deadlock -fpmem .5 -dumpTrace JSON t');
  });

  test('keeps the words that belong to it, and no others', () => {
    expect(check('-dump states M')).toMatchObject({
      words: ['M'],
      extras: { files: [{ kind: 'states', file: 'states.dump' }] },
    });
    expect(check('M -dump dot,colorize,actionlabels g.dot').extras?.files).toEqual([
      { kind: 'graph', file: 'g.dot', colorize: true, actionLabels: true },
    ]);
    expect(check('-dumpTrace tla t.tla -dumpTrace json t.json M').extras?.files).toEqual([
      { kind: 'trace', file: 't.tla', format: 'tla' },
      { kind: 'trace', file: 't.json', format: 'json' },
    ]);
    expect(translated('-generateSpecTE nomonolith M')).toBe('M');
  });

  test('is named once where it changes nothing, and not at all where it asks for what happens', () => {
    const { words, extras } = check('-metadir states -fpmem 0.5 -cleanup -cleanup -noTE M');
    expect([words, extras?.idle]).toEqual([['M'], ['-metadir', '-fpmem', '-cleanup']]);
  });

  test('-simulate takes settings, or nothing, and -depth counts only with it', () => {
    expect(translated('-simulate num=10 -depth 5 M')).toBe('M --simulate --count 10 --depth 6');
    expect(translated('-simulate M')).toBe('M --simulate');
    expect(check('M -simulate file=out/tr,num=2').extras?.behaviours).toBe('out/tr');
    expect(check('M -depth 5')).toMatchObject({ words: ['M'], extras: { idle: ['-depth'] } });
  });

  test('-seed has 64 bits and a sign, and -aril changes it', () => {
    expect(translated('-seed 5 M')).toBe('M --seed 5');
    expect(translated('-seed 5 -aril 2 M')).toBe('M --seed 7');
    expect(translated('-seed -6389914496574348900 M')).toMatch(/^M --seed \d{1,10}$/);
  });

  test('is refused without what belongs to it', () => {
    expect(() => read('M -depth')).toThrow('-depth takes a whole number');
    expect(() => read('-coverage M')).toThrow('-coverage takes a whole number, not "M"');
    expect(() => read('M -workers many')).toThrow("-workers takes a whole number, or 'auto'");
    expect(() => read('M -dumpTrace json')).toThrow('-dumpTrace takes a format and a file');
  });

  test('what is not of TLC stays as it is, whatever its name', () => {
    const line = 'check M.tla --inv -depth -constructor toString --depth 3';
    expect(check(line)).toEqual({ words: line.split(' '), extras: undefined });
  });
});
