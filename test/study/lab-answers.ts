/** What a learner may write in each lab: the solution of each stage, and model-labelled mistakes. */
import type { LabFolder } from '../../scripts/new/lab-files.ts';

type Edit = readonly [find: string | RegExp, replace: string];

interface Answers {
  /** For each stage but the first, the edits that take its solution back to that of the stage before. */
  readonly undo: readonly (readonly Edit[])[];
  /** Each is an edit of the solution of a stage, counted from 1, which must then fail. */
  readonly mistakes: Readonly<Record<string, readonly [stage: number, ...edits: Edit[]]>>;
  /** The edits that complete the module. */
  readonly module: readonly Edit[];
}

const body = (...lines: string[]): string => lines.map((line) => `  /\\ ${line}`).join('\n');
const action = (...lines: string[]): Edit[] => [[/.*Replace this line\./, body(...lines)]];
const define = (name: string, ...lines: string[]): Edit => [
  new RegExp(`(?<=${name}\\(c\\) ==\n)(  .*\n)+`),
  `${body(...lines)}\n`,
];
const noTimer: Edit = ['this.setTimer();', ''];
const noLastSave: Edit = [/this\.save\(\);(?![\s\S]*this\.save)/, ''];
const ownRelease = "owner' = IF owner = c THEN None ELSE owner";
const countsVotes: Edit = [/add\(source\)(?=;\s+if)/, 'add(String(this.heard.size))'];

