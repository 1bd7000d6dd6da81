/** A file is torn by a power loss, although it is replaced by a rename. The fix syncs it first. */
import { existsSync } from 'node:fs';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { type Options, register, unique } from 'lockstep/concurrent';

async function save(value: number, isFixed: boolean): Promise<void> {
  await writeFile(`saved.${value}.tmp`, JSON.stringify({ value }), { flush: isFixed });
  await rename(`saved.${value}.tmp`, 'saved.json');
}

async function load(): Promise<number | null> {
  return existsSync('saved.json') ? JSON.parse(await readFile('saved.json', 'utf8')).value : null;
}

export function tornFileTest(
  isFixed: boolean,
): Options<{ write(value: number): unknown; read(): unknown }> {
  return {
    async create(env) {
      const host = await env.host('store', () => {}, { faults: ['power loss'] });
      return {
        write: (value) => host.call(() => save(value, isFixed)),
        read: () => host.call(load),
      };
    },
    calls: { write: { value: unique }, read: {} },
    finalCalls: [{ type: 'read' }],
    object: register(),
    runs: 300,
  };
}
