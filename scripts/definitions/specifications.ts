/** The commands that check a specification, with their options. */
import type { Command } from 'commander';
import type { TlcExtras } from '../check/check-flags.ts';
import { natural } from '../command/option-values.ts';
import type { TypedFlag } from '../tlc/tlc-flags.ts';
import { jsonCommand, repeated } from './define.ts';

/** The parsed single-dash flags of TLC (`check`, `tlc`) and of the PlusCal translator. */
export interface TlcWords {
  readonly extras?: TlcExtras | undefined;
  readonly flags?: readonly TypedFlag[];
  readonly translator?: readonly string[];
}

const keepTranslation = [
  '--keep-translation',
  'check the written TLA+, even if its PlusCal algorithm differs',
] as const;

export function addModelChecking(program: Command, { extras, flags = [] }: TlcWords): void {
  withModes(
    jsonCommand(
      program,
      'check <target>',
      'model-check a .tla or .launch file, or the configurations of a folder or protocol',
    ),
  )
    .option(
      '--config <file>',
      'a .cfg, a .tla with a CONFIG section or a Toolbox .launch file; for a folder or protocol: only this .cfg',
    )
    .option('--thorough', 'include the large configurations of a folder or protocol')
    .option('--watch', 'check again whenever an input file changes')
    .option('--update', "record the resulting state counts in the protocol's model")
    .action(async (target, options) => {
      const { check } = await import('../check.ts');
      process.exitCode = await check(target, extras ? { ...options, tlc: extras } : options);
    });
  jsonCommand(
    program,
    'tlc [target]',
    'run the official TLC on the same files (default: every protocol), and compare the results',
  )
    .option('--config <file>', 'the .cfg file; for a folder or protocol: only this one')
    .option('--thorough', 'include the large configurations of a folder or protocol')
    .option('--jar <file>', 'tla2tools.jar (default: TLA2TOOLS_JAR, the cache, or a download)')
    .option('--java <file>', 'the java command (default: from JAVA_HOME or the PATH)')
    .option('--library <path>', 'a folder or jar with modules (repeatable)', repeated)
    .option(...keepTranslation)
    .option('--no-compare', 'only run TLC')
    .option('--distributed', "TLC's distributed mode: one server with local and remote workers")
    .option('--workers <n>', 'with --distributed: number of local workers (default: 2)', natural)
    .option(
      '--host <address>',
      'with --distributed: the address on which the server listens',
      '127.0.0.1',
    )
    .option('--port <n>', 'with --distributed: the port of the server (default: 10997)', natural)
    .option('--dry-run', 'print the command and stop')
    .action(async (target, options) => {
      const { tlc } = await import('../tlc.ts');
      process.exitCode = await tlc(target, { ...options, flags });
    });
}

export function addTranslate(program: Command, { translator = [] }: TlcWords): void {
  jsonCommand(program, 'translate <spec>', 'write the TLA+ translation of a PlusCal algorithm')
    .option('--jar <file>', 'run pcal.trans from this tla2tools.jar instead')
    .option('--java <file>', 'run pcal.trans with this java command instead')
    .addHelpText(
      'after',
      '\nThe options of pcal.trans are also accepted: -wf, -termination, -nocfg, ...',
    )
    .action(async (spec, options) => {
      const { translate } = await import('../translate.ts');
      process.exitCode = await translate(spec, { ...options, flags: translator });
    });
}

export function addRepl(program: Command): void {
  program
    .command('repl [spec]')
    .description('evaluate TLA+ expressions, and step through a specification')
    .option('--config <file>', 'the .cfg file')
    .option('--library <folder>', 'another folder to search for modules (repeatable)', repeated)
    .option('--trace <file>', 'a trace, as --dump-trace writes it')
    .option('--state <k>', 'which state of the trace, from 1', natural)
    .action(async (spec, options) => {
      const { repl } = await import('../repl.ts');
      process.exitCode = await repl(spec, options);
    });
}

export function addLsp(program: Command): void {
  program
    .command('lsp')
    .description('the language server for editors, on standard input and output')
    .option('--library <folder>', 'another folder to search for modules (repeatable)', repeated)
    .option('--stdio', 'no effect; many editors pass it')
    .option('--clientProcessId <pid>', "the editor's process; the server ends with it")
    .action(async (options) => {
      const { lsp } = await import('../lsp.ts');
      await lsp(options);
    });
}

/** Internal: a thread of engine/search-threads.ts. */
export function addSearchThread(program: Command): void {
  program.command('search-thread', { hidden: true }).action(async () => {
    const { searchThread } = await import('../engine/search-thread.ts');
    await searchThread();
  });
}

/** Adds the options of `check` that apply to a .tla file. */
function withModes(command: Command): Command {
  return command
    .option('--const <name=value>', 'a constant, as in a .cfg (repeatable)', repeated)
    .option('--inv <expression>', 'an invariant: a name or an expression (repeatable)', repeated)
    .option(
      '--inductive <expression>',
      'check that this invariant is inductive, and implies each --inv',
    )
    .option('--library <folder>', 'another folder to search for modules (repeatable)', repeated)
    .option('--no-deadlock', 'do not check for deadlock (TLC: -deadlock)')
    .option(
      '--workers <n>',
      "search with n threads, or with all cores for 'auto' (default: 1; for a folder: auto)",
    )
    .option('--tool', "write TLC's -tool messages, for VS Code")
    .option('--states <n>', 'stop after n distinct states', natural)
    .option('--depth <n>', 'stop at this depth', natural)
    .option('--seconds <n>', 'stop after n seconds', natural)
    .option(
      '--memory <mb>',
      'move the states to disk near this much memory, and stop beyond it',
      natural,
    )
    .option('--dfs', 'search depth-first, to --depth (default: 100)')
    .option('--simulate', 'simulate random behaviours of --depth states (default: 100)')
    .option('--count <n>', 'with --simulate: number of behaviours (default: 1000)', natural)
    .option('--seed <n>', 'the random seed', natural)
    .option('--continue', 'find all violations, not only the first')
    .option('--unsound', 'allow liveness checking with SYMMETRY, VIEW or random values')
    .option(...keepTranslation)
    .option('--coverage', 'report action and guard coverage, and invariants that hold vacuously')
    .option(
      '--allow-read <path>',
      'the specification may read this file or folder too (repeatable)',
      repeated,
    )
    .option('--allow-write', 'the specification may write files beneath the working folder')
    .option('--dump-trace <file>', 'write the counterexample: x.itf.json, or x.json as TLC does')
    .option('--html <file>', 'write a page that draws the counterexample as a message chart')
    .option('--dump-graph <file>', 'write the state graph: x.dot or x.jsonl')
    .option('--load-trace <file>', 'check each step of a saved trace instead of searching');
}
