/**
 * What a learner may write in each lab: the solution of each stage, and model-labelled mistakes.
 */
import { type LabFolder, solutionOf as solutionFile } from '../../scripts/new/lab-files.ts';

export type Edit = readonly [find: string | RegExp, replace: string];

interface Answers {
  /**
   * For each stage but the first, the edits that take its solution back to that of the stage
   * before.
   */
  readonly undo: readonly (readonly Edit[])[];
  /** Each is an edit of the solution of a stage, counted from 1, which must then fail. */
  readonly mistakes: Readonly<Record<string, readonly [stage: number, ...edits: Edit[]]>>;
}

const body = (...lines: string[]): string => lines.map((line) => `  /\\ ${line}`).join('\n');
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
    undo: [[noTimer], [noLastSave], [['this.save();', '']]],
    mistakes: {
      'knows only the last id': [1, ['id <= this', 'id === this']],
      'accepts an old reply': [1, [' && id === this.id', '']],
      'counts at the client': [1, ['answer(total)', 'answer(id)']],
      'repeats the current total': [2, ['this.result[source]', 'this.total']],
      'retries with a new id': [2, ['{ id: this.id }', '{ id: ++this.id }']],
      'replies before it saves': [3, noLastSave, ['[source] });', '$& this.save();']],
      'gives up after five retries': [
        2,
        ['id = 0;', '$& tries = 0;'],
        ['id += 1;', '$& this.tries = 0;'],
        ['operation === null', '$& || ++this.tries > 6'],
      ],
      'compares ids as text': [1, ['id <= this.last[c]!', 'String(id) <= String(this.last[c])']],
    },
  },
  'lab-register': {
    undo: [
      [noTimer],
      [noLastSave],
      [['size > 1', 'size > 0']],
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
        ['delete(source)', 'delete([...this.missing][0])'],
        ['send([...this.missing]', 'send(servers'],
      ],
      'accepts old replies': [4, [' || id !== this.id', '']],
      'stores blindly': [4, [/if \(c\.version.*/g, '']],
      'replies before it saves': [4, noLastSave, ['{ id, copy: empty });', '$& this.save();']],
      'waits for one server': [4, ['size > 1', 'size > 2']],
      'breaks no tie': [6, ['? 1 : 2', '? 1 : 1']],
      'breaks no tie when it reads': [6, [' || copy.writer - this.copy.writer', '']],
      'compares versions as text': [
        6,
        ['c.version < version', 'String(c.version) < String(version)'],
      ],
    },
  },
  'lab-commit': {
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
      'aborts after ten timeouts in doubt': [
        1,
        [
          /onPrepare.*/,
          "n = 0; onTimeout() { if (this.status === 'prepared') ++this.n > 10 ? this.abort() : this.setTimer(); } $& this.setTimer();",
        ],
      ],
    },
  },
  'lab-election': {
    undo: [[[' || term !== this.term', '']], [noTimer], [[/this\.save\(\);/g, '']]],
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
      'leads after ten timeouts': [
        3,
        ['term = 0;', '$& n = 0;'],
        ['term += 1;', '$& this.n = 0;'],
        ['const others', "if (++this.n > 10) this.role = 'leader'; $&"],
      ],
    },
  },
  'lab-log': {
    undo: [
      [noTimer],
      [['isUpToDate ? source : null', 'source']],
      [[/this\.save\(\);/g, '']],
      [['if (this.log[length - 1]?.term === this.term) ', '']],
    ],
    mistakes: {
      'lets a late message shorten the log': [1, ['if (!isKnown) ', '']],
      'commits at once': [
        1,
        [
          'this.awaited = { index: this.log.length, term: this.term };',
          '$& this.commitUpTo(this.log.length);',
        ],
      ],
      'follows an old leader': [3, ['if (term < this.term) return;', '']],
      'answers for the entry of another leader': [3, [' && term === this.awaited.term', '']],
      'answers a get from its own store': [
        3,
        [
          'this.log.push',
          "if (operation.type === 'get' && this.log[this.commit - 1]?.term === this.term) return this.answer(this.store[operation.key] ?? null); $&",
        ],
      ],
      'confirms a replaced put when it leads again': [
        3,
        ['term === this.awaited.term', "this.role === 'leader'"],
        ['this.commit === this.awaited.index', 'this.commit >= this.awaited.index'],
      ],
      'counts a reply of an earlier term': [5, ["'leader' || term !== this.term", "'leader'"]],
      'compares only the lengths of logs': [5, ['lastTerm - this.lastTerm() || ', '']],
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

/** Of a numbered stage, counted from 0. */
export function solutionOf({ name, files, stages }: LabFolder, stage: number): string {
  const whole = files.get(solutionFile(stages[stage]!))!;
  return edited(whole, answers[name]!.undo.slice(stage).reverse().flat());
}
