/** The official TLC opens no port that other machines can reach. */
import { readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { hasJdk } from '../../../scripts/dev/fuzz/tlc.ts';
import { runDistributed } from '../../../scripts/tlc/distributed.ts';
import { runTlc } from '../../../scripts/tlc/run.ts';
import { availableTlc } from '../../models/available-tlc.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { freePort } from '../free-port.ts';

const found = await availableTlc();
const endless = `---- MODULE Count ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = x + 1
====`;

/** The addresses on which a process listens, in the hexadecimal form of Linux. */
function addressesOf(pid: string): string[] {
  const files = readdirSync(`/proc/${pid}/fd`).map((fd) => readlinkSync(`/proc/${pid}/fd/${fd}`));
  return readdirSync('/proc/net')
    .filter((name) => /^tcp6?$/.test(name))
    .flatMap((name) => readFileSync(`/proc/net/${name}`, 'utf8').split('\n'))
    .map((line) => line.trim().split(/\s+/))
    .filter((fields) => fields[3] === '0A' && files.includes(`socket:[${fields[9]}]`))
    .map((fields) => fields[1]!.replace(/:.*/, ''));
}

test.runIf(found !== undefined && hasJdk() && process.platform === 'linux').each([
  ['an ordinary search', runTlc, 1],
  ['a server and its worker', runDistributed, 2],
])(
  '%s: only the loopback address is listened on',
  async (_, run, processes) => {
    const folder = temporaryFolder();
    function write(name: string, text: string): string {
      writeFileSync(join(folder, name), text, { mode: 0o755 });
      return join(folder, name);
    }
    // The launcher is compiled into an empty cache.
    vi.stubEnv('XDG_CACHE_HOME', join(folder, 'a:b'));
    onTestFinished(() => void vi.unstubAllEnvs());
    write('javac', '#!/bin/sh\nexec javac "$@"\n');
    const stop = new AbortController();
    const ended = run({
      java: write('java', `#!/bin/sh\necho $$ >> pids\nexec '${found!.java}' "$@"\n`),
      jar: found!.jar,
      spec: write('Count.tla', endless),
      config: write('Count.cfg', 'INIT Init NEXT Next'),
      small: true,
      host: '127.0.0.1',
      port: await freePort(),
      workers: 1,
      signal: stop.signal,
    }).catch(() => {});
    function listened(): string[] {
      const pids = readFileSync(join(folder, 'pids'), 'utf8').trim().split('\n');
      const addresses = pids.map(addressesOf).filter((ofOne) => ofOne.length > 0);
      expect(addresses).toHaveLength(processes);
      return addresses.flat();
    }
    const addresses = await vi.waitFor(listened, { timeout: 100_000 }).finally(() => stop.abort());
    await ended;
    for (const address of addresses) expect(address).toMatch(/0100007F$|^0{24}01000000$/);
  },
  120_000,
);
