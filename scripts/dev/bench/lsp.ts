/**
 * `npm run bench -- lsp [Module.tla...]`: types a definition into a long module, key by key, and
 * measures the time from each key to its diagnostics, through a real server process.
 */
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { readSource } from '../../../harness/files.ts';
import { count, print, table } from '../../command/output.ts';
import { LspClient } from '../lsp-client.ts';
import { median } from './timed.ts';

interface Session {
  readonly file: string;
  readonly text: string;
  /** The keys go in front of the last line that matches. */
  readonly before: RegExp;
  readonly keys: string;
}

const definition = {
  before: /^(?:Next ==|====)/gm,
  keys: String.raw`Fresh(zs) == \A ze \in {1, 2} : [zk \in zs |-> ze] # <<>>`,
};

function longModule(): Session {
  const numbers = Array.from({ length: 111 }, (_, i) => i);
  const actions = numbers.map(
    (i) => String.raw`Step${i}(n) ==
  /\ phase[n] = ${i} /\ Len(log[n]) < 3
  /\ \E m \in {each \in messages : each.dest = n} :
       /\ messages' = (messages \ {m}) \cup {[dest |-> m.source, source |-> n]}
       /\ IF m.source > n
          THEN log' = [log EXCEPT ![n] = Append(@, m)]
          ELSE UNCHANGED log
  /\ phase' = [phase EXCEPT ![n] = ${i + 1}]`,
  );
  const next = numbers.map((i) => String.raw`  \/ Step${i}(n)`);
  const head = [
    '---- MODULE Long ----',
    'EXTENDS Naturals, Sequences',
    'VARIABLES phase, log, messages',
  ];
  const lines = [...head, ...actions, String.raw`Next == \E n \in 1..3 :`, ...next, '===='];
  return { file: join(tmpdir(), 'Long.tla'), text: lines.join('\n'), ...definition };
}

function longAlgorithm(): Session {
  const steps = Array.from(
    { length: 200 },
    (_, i) =>
      `  Step${i}:\n    if total < ${i} then\n      total := total + self;\n    else last := self;\n    end if;`,
  );
  const head = ['---- MODULE Steps ----', 'EXTENDS Naturals', '(* --algorithm Steps'];
  const start = ['variables total = 0, last = 0;', String.raw`process worker \in 1..2 begin`];
  const lines = [...head, ...start, ...steps, 'end process;', 'end algorithm; *)', '===='];
  const keys = 'Finish: last := IF total > 10 THEN total - 1 ELSE 0;';
  return {
    file: join(tmpdir(), 'Steps.tla'),
    text: lines.join('\n'),
    before: /^end process/gm,
    keys,
  };
}

async function measure({ file, text, before, keys }: Session): Promise<string[]> {
  const client = new LspClient();
  await client.initialize(tmpdir());
  const timed = async (changed: string): Promise<{ millis: number; isValid: boolean }> => {
    const start = performance.now();
    const diagnostics = await client.edit(file, changed);
    const isValid = diagnostics.every(({ severity }) => severity !== 1);
    return { millis: performance.now() - start, isValid };
  };
  const opening = await timed(text);
  if (!opening.isValid) throw new Error(`${file} has an error`);
  const at = [...text.matchAll(before)].at(-1)?.index ?? 0;
  const results = [];
  for (let length = 1; length <= keys.length; length++)
    results.push(await timed(`${text.slice(0, at)}${keys.slice(0, length)}\n${text.slice(at)}`));
  await client.stop();
  const all = results.map(({ millis }) => millis);
  const valid = results.filter(({ isValid }) => isValid).map(({ millis }) => millis);
  const times = [opening.millis, median(all), median(valid), Math.max(...all)];
  return [basename(file), count(text.split('\n').length), ...times.map((each) => each.toFixed(0))];
}

export async function benchLsp(names: readonly string[]): Promise<void> {
  const named = names
    .filter((name) => name.endsWith('.tla'))
    .map((name) => ({ file: resolve(name), text: readSource(name), ...definition }));
  const rows: string[][] = [];
  for (const session of [longModule(), longAlgorithm(), ...named])
    rows.push(await measure(session));
  const titles = ['lines', 'opening ms', 'key, median ms', 'valid text, median ms', 'worst ms'];
  const columns = titles.map((title) => ({ title, align: 'right' as const }));
  print(table([{ title: 'module' }, ...columns], rows));
}
