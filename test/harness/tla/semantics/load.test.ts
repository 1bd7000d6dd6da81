/**
 * Where a module is found. TLC 1.7.4 wants a file for each; later versions look behind the first
 * module of a file too.
 */
import { describe, expect, it } from 'vitest';
import { refusal, run } from '../run.ts';

const behind = (text: string): string => `====\n---- MODULE Tools ----\n${text}`;

describe('a module behind the first one of a file', () => {
  it('is found, with what it extends itself and with modules nested in it', () => {
    const nested = '---- MODULE Inner ----\nThree == 3\n====\nINSTANCE Inner';
    const more = `EXTENDS More\n${nested}\n====\n---- MODULE More ----\nTwo == 2`;
    const root = `EXTENDS Tools\nASSUME <<Two, Three>> = <<2, 3>>\n${behind(more)}`;
    expect(run(root, '').verdict).toBe('ok');
  });

  it('gives way to a file of its name', () => {
    const root = `EXTENDS Tools\nASSUME One = 1\n${behind('One == 7')}`;
    expect(run(root, '', { Tools: 'One == 1' }).verdict).toBe('ok');
  });

  it('may have mistakes as long as nobody asks for it', () => {
    const wrong = behind('One == == 1');
    expect(run(`ASSUME TRUE\n${wrong}`, '').verdict).toBe('ok');
    expect(refusal(`EXTENDS Tools\n${wrong}`)[0]).toMatchObject({ span: { line: 5, column: 8 } });
  });

  it('brings its strings in the order of its own text', () => {
    const root = `EXTENDS Tools\n${behind('First == CHOOSE s \\in {"b", "a"} : TRUE\nASSUME First = "b"')}`;
    const inFile = run('EXTENDS Tools', '', {
      Tools: 'First == CHOOSE s \\in {"b", "a"} : TRUE\nASSUME First = "b"',
    });
    expect(run(root, '').verdict).toBe(inFile.verdict);
  });
});