export const answers: Readonly<Record<string, Answers>> = {
  'lab-lock': {
    module: [
      define('Request', "queue' = Append(queue, c)", 'UNCHANGED owner'),
      define('Grant', 'owner = None', 'Head(queue) = c', "owner' = c", "queue' = Tail(queue)"),
      define('Release', ownRelease, 'UNCHANGED queue'),
      define('Expire', "owner' = None", 'UNCHANGED queue'),
    ],
    undo: [
      [['Head(queue) = c', 'TRUE']],
      [define('Expire', 'UNCHANGED <<owner, queue>>')],
      [[ownRelease, "owner' = None"]],
    ],
    mistakes: {
      'never grants': [1, define('Grant', 'FALSE')],
      'takes no request': [1, define('Request', 'FALSE')],
      'serves the newest request': [2, ['Append(queue, c)', '<<c>> \\o queue']],
      'never leaves the queue': [2, ['Tail(queue)', 'queue']],
      'blocks a late release': [4, [ownRelease, "owner = c /\\ owner' = None"]],
    },
  },
  'lab-counter': {
    module: action(
      'id > last[c]',
      "total' = total + 1",
      "last' = [last EXCEPT ![c] = id]",
      "result' = [result EXCEPT ![c] = total + 1]",
    ),
    undo: [[noTimer], [noLastSave], [['this.save();', '']]],
    mistakes: {
      'knows only the last id': [1, ['id <= this', 'id === this']],
      'accepts an old reply': [1, [' && id === this.id', '']],
      'counts at the client': [1, ['answer(total)', 'answer(id)']],
      'repeats the current total': [2, ['this.result[source]', 'this.total']],
      'retries with a new id': [2, ['{ id: this.id }', '{ id: ++this.id }']],
      'replies before it saves': [3, noLastSave, ['[source] });', '$& this.save();']],
      'has no guard': [5, ['id > last[c]', 'TRUE']],
      'has too strong a guard': [5, ['id > last[c]', 'id = last[c] + 1']],
      'skips only the first id': [5, ['id > last[c]', 'last[c] \\in {0, id - 1}']],
      'stores the old total': [5, ['= total + 1]', '= total]']],
    },
  },
  'lab-register': {
    module: action(
      'c.version > copy.version \\/ (c.version = copy.version /\\ c.writer > copy.writer)',
      "copy' = c",
    ),
    undo: [
      [noTimer],
      [noLastSave],
      [['length > 1', 'length > 0']],
      [["this.begin('Store', this.copy)", 'this.answer(this.copy.value)']],
      [
        [
          "this.begin('Query', empty);",
          "const { value } = this.operation; if (value) this.begin('Store', { version: this.id + 1, writer: 1, value }); else $&",
        ],
      ],
    ],
    mistakes: {
      'counts copies of a reply': [
        4,
        [/filter\(.*\)/, 'slice(1)'],
        ['send(this.missing', 'send(servers'],
      ],
      'accepts old replies': [4, [' || id !== this.id', '']],
      'stores blindly': [4, [/if \(c\.version.*/g, '']],
      'replies before it saves': [4, noLastSave, ['{ id });', '$& this.save();']],
      'waits for one server': [4, ['length > 1', 'length > 2']],
      'breaks no tie': [6, ['? 1 : 2', '? 1 : 1']],
      'replaces an equal version': [7, ['c.writer >', 'c.writer >=']],
    },
  },
  'lab-commit': {
    module: action(
      'phase = "Prepare"',
      `IF heard \\cup {source} = Database THEN phase' = "Commit" /\\ heard' = {} ELSE heard' = heard \\cup {source} /\\ UNCHANGED phase`,
    ),
    undo: [[countsVotes], [noTimer], [noLastSave]],
    mistakes: {
      'always aborts': [1, ['this.prepare()', 'false']],
      'votes without preparing': [1, ['this.prepare()', "this.status === 'working'"]],
      'commits after one vote': [1, ['< databases.length', '< 1']],
      'revives lost work': [1, ['this.prepare()', "(this.status = 'prepared')"]],
      'revives it at a restart': [
        1,
        ['onPrepare', "onRestart() { if (this.status === 'aborted') this.status = 'working'; } $&"],
      ],
      'has its own method recover': [
        1,
        ['this.prepare()', 'true'],
        ['onPrepare', 'recover() {} $&'],
      ],
      'repeats an abort only once': [3, ['this.setTimer', "if (this.phase !== 'Abort') $&"]],
      'sends the decision once': [3, ['this.setTimer', "if (this.phase === 'Prepare') $&"]],
      'aborts in doubt': [3, [/onPrepare.*/, 'onTimeout() { this.abort(); } $& this.setTimer();']],
      'announces before it saves': [4, [/(this.save\(\);)\s+(.*)/, '$2 $1']],
      'counts one vote twice': [5, ['heard \\cup {source} = Database', 'heard # {}']],
      'may abort on a yes': [5, ['Yes(source) ==', '$& No(source) \\/']],
      'counts votes after the decision': [5, [/phase = "Prepare"(?=\s+.. IF)/, 'TRUE']],
    },
  },
  'lab-election': {
    module: action('t > term', "term' = t", `role' = "follower"`, "votedFor' = candidate"),
    undo: [[[' && term === this.term)', ')']], [noTimer], [[/this\.save\(\);/g, '']]],
    mistakes: {
      'elects itself': [1, ["this.role = 'candidate'", "this.role = 'leader'"]],
      'does not step down': [2, ["this.role = 'follower';", '']],
      'votes twice in a term': [2, ['t <= this', 't < this']],
      'does not repeat its vote': [3, ['this.grant(', 'if (term <= this.term) return; $&']],
      'does not save its own vote': [4, ['this.save();', '']],
      'votes before it saves': [4, noLastSave, ["'Vote', { term });", '$& this.save();']],
      'never asks after a restart': [
        4,
        [/onTimeout\(\):.*/, 'onRestart() { this.mute = true; } $& if (this.mute) return;'],
      ],
      'votes for any candidate': [5, ['= candidate', '\\in {"s2", "s3"}']],
      'adds a step to Next': [
        5,
        ['\\/ Win', `$& \\/ (term' = 0 /\\ UNCHANGED <<role, votedFor>>)`],
      ],
      'keeps its role': [5, [`role' = "follower"`, 'UNCHANGED role']],
    },
  },
};

export function edited(text: string, edits: readonly Edit[]): string {
  return edits.reduce((before, [find, replace]) => {
    const after = before.replace(find, replace);
    if (after === before) throw new Error(`${find} does not occur`);
    return after;
  }, text);
}

/** `stage` is counted from 0. */
export function solutionOf({ name, files, stages }: LabFolder, stage: number): string {
  const { undo, module } = answers[name]!;
  const { file } = stages[stage]!;
  const whole = file.endsWith('.ts') ? files.get('solution.ts')! : edited(files.get(file)!, module);
  return edited(whole, undo.slice(stage).reverse().flat());
}
