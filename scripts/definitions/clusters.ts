/** The commands that run a cluster, with their options. */
import type { Command } from 'commander';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { natural, positive } from '../command/option-values.ts';
import { jsonCommand, repeated } from './define.ts';

export function addClusters(program: Command): void {
  program
    .command('run <protocol>')
    .description('start a real cluster, one process per node, and keep it running until Ctrl-C')
    .option('--data <folder>', "keep the nodes' data here (default: lockstep-data/<protocol>)")
    .option('--fresh', 'delete the data of earlier runs, and start an empty cluster')
    .option('--tick <milliseconds>', 'length of one timer tick', positive, 10)
    .option('--nodes <n>', 'number of servers, if the model allows a choice', positive)
    .option(
      '--listen [address]',
      'serve outside clients such as curl or dig on this [host:]port (default: a free port on 127.0.0.1)',
    )
    .option('--origin <url>', "with --listen: an HTTP server that replaces the protocol's origin")
    .option('--addresses <file>', 'node addresses of a multi-machine cluster')
    .option('--here <nodes...>', 'with --addresses: the nodes to run on this machine')
    .option('--secret <file>', 'with --addresses: the secret that all machines share')
    .action(async (protocol, options) => {
      const { run: runCluster } = await import('../run.ts');
      process.exitCode = await runCluster(protocol, options);
    });
  jsonCommand(
    program,
    'call <protocol> [words...]',
    'send one request to a running cluster, or show its status',
  )
    .option('--data <folder>', 'the --data folder of `run`')
    .option('--at <node>', 'the client that sends the request (default: any idle one)')
    .action(async (protocol, words, options) => {
      const { call } = await import('../call.ts');
      process.exitCode = await call(protocol, words, options);
    });
  addTestDrive(program);
  // Internal: the child process of one node (cluster/member.ts).
  program.command('node-process', { hidden: true }).action(async () => {
    const { nodeProcess } = await import('../cluster/node-process.ts');
    await nodeProcess();
  });
}

/** The options that each kind of subject takes, other than --seconds and --json. */
const external = [
  'workload',
  'level',
  'faults',
  'faultMillis',
  'clients',
  'rate',
  'timeout',
  'recovery',
  'seed',
];
const optionsOf: Readonly<Record<string, readonly string[]>> = {
  'a protocol': ['steps', 'tick'],
  '--system': ['system', 'set', ...external],
  '--bin': ['bin', 'nodes', ...external],
};

function addTestDrive(program: Command): void {
  jsonCommand(
    program,
    'test-drive [protocol]',
    'test a protocol, a database or a Maelstrom node as Jepsen does: apply load, inject faults, check the history',
  )
    .option('--seconds <n>', 'duration of the load', positive, 10)
    .optionsGroup('For a protocol:')
    .option('--steps', 'also check every step against the specification')
    .option('--tick <milliseconds>', 'length of one timer tick', positive, 10)
    .optionsGroup('For an external system:')
    .option('--system <file>', 'a file that describes the system with defineSystem')
    .option('--set <name=value>', 'with --system: one of its settings; may be repeated', repeated)
    .option('--bin <command>', "a program that speaks Maelstrom's protocol, with its arguments")
    .option('--nodes <n>', 'with --bin: the number of nodes (default: 3)', positive)
    .option('--workload <name>', "register, set, list-append, ...; with --bin, Maelstrom's name")
    .option('--level <name>', 'the isolation or consistency level to check')
    .option('--faults <list>', 'some of kill,pause,partition (default: none)')
    .option('--fault-millis <n>', 'mean duration of a fault (default: 1500)', positive)
    .option('--clients <n>', 'concurrent clients (default: at least 6)', positive)
    .option('--rate <n>', 'operations per second at most (default: 200; with --bin, 100)', positive)
    .option('--timeout <milliseconds>', 'request timeout (default: 1000)', positive)
    .option(
      '--recovery <seconds>',
      'time to answer and converge after the load (default: 20)',
      positive,
    )
    .option('--seed <n>', 'seed of the requests (default: random)', natural)
    .action(async (protocol, options, command: Command) => {
      refuseMixedOptions(protocol, command);
      process.exitCode =
        protocol === undefined
          ? await (await import('../test-drive/system/drive-system.ts')).driveSystem(options)
          : await (await import('../test-drive.ts')).testDrive(protocol, options);
    });
}

function refuseMixedOptions(protocol: string | undefined, command: Command): void {
  const given = command.options.filter(
    (one) => command.getOptionValueSource(one.attributeName()) === 'cli',
  );
  const subject =
    protocol === undefined
      ? given.find(({ long }) => long === '--system' || long === '--bin')?.long
      : 'a protocol';
  if (subject === undefined)
    throw new CommandError(exitCodes.usage, 'test-drive needs a protocol, --system or --bin');
  const allowed = ['seconds', 'json', ...optionsOf[subject]!];
  const other = given.find((one) => !allowed.includes(one.attributeName()));
  if (other !== undefined)
    throw new CommandError(exitCodes.usage, `${other.long} cannot be used with ${subject}`);
}
