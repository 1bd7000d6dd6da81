/** Every form of a liveness counterexample has the same loop, and its steps can repeat. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OwnFolder } from '../own-folder.ts';

/** The only behaviour is 0, 1, 2, 3, 4, 2, 3, 4, and so on. */
const ring = `---- MODULE Ring ----
EXTENDS Naturals
VARIABLE x
Up == x < 4 /\\ x' = x + 1
Wrap == x = 4 /\\ x' = 2
Spec == x = 0 /\\ [][Up \\/ Wrap]_x /\\ WF_x(Up \\/ Wrap)
Ends == <>(x = 5)
====`;

interface Written {
  readonly states: readonly number[];
  /** The index of the state after the last one, from 0. */
  readonly loop: number;
}

/** The trace, and its loop twice more. */
const unrolled = ({ states, loop }: Written) =>
  [states, states.slice(loop), states.slice(loop)].flat();

test('the terminal, --json and each trace file close the loop with the same step', async () => {
  const folder = new OwnFolder();
  onTestFinished(() => folder.remove());
  writeFileSync(join(folder.path, 'Ring.tla'), ring);
  writeFileSync(join(folder.path, 'Ring.cfg'), 'SPECIFICATION Spec PROPERTY Ends');
  const read = (file: string): string => readFileSync(join(folder.path, file), 'utf8');
  const dumps = ['json', 'tla', 'dot'].flatMap((kind) => ['-dumpTrace', kind, `found.${kind}`]);
  const { stdout } = await folder.run('check', 'Ring.tla', ...dumps);
  expect(stdout).toContain('Wrap: back to state 3, for ever');
  expect(read('found.tla')).toMatch(
    /<<<<5, \[x \|-> 4\]>>, \[name \|-> "Wrap", [^<]*, <<3, \[x \|-> 2\]>>>>/,
  );
  expect(read('found.dot')).toContain('5 -> 3 [label="Wrap"]');
  const { action, state } = JSON.parse(read('found.json')).counterexample;
  expect(action.at(-1)).toMatchObject([[5, { x: 4 }], { name: 'Wrap' }, [3, { x: 2 }]]);

  const second = await folder.run('check', 'Ring.tla', '--json', '--dump-trace', 'found.itf.json');
  const json = JSON.parse(second.stdout);
  const itf = JSON.parse(read('found.itf.json'));
  const written: readonly Written[] = [
    { states: state.map(([, { x }]: [number, { x: number }]) => x), loop: action.at(-1)[2][0] - 1 },
    {
      states: json.trace.map((each: { state: { x: number } }) => each.state.x),
      loop: json.loop - 1,
    },
    {
      states: itf.states.map(({ x }: { x: Record<string, string> }) => Number(x['#bigint'])),
      loop: itf.loop,
    },
  ];
  for (const each of written) expect(unrolled(each)).toEqual([0, 1, 2, 3, 4, 2, 3, 4, 2, 3, 4]);
});
