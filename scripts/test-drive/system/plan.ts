/**
 * Turns the options of `test-drive --system` and `--bin` into a plan. Every mistake is refused
 * before a process starts.
 */
import { basename, join } from 'node:path';
import {
  elleLevel,
  registerLevels,
  transactionalLevels,
} from '../../../harness/consistency/api.ts';
import type { System, SystemSettings } from '../../../harness/system.ts';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import { statelessChecks } from '../../judge/judge-findings.ts';
import { loadOwnModule } from '../../models/own-module.ts';
import { outFolder } from '../../repository.ts';
import { maelstromSystem } from '../maelstrom/maelstrom-system.ts';
import { maelstromWorkloads } from '../maelstrom/maelstrom-workloads.ts';
import { blamed, type DrivenSystem, type SystemFault } from './deployment.ts';
import { canInspectProcesses } from './process-tree.ts';
import type { Plan } from './run.ts';
import { type Workload, workloads } from './workloads.ts';

export interface SystemOptions {
  readonly system?: string;
  readonly bin?: string;
  readonly workload?: string;
  readonly set?: readonly string[];
  readonly nodes?: number;
  readonly level?: string;
  readonly faults?: string;
  readonly faultMillis?: number;
  readonly seconds: number;
  readonly clients?: number;
  readonly rate?: number;
  readonly timeout?: number;
  readonly recovery?: number;
  readonly seed?: number;
  readonly json?: boolean;
}

export interface NamedPlan extends Plan {
  readonly name: string;
  readonly workloadName: string;
  readonly seed: number;
  /** Absent for the strongest level. */
  readonly level: string | undefined;
}

interface Subject {
  readonly name: string;
  readonly system: DrivenSystem;
  readonly workload: Workload;
  readonly level?: string | undefined;
}

function refuse(message: string, hint?: string): never {
  throw new CommandError(exitCodes.usage, message, hint);
}

export async function planOf(options: SystemOptions): Promise<NamedPlan> {
  if (process.platform === 'win32')
    refuse('--system and --bin need POSIX signals, which Windows lacks');
  const { seconds, seed = Math.floor(Math.random() * 2 ** 31) } = options;
  const subject =
    options.bin === undefined ? await ownSubject(options, seed) : maelstromSubject(options, seed);
  const { name, system, workload } = subject;
  const level = levelOf(options.level ?? subject.level, workload);
  const entries = (system.entries ?? system.nodes).length;
  return {
    name,
    workloadName: options.workload!,
    system,
    workload,
    seed,
    level,
    allowsStale: level !== undefined,
    faults: faultsOf(options.faults ?? 'none', system),
    faultMillis: options.faultMillis ?? system.faultMillis ?? 1_500,
    seconds,
    clients: options.clients ?? entries * Math.ceil(6 / entries),
    rate: options.rate ?? (options.bin === undefined ? 200 : 100),
    timeoutMillis: options.timeout ?? 1_000,
    recoveryMillis: 1000 * (options.recovery ?? 20),
    folder: join(outFolder('test-drive'), `${name}-${options.workload}`),
  };
}

function chosen<T>(
  table: Readonly<Record<string, T>>,
  name: string | undefined,
  names = Object.keys(table),
): T {
  const hint = `Workloads: ${names.join(', ')}`;
  if (name === undefined) refuse('--workload is missing', hint);
  if (!Object.hasOwn(table, name)) refuse(`there is no workload ${JSON.stringify(name)}`, hint);
  if (!names.includes(name)) refuse(`this system does not implement the workload ${name}`, hint);
  return table[name]!;
}

const stemOf = (path: string): string =>
  basename(path)
    .replace(/\.\w+$/, '')
    .replace(/[^\w.-]/g, '_');

function maelstromSubject(
  { bin = '', workload: name, nodes = 3 }: SystemOptions,
  seed: number,
): Subject {
  if (name === 'kafka')
    refuse(
      `Lockstep has no checker for Maelstrom's ${name} workload`,
      `Workloads: ${Object.keys(maelstromWorkloads).join(', ')}`,
    );
  if (nodes > 100) refuse('--nodes is at most 100');
  const protocol = chosen(maelstromWorkloads, name);
  const system = maelstromSystem(bin, nodes, protocol);
  const words = bin.trim().split(/\s+/);
  const program = words.findLast((word) => /[./]/.test(word)) ?? words[0]!;
  return { name: stemOf(program), system, workload: protocol.create(seed), level: protocol.level };
}

