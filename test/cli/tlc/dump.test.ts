import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { availableTlc } from '../../models/available-tlc.ts';
import { lockstep } from '../command.ts';

const found = await availableTlc();

const module = `---- MODULE Shop ----
EXTENDS Naturals, Sequences
VARIABLES queue, till, open
Init == queue = <<>> /\\ till = [coins |-> 0, notes |-> {}] /\\ open \\in BOOLEAN
Come == open /\\ Len(queue) < 2 /\\ queue' = Append(queue, "guest") /\\ UNCHANGED <<till, open>>
Pay == /\\ queue # <<>> /\\ queue' = Tail(queue) /\\ UNCHANGED open
       /\\ till' = [till EXCEPT !.coins = (@ + 1) % 3]
Next == Come \\/ Pay
====
`;

/**
 * States are named in the order in which they appear; TLC's fingerprints are others in each run.
 */
function renamed(text: string): readonly string[] {
  const names = new Map<string, string>();
  const name = (id: string): string => {
    if (!names.has(id)) names.set(id, `s${names.size}`);
    return names.get(id) as string;
  };
  return text.split('\n').map((line) => {
    if (line.startsWith('{rank'))
      return [...line.matchAll(/-?\d+/g)]
        .map(([id]) => name(id))
        .sort()
        .join();
    return line.replace(/^(-?\d+)( -> (-?\d+))?(?= \[)/, (_, from, __, to) =>
      to === undefined ? name(from) : `${name(from)} -> ${name(to)}`,
    );
  });
}

/** Later versions of TLC give the nodes a shape, and repeat each state's label as its tooltip. */
const asInTlc174 = (dot: string): string =>
  dot
    .replace('node [shape=box,style=rounded]\n', '')
    .replace(/label=(".*"),tooltip=\1/g, 'label=$1');

test.skipIf(found === undefined)('-dump writes what TLC writes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-dump-'));
  try {
    writeFileSync(join(folder, 'Shop.tla'), module);
    writeFileSync(join(folder, 'Shop.cfg'), 'INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n');
    for (const [kind, ending] of [
      [[], 'dump'],
      [['dot,actionlabels'], 'dot'],
    ] as const) {
      const run = async (verb: string) => {
        const words = [verb, 'Shop', '-dump', ...kind, verb];
        expect(await lockstep(words, folder)).toMatchObject({ status: 0 });
        return renamed(asInTlc174(readFileSync(join(folder, `${verb}.${ending}`), 'utf8')));
      };
      expect(await run('check')).toEqual(await run('tlc'));
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});
