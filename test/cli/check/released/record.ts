/**
 * Records checkpoints with a release, for checkpoints.test.ts in this folder:
 *
 *     node --import tsx test/cli/check/released/record.ts <its checkout> <its version>
 *
 * Run it once for each release that changes the format. Never record an old release again.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { packed } from '../../../runtime/data-folders/fixture.ts';

const store = String.raw`---- MODULE Store ----
EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt
CONSTANTS Client, Max
VARIABLES log, seen, sent, clock
vars == <<log, seen, sent, clock>>
Init == log = <<>> /\ seen = [c \in Client |-> 0] /\ sent = {} /\ clock = -1
Send(c) ==
    /\ sent' = sent \cup {[from |-> c, kind |-> "put", at |-> seen[c]]}
    /\ UNCHANGED <<log, seen, clock>>
Take(m) ==
    /\ Len(log) < Max
    /\ log' = Append(log, <<m.from, m.at = Len(log), ToString(m.at)>>)
    /\ sent' = sent \ {m}
    /\ UNCHANGED <<seen, clock>>
Read(c) == seen' = [seen EXCEPT ![c] = Len(log)] /\ UNCHANGED <<log, sent, clock>>
Tick == clock' = -clock /\ UNCHANGED <<log, seen, sent>>
Next == (\E c \in Client : Send(c) \/ Read(c)) \/ (\E m \in sent : Take(m)) \/ Tick
Spec == Init /\ [][Next]_vars /\ WF_vars(\E m \in sent : Take(m))
FairSpec == Spec /\ \A c \in Client : WF_vars(Send(c))
Bounded == Cardinality(ToSet(log)) <= Max
Behind == \E c \in Client : seen[c] < Max
Quiet == Cardinality(sent) < 2
Fills == <>(Len(log) = Max)
Lags == []<>Behind
Clients == Permutations(Client)
WithoutClock == <<log, seen, sent>>
====
`;

const counters = String.raw`---- MODULE Store ----
EXTENDS Naturals
CONSTANTS Client, Max
(* --algorithm Store {
    variable total = 0;
    process (client \in Client) variable read = 0; {
        loop: while (total < 10 * Max) { get: read := total; put: total := read + 1 }
    }
} *)
====
`;

interface Case {
  readonly config: string;
  readonly module?: string;
  readonly max?: number;
  readonly flags?: readonly string[];
  /** The search is stopped after this many states. */
  readonly states?: number;
  readonly isOnDisk?: boolean;
}

const cases: Readonly<Record<string, Case>> = {
  safety: { config: 'SPECIFICATION Spec INVARIANT Bounded' },
  violation: { config: 'SPECIFICATION Spec INVARIANT Behind' },
  symmetry: { config: 'SPECIFICATION Spec SYMMETRY Clients' },
  view: { config: 'SPECIFICATION Spec VIEW WithoutClock' },
  liveness: { config: 'SPECIFICATION FairSpec PROPERTY Fills' },
  'liveness-violation': { config: 'SPECIFICATION Spec PROPERTY Lags' },
  continue: { config: 'SPECIFICATION Spec INVARIANT Quiet', flags: ['--continue'] },
  coverage: { config: 'SPECIFICATION Spec', flags: ['--coverage'] },
  pluscal: { config: 'SPECIFICATION Spec', module: counters },
  'on-disk': { config: 'SPECIFICATION Spec', states: 1500, isOnDisk: true },
};

/** States move to disk only when the memory is nearly full, so a small search must be told that. */
const nearlyFull = 'data:text/javascript,process.memoryUsage.rss = () => 0.95 * 2 ** 20';

const [, , checkout = '', version = ''] = process.argv;

function record({ config, module = store, max = 2, flags = [], states = 110, isOnDisk }: Case) {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep-record-'));
  writeFileSync(join(cwd, 'Store.tla'), module);
  writeFileSync(join(cwd, 'Store.cfg'), `CONSTANTS Client = {c1, c2} Max = ${max}\n${config}\n`);
  const check = (nodeFlags: readonly string[], ...more: readonly string[]) => {
    const words = [resolve(checkout, 'bin/lockstep.js'), 'check', 'Store.tla', '--json', ...flags];
    const options = { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
    return JSON.parse(
      spawnSync(process.execPath, [...nodeFlags, ...words, ...more], options).stdout,
    );
  };
  const { verdict, exitCode, distinct, generated, depth, trace } = check([]);
  const stop = ['-metadir', 'meta', '--states', String(states)];
  const stopped = isOnDisk
    ? check(['--import', nearlyFull], ...stop, '--memory', '1')
    : check([], ...stop);
  if (stopped.checkpoint === undefined)
    throw new Error(`no checkpoint: ${JSON.stringify(stopped)}`);
  const files = packed(cwd);
  rmSync(cwd, { recursive: true });
  return {
    flags,
    unbroken: { verdict, exitCode, distinct, generated, depth },
    steps: trace.length,
    files,
  };
}

for (const [name, each] of Object.entries(cases)) {
  const file = new URL(`recorded/${version}-${name}.json`, import.meta.url);
  writeFileSync(file, `${JSON.stringify(record(each), null, 2)}\n`);
}
