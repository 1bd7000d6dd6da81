/** The command that checks a history, with its options. */
import { type Command, Option } from 'commander';
import { natural } from '../command/option-values.ts';
import { jsonCommand } from './define.ts';

export function addJudge(program: Command): void {
  jsonCommand(
    program,
    'judge <history...>',
    'check a recorded history for linearizability, or for another consistency or isolation level',
  )
    .addHelpText(
      'after',
      '\nA history is a file, several files, a Jepsen or Maelstrom store folder, or - for standard input.',
    )
    .option(
      '--object <name>',
      'the object type: register, kv, ..., or a .tla or .ts file; omit it for transactions',
    )
    .option(
      '--format <name>',
      'ndjson, json, jepsen-edn, jepsen-json, jepsen-txt, porcupine-kv, etcd-log (default: detected)',
    )
    .option('--initial <json>', 'the initial state of the object, such as 0 or [1,2]')
    .option('--negative-balances', 'with --object bank --level jepsen: allow overdrafts')
    .addOption(
      new Option(
        '--failed-cas <meaning>',
        'whether a cas that ends in :fail returned false, or did not happen',
      ).choices(['false', 'aborted']),
    )
    .addOption(
      new Option(
        '--completed-value <meaning>',
        "what an update's completion holds, if its value differs from the invocation's",
      ).choices(['argument', 'reply']),
    )
    .option('--html <file>', 'write a page with plots of latency and rate, and any violation')
    .option('--convert <format>', 'print the history in this format instead of checking it')
    .option('--seconds <n>', 'time limit; after it the verdict is unknown', natural)
    .option('--level <name>', 'the isolation or consistency level to check')
    .option('--all', 'report the verdict and reason for every level')
    .option('--budget <n>', 'limit on search steps; after it the verdict is unknown', natural)
    .action(async (history, options) => {
      const { judge } = await import('../judge.ts');
      process.exitCode = await judge(history, options);
    });
}
