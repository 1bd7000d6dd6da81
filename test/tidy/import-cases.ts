/** Trees that break and keep the import rules. */
import {
  concurrentImports,
  importCycles,
  importDirection,
  importLayers,
  nodeImports,
} from './imports.ts';
import type { Case } from './tree.ts';

export const importCases: readonly Case[] = [
  {
    title: 'imports point one way',
    rule: importDirection,
    planted: {
      'impl/lamp/lamp.ts': "import { run } from '../../harness/simulation/run.ts';",
      'impl/lamp/disk.ts': "import { disk } from '../runtime/disk.ts';",
      'harness/tla/engine.ts': "import type { World } from '../simulation/world.ts';",
      'harness/consistency/judge.ts': "export const load = () => import('../tla/spec.ts');",
      'harness/conformance/replay.ts': "import { lamp } from '../../impl/lamp/lamp.ts';",
      'harness/simulation/world.ts': "import { model } from '../../models/lamp/model.ts';",
      'models/lamp/model.ts': "import { print } from '../../scripts/output.ts';",
      'models/lamp/mapping.ts': "import type { World } from '../../harness/simulation/world.ts';",
      'scripts/check.ts': "import { check } from '../harness/tla/check.ts';",
      'scripts/output.ts': "import { page } from '../study/page.ts';",
    },
    findings: [
      'impl/lamp/lamp.ts:1: impl/lamp must not import harness/simulation/run.ts',
      'impl/lamp/disk.ts:1: impl/lamp must not import impl/runtime/disk.ts',
      'harness/tla/engine.ts:1: harness/tla must not import harness/simulation/world.ts',
      'harness/consistency/judge.ts:1: harness/consistency must not import harness/tla/spec.ts',
      'harness/conformance/replay.ts:1: harness/conformance must not import impl/lamp/lamp.ts',
      'harness/simulation/world.ts:1: harness/simulation must not import models/lamp/model.ts',
      'models/lamp/model.ts:1: models must not import scripts/output.ts',
      'models/lamp/mapping.ts:1: models must not import harness/simulation/world.ts',
      'scripts/check.ts:1: scripts must not import harness/tla/check.ts',
      'scripts/output.ts:1: scripts must not import study/page.ts',
    ],
    clean: {
      'impl/lamp/lamp.ts': "import { log } from '../write-ahead-log/log.ts';",
      'impl/runtime/disk.ts': "import type { Effect } from '../protocol.ts';",
      'harness/consistency/formats/ndjson.ts': "import { parseJson } from '../../json.ts';",
      'harness/simulation/world.ts':
        "// import { x } from '../tla/x.ts';\nimport type { Effect } from '../../impl/protocol.ts';",
      'harness/conformance/replay.ts':
        "import { a } from '../tla/a.ts';\nconst text = \"from '../../impl/lamp/lamp.ts'\";",
      'models/lamp/model.ts': "import { lamp } from '../../impl/lamp/lamp.ts';",
      'test/lamp.test.ts': "import { page } from '../study/page.ts';",
    },
  },
  {
    title: 'each layer of conformance imports only from below',
    rule: importLayers,
    planted: {
      'harness/conformance/loose.ts': '',
      'harness/conformance/run/run.ts': "import type { Plan } from '../replay/plan.ts';",
    },
    findings: [
      'harness/conformance/loose.ts: belongs to no layer',
      'harness/conformance/run/run.ts:1: harness/conformance/replay/plan.ts is above it',
    ],
    clean: { 'harness/conformance/replay/plan.ts': "import { run } from '../run/run.ts';" },
  },
  {
    title: 'a layer of concurrent/ imports only those below it',
    rule: concurrentImports,
    planted: { 'concurrent/run/clients.ts': "import { World } from '../services/world.ts';" },
    findings: ['concurrent/run/clients.ts:1: concurrent/services/world.ts is above it'],
    clean: { 'concurrent/run/run.ts': "import { World } from '../services/world.ts';" },
  },
  {
    title: 'node: is imported only where there is I/O, and protocols import no package',
    rule: nodeImports,
    planted: {
      'impl/lamp/lamp.ts': "\nimport { readFile } from 'node:fs/promises';",
      'impl/lamp/check.ts': "import fc from 'fast-check';",
      'harness/tla/engine.ts': "import { Worker } from 'node:worker_threads';",
      'models/lamp/model.ts': "import 'node:process';",
      'models/lamp/mapping.ts': "import { verify } from 'lockstep';",
    },
    findings: [
      'impl/lamp/lamp.ts:2: must not import node:fs/promises',
      'impl/lamp/check.ts:1: must not import fast-check',
      'harness/tla/engine.ts:1: must not import node:worker_threads',
      'models/lamp/model.ts:1: must not import node:process',
      'models/lamp/mapping.ts:1: must not import lockstep',
    ],
    clean: {
      'impl/runtime/disk.ts': "import { readFile } from 'node:fs/promises';",
      'harness/files.ts': "import { readFile } from 'node:fs/promises';",
      'harness/conformance/replay.ts': "import fc from 'fast-check';",
      'scripts/lockstep.ts': "import { join } from 'node:path';",
      'models/lamp/model.ts': "import { defineModel } from 'lockstep/model';",
    },
  },
  {
    title: 'no file and no protocol imports itself in a circle',
    rule: importCycles,
    planted: {
      'harness/tla/a.ts': "import type { B } from './b.ts';",
      'harness/tla/b.ts': "import { a } from './a.ts';",
      'impl/raft/raft.ts': "import { log } from '../log/log.ts';",
      'impl/log/log.ts': '',
      'impl/log/index.ts': "import type { Term } from '../raft/term.ts';",
    },
    findings: [
      'harness/tla/a.ts: import cycle: harness/tla/a.ts -> harness/tla/b.ts -> harness/tla/a.ts',
      'impl/raft: import cycle: impl/raft -> impl/log -> impl/raft',
    ],
    clean: {
      'harness/tla/a.ts': "import type { B } from './b.ts';\nimport { c } from './c.ts';",
      'harness/tla/b.ts': "import { c } from './c.ts';",
      'impl/raft/raft.ts': "import { log } from '../log/log.ts';",
      'impl/raft/term.ts': "import { raft } from './raft.ts';",
    },
  },
];