async function ownSubject(options: SystemOptions, seed: number): Promise<Subject> {
  const { system: file = '', workload: name = '' } = options;
  const create = chosen(workloads, options.workload);
  if (/(^|\/)node_modules\/.*\.ts$/.test(file))
    refuse(
      `${file} is in node_modules, where TypeScript is not compiled`,
      'Copy it into your project.',
    );
  const exported = await loadOwnModule(file);
  const define = exported.system ?? exported.default;
  if (typeof define !== 'function')
    refuse(`${file} must export \`system\`, the result of defineSystem`);
  const pairs = (options.set ?? []).map(
    (pair) =>
      /^([^=]+)=(.*)$/s.exec(pair)?.slice(1) ??
      refuse(`--set ${pair} is not of the form name=value`),
  );
  const read = new Set<string>();
  const settings = new Proxy<SystemSettings>(
    { ...Object.fromEntries(pairs), workload: name },
    {
      get(target, key: string) {
        read.add(String(key));
        return target[key];
      },
    },
  );
  const system = (await blamed('defineSystem', () => define(settings))) as System;
  read.delete('workload');
  const [unknown] = pairs.find(([key]) => !read.has(key!)) ?? [];
  if (unknown !== undefined)
    refuse(`${file} has no setting ${unknown}`, `Settings: ${[...read].join(', ') || 'none'}`);
  const problem = shapeProblem(system);
  if (problem !== undefined) refuse(`${file}: ${problem}`);
  chosen(workloads, name, [...(system.workloads ?? [name])]);
  return { name: stemOf(file), system, workload: create(seed) };
}

const hooks = ['prepare', 'start', 'ready', 'setup', 'leader', 'connect', 'isDefinite'] as const;
const members = [
  ...hooks,
  'nodes',
  'workloads',
  'ports',
  'entries',
  'targets',
  'faultMillis',
  'refusesRoot',
];

/** The file's types are not checked, so a misspelt member would be ignored silently. */
function shapeProblem(system: System | undefined): string | undefined {
  if (typeof system?.connect !== 'function') return 'the system needs `nodes` and `connect`';
  const other = Object.keys(system).find((name) => !members.includes(name));
  if (other !== undefined)
    return `a system has no member \`${other}\`; it has ${members.join(', ')}`;
  const hook = hooks.find((name) => !['function', 'undefined'].includes(typeof system[name]));
  if (hook !== undefined) return `\`${hook}\` must be a function`;
  const isName = (name: unknown): boolean => typeof name === 'string' && /^\w[\w.-]*$/.test(name);
  for (const member of ['nodes', 'workloads', 'ports', 'entries', 'targets'] as const) {
    const names: unknown = system[member];
    if (names === undefined && member !== 'nodes') continue;
    if (
      !Array.isArray(names) ||
      names.length === 0 ||
      !names.every(isName) ||
      new Set(names).size < names.length
    )
      return `\`${member}\` must be a list of distinct names, made of letters, digits, _ . and -`;
  }
  const { nodes, entries = [], targets = [], faultMillis = 1 } = system;
  const unknown = [...entries, ...targets].find((node) => !nodes.includes(node));
  if (unknown !== undefined) return `${unknown} is not one of \`nodes\``;
  return faultMillis > 0 ? undefined : '`faultMillis` must be a positive number';
}

function levelOf(level: string | undefined, { object }: Workload): string | undefined {
  const strongest = object === undefined ? 'strict-serializable' : 'linearizable';
  if (level === undefined) return undefined;
  if (statelessChecks.has(object ?? '')) refuse(`${object} takes no --level`);
  const known = object === undefined ? elleLevel(level)?.name : undefined;
  if (known !== undefined) return known === strongest ? undefined : known;
  const levels =
    object === undefined || object === 'kv'
      ? Object.keys(object === 'kv' ? registerLevels : transactionalLevels)
      : [strongest, ...(object === 'set' || object === 'counter' ? ['eventual'] : [])];
  if (!levels.includes(level))
    refuse(`this workload has no level ${JSON.stringify(level)}`, `Levels: ${levels.join(', ')}`);
  return level === strongest ? undefined : level;
}

const faultNames: ReadonlyMap<string, SystemFault> = new Map([
  ['kill', 'killed'],
  ['pause', 'paused'],
  ['partition', 'cutOff'],
  ['cut', 'cutOff'],
] as const);

function faultsOf(list: string, system: DrivenSystem): readonly SystemFault[] {
  if (list === 'none') return [];
  const faults = list
    .split(',')
    .map(
      (name) =>
        faultNames.get(name.trim()) ??
        refuse(`there is no fault ${JSON.stringify(name)}`, 'Faults: kill, pause, partition'),
    );
  if (system.start === undefined)
    refuse('a system without `start` cannot get faults: Lockstep does not control its processes');
  if (faults.includes('cutOff') && system.nodes.length < 2)
    refuse('a partition needs at least two nodes');
  if (faults.includes('cutOff') && system.router === undefined && !canInspectProcesses())
    refuse("partitions need Linux's /proc, to find out which node opened a connection");
  return [...new Set(faults)];
}
