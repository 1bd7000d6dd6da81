/**
 * The entry point of the command line. definitions/ declares the commands and their options. A
 * command's own code is in the file of its name and is loaded on use, so that `--help` and a
 * mistyped word answer at once.
 */
import type { Command } from 'commander';
import { forCheck } from './check/check-flags.ts';
import { exitCodes } from './command/exit-codes.ts';
import { newProgram, runProgram } from './command/program.ts';
import { addClusters } from './definitions/clusters.ts';
import { addJudge } from './definitions/histories.ts';
import {
  addAnalyze,
  addConformance,
  addFuzz,
  addList,
  addMutants,
  addNew,
  addPartProcess,
  addReplay,
  addSoak,
  addValidate,
  addVerify,
} from './definitions/protocols.ts';
import { addRace } from './definitions/services.ts';
import {
  addLsp,
  addModelChecking,
  addRepl,
  addSearchThread,
  addTranslate,
  type TlcWords,
} from './definitions/specifications.ts';
import { addReadme, addStudy } from './definitions/study.ts';
import { readTlcFlags } from './tlc/tlc-flags.ts';
import { readTranslatorFlags } from './tlc/translator-flags.ts';

/**
 * Runs one command; `argv` as in `process.argv`. Sets the exit code and lets Node exit by itself.
 */
export async function main(argv: readonly string[]): Promise<void> {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // The reader closed the pipe. The result was not delivered, so this is not a success.
    if (error.code === 'EPIPE') process.exit(exitCodes.system);
    throw error;
  });
  // `study` and these forms of `replay` call the user's code in this process, and not in a worker.
  const isSingleRun = argv.some((word) => /^--(file|token|record)(=|$)/.test(word));
  if (argv[2] === 'study' || (argv[2] === 'replay' && isSingleRun))
    (await import('./command/supervisor.ts')).superviseCommand();
  await run(argv);
}

/** Like `main`, but installs no process-wide handler. For tests. */
export function run(argv: readonly string[]): Promise<void> {
  return runProgram(argv, async (typed, json) => {
    const { words, ...tlc } = withTlcFlags(typed);
    await commands(json, tlc, typed).parseAsync(words);
  });
}

function withTlcFlags(argv: readonly string[]): TlcWords & { readonly words: readonly string[] } {
  if (argv[2] === 'check') return forCheck(readTlcFlags(argv));
  if (argv[2] === 'translate') {
    const { words, flags } = readTranslatorFlags(argv);
    return { words, translator: flags };
  }
  return argv[2] === 'tlc' ? readTlcFlags(argv) : { words: argv };
}

const introduction = `The protocols of Understanding Distributed Systems, as TLA+ specifications and
as TypeScript, with the tools that check the code against the specification.

Start with one of these:
  $ lockstep verify saga        run every check of a protocol
  $ lockstep tlc saga           run the official TLC on its specification
  $ lockstep study saga --open  open its lesson in a browser
  $ lockstep new counter        write a small protocol of your own

The manual is in the package: docs/README.md, or docs/agents.md for a coding
agent. To test ordinary async code, see docs/concurrent.md.`;

function commands(json: boolean, tlc: TlcWords, typed: readonly string[]): Command {
  const program = newProgram(introduction, json, typed).configureHelp({ subcommandTerm });
  startGroup(program, 'Verify a protocol', 'verify saga');
  addList(program);
  addVerify(program);
  addAnalyze(program);
  addNew(program);
  addPartProcess(program);
  startGroup(program, 'Run one part of verify', 'replay saga');
  addReplay(program);
  addFuzz(program);
  addConformance(program);
  addSoak(program);
  addMutants(program);
  startGroup(program, 'Check a TLA+ specification', 'check Spec.tla --config MC.cfg');
  addModelChecking(program, tlc);
  addTranslate(program, tlc);
  addRepl(program);
  addLsp(program);
  addSearchThread(program);
  startGroup(program, 'Study', 'study two-phase-commit --open');
  addStudy(program);
  addReadme(program);
  startGroup(program, 'Run a cluster', 'run raft');
  addClusters(program);
  startGroup(program, 'Test a service', 'race -- npm test');
  addRace(program);
  startGroup(program, 'Check logs or a history', 'judge history.edn --object register');
  addValidate(program);
  addJudge(program);
  program.commandsGroup('Help:').helpCommand('help [command]', 'show the options of a command');
  return program;
}

/** `--help` lists the commands that are added next under this title and example. */
function startGroup(program: Command, title: string, example: string): void {
  program.commandsGroup(`${title}:\n  $ lockstep ${example}`);
}

/** `replay <protocol>`. Omits `[options]` and aliases, to leave room for the descriptions. */
function subcommandTerm(command: Command): string {
  const args = command.registeredArguments.map((argument) => {
    const name = `${argument.name()}${argument.variadic ? '...' : ''}`;
    return argument.required ? `<${name}>` : `[${name}]`;
  });
  return [command.name(), ...args].join(' ');
}
