/**
 * The grading of a lab's invariant and module, and of code against that module. The drafts are
 * model-labelled.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { labFolder, labNames } from '../../scripts/new/lab-files.ts';
import { linesOfFrame } from '../../study/browser/lab-marks.ts';
import { collectLab } from '../../study/collect/lab-data.ts';
import { isNightly } from '../effort.ts';
import { type Edit, edited } from './lab-answers.ts';
import { draft, grade, gradeEdited, indexOf, solvedText, withModule } from './lab-grade.ts';

beforeAll(() => loadGrammar(grammarFiles));

describe.each(labNames)('%s', (name) => {
  const lab = labFolder(name);

  test.each(['invariant', 'module'])(
    'passes the solution of the %s, and not its start',
    async (id) => {
      const stage = indexOf(lab, id);
      const solved = await grade(lab, solvedText(lab, id), { stage });
      expect(solved.verdict, solved.words).toBe('ok');
      expect(solved.words + solved.detail).not.toContain('StartProp');
      const start = await grade(lab, lab.files.get(lab.stages[stage]!.file)!, { stage });
      expect(start.verdict, start.words).toBe('violation');
    },
  );

  test('has a harmful run of each broken design', async () => {
    const designs = lab.files.get('Designs.tla')!;
    const [list = ''] = /(?<="correct", ).*(?=\})/.exec(designs) ?? [];
    expect(list.split(', ').length).toBeGreaterThanOrEqual(3);
    for (const design of list.split(', ')) {
      const files = new Map(lab.files).set('Designs.tla', designs.replace(list, design));
      const stage = indexOf(lab, 'invariant');
      const { words } = await grade({ ...lab, files }, lab.files.get('Safety.tla')!, { stage });
      expect(words).toMatch(/too weak.*This design (?!correct)/);
    }
  });
});

test.each([
  ['lock', 'Cardinality({c \\in Client : phase[c] = "holding"}) < 2', /^Safe holds/],
  ['lock', '~(phase["alice"] = "holding" /\\ phase["bob"] = "holding")', /too weak/],
  ['lock', 'Cardinality({c \\in Client : phase[c] # "idle"}) < 2', /too strong/],
  ['lock', 'FALSE', /too strong/],
  ['counter', 'Cardinality({answers[i] : i \\in DOMAIN answers}) = Len(answers)', /too weak/],
  ['counter', '\\A i \\in DOMAIN answers : answers[i] \\in 1..begun', /too weak/],
  [
    'counter',
    '\\A i, j \\in DOMAIN answers : answers[i] <= begun /\\ (i # j => answers[i] # answers[j])',
    /too weak.*before the call/,
  ],
  ['counter', '\\A a \\in answers : a \\in 1..begun', /a sequence is not a set/],
  ['counter', '\\A i \\in DOMAIN answers : answers[i] = i', /too strong/],
  [
    'register',
    '\\A a, b \\in calls : a.end < b.start /\\ a.type = "write" => b.value >= a.value',
    /too weak/,
  ],
  ['register', '\\A a, b \\in calls : a.end < b.start => b.value >= a.value', /^Safe holds/],
  ['register', '\\A a, b \\in calls : a.start < b.start => b.value >= a.value', /too strong/],
  ['commit', '{status["db1"], status["db2"]} # {"committed", "aborted"}', /too weak/],
  ['commit', 'status["db1"] = status["db2"]', /too strong/],
  ['election', 'Cardinality({s \\in Server : role[s] = "leader"}) <= 1', /too strong/],
  ['log', '\\A s \\in Server : commit[s] <= Len(log[s])', /too weak/],
  [
    'log',
    '\\A s, t \\in Server : commit[s] <= Len(log[s]) /\\ (commit[s] \\in 1..commit[t] => commit[s] <= Len(log[t]) /\\ log[s][commit[s]] = log[t][commit[s]])',
    /too weak.*without comparing/,
  ],
  [
    'log',
    '\\A s, t \\in Server : log[s] # <<>> /\\ log[t] # <<>> => log[s][1] = log[t][1]',
    /too strong/,
  ],
])('%s grades the invariant %s', async (unit, formula, verdict) => {
  const { words } = await gradeEdited(unit, 'invariant', [
    /(?<=Safe ==\n)[\s\S]*(?=\n====)/,
    formula,
  ]);
  expect(words).toMatch(verdict);
});

test('the register refutes a module that counts old acknowledgements', async () => {
  const lab = labFolder('lab-register');
  const text = edited(draft('register-module'), [['"store" /\\ m.id = id[c]', '"store"']]);
  const { words } = await grade(lab, text, { stage: indexOf(lab, 'module') });
  expect(words).toMatch(/^\w+ LinearizableProp/);
});

describe('a log with nextIndex, as in figure 2 of the Raft paper', () => {
  const lab = labFolder('lab-log');
  const plan = { stage: indexOf(lab, 'module') };

  test.runIf(isNightly)('passes, and is told that the search was narrower', async () => {
    const { verdict, words } = await grade(lab, draft('log-module'), plan);
    expect([verdict, words]).toEqual(['ok', expect.stringMatching(/narrower bounds.*random runs/)]);
  });

  test('fails in a random run if a follower does not compare the preceding entry', async () => {
    const text = edited(draft('log-module'), [['log[s][m.prev].term = m.prevTerm', 'TRUE']]);
    // The searches cannot find this mistake, so the test cuts them short.
    const config = edited(lab.files.get('Check.cfg')!, [
      [/_POSSIBLE[\s\S]*Goal/, 'CONSTRAINT Small'],
    ]);
    const small = edited(text, [['\n====', '\nSmall == term["s1"] = 0$&']]);
    const files = new Map(lab.files).set('Check.cfg', config);
    const { verdict, words } = await grade({ ...lab, files }, small, plan);
    expect([verdict, words]).toEqual(['violation', expect.stringMatching(/Inv.*random run/)]);
  });
});

const consume: Edit = [
  'UNCHANGED <<phase, messages>>',
  "UNCHANGED phase /\\ messages' = messages \\ {m}",
];

test.each<[string, string, RegExp, ...Edit[]]>([
  ['lock', 'accepts an old Release', /^\w+ MutualExclusionInv/, ['owner = m.source', 'TRUE']],
  ['lock', 'removes a message', /^\w+ MessagesStayProp/, consume],
  ['lock', 'accepts an old Grant', /^\w+ PhasesProp/, ['phase[m.dest] = "waiting"', 'TRUE']],
  ['lock', 'never frees the lock', /goal: “All three/, [' \\/ OnRelease(m)', '']],
  [
    'lock',
    'sends in the name of another node',
    /^\w+ OneNodeProp/,
    ['"Release", source |-> c, dest |-> "server"', '"Release", source |-> "server", dest |-> c'],
  ],
  ['counter', 'counts a copy', /^\w+ ExactlyOnceProp/, ['m.id > last', 'm.id >= last']],
  ['counter', 'accepts an old reply', /^\w+ ExactlyOnceProp/, ['m.id = id[m.dest]', 'TRUE']],
  ['counter', 'has no crash', /goal: “A client abandons/, [' \\/ Crash(c)', '']],
  ['register', 'waits for one server', /^\w+ LinearizableProp/, ['<= 1', '<= 2'], ['> 1', '> 2']],
  ['register', 'waits for all servers', /goal/, ['<= 1', '<= 0'], ['> 1', '> 0']],
  ['register', 'breaks no tie', /^\w+ LinearizableProp/, ['THEN 1 ELSE 2', 'THEN 1 ELSE 1']],
  [
    'register',
    'stores nothing in a read',
    /^\w+ LinearizableProp/,
    ['1 /\\ phase[c] = "Query"', '$& /\\ OperationOf(c).type = "write"'],
  ],
  ['register', 'accepts an old reply', /^\w+ LinearizableProp/, [' /\\ m.id = id[c]', '']],
  [
    'register',
    'stores blindly',
    /^\w+ LinearizableProp/,
    ['Newer(m.copy, copy[m.dest])', 'm.copy'],
  ],
  [
    'register',
    'takes the version from its round',
    /^\w+ LinearizableProp/,
    ['found.version + 1', 'id[c]'],
  ],
  [
    'commit',
    'commits after one vote',
    /^\w+ AgreementInv/,
    ['heard \\cup {m.source} = Database', 'TRUE'],
  ],
  ['commit', 'lets no database abort', /^\w+ MayAbortInv/, [/.*\\E d .*\n/, '']],
  [
    'commit',
    'aborts in doubt',
    /^\w+ AgreementInv/,
    ['status[d] = "working"\n', 'status[d] \\in {"working", "prepared"}\n'],
  ],
  [
    'commit',
    'lets a database abort only after the call',
    /^\w+ OnlyCrashProp/,
    ['Abort(d) ==\n', '$&  /\\ messages # {}\n'],
  ],
  [
    'election',
    'lets a leader stand only after its crash',
    /^\w+ OnlyCrashProp/,
    ['Suspect(s) ==\n', '$&  /\\ role[s] # "leader"\n'],
    [
      'Next ==\n',
      `Crash(s) == role' = [role EXCEPT ![s] = "follower"] /\\ UNCHANGED <<term, votedFor, messages>>
$&  \\/ \\E s \\in Server : Crash(s)\n`,
    ],
  ],
  ['election', 'votes twice', /^\w+ OneLeaderInv/, ['m.term > term', 'm.term >= term']],
  ['election', 'counts an old vote', /^\w+ OneLeaderInv/, ['m.term = term[m.dest]', 'TRUE']],
  [
    'election',
    'lets only s1 stand',
    /^\w+ MayStandInv/,
    ['\\E s \\in Server', '\\E s \\in {"s1"}'],
  ],
  [
    'lock',
    "reads a client's phase at the server",
    /^\w+ OwnStateProp.*another node/,
    ['m.type = "Request"', '$& /\\ phase[m.source] = "waiting"'],
  ],
  [
    'commit',
    "reads the databases' status at the coordinator",
    /^\w+ OwnStateProp/,
    ['heard \\cup {m.source} = Database', '$& /\\ \\A d \\in Database : status[d] # "working"'],
  ],
  [
    'election',
    'looks for another leader before it leads',
    /^\w+ OwnStateProp/,
    ['m.term = term[m.dest]', '$& /\\ \\A o \\in Server : role[o] = "leader" => term[o] # m.term'],
  ],
  [
    'log',
    "reads a follower's log at the leader",
    /^\w+ OwnStateProp/,
    ['m.length > commit[m.dest]', '$& /\\ Len(log[m.source]) >= m.length'],
  ],
  ['log', 'votes for any log', /^\w+ DurableInv/, ['IF IsUpToDate(m)', 'IF TRUE']],
  [
    'log',
    'ignores the length of a log',
    /^\w+ DurableInv/,
    [' /\\ m.length >= Len(log[m.dest])', ''],
  ],
  [
    'log',
    'lets a late message shorten a log',
    /^\w+ (Agreement|Durable)Inv/,
    ['IF isKnown', 'IF FALSE'],
  ],
  [
    'log',
    'has the mistake of figure 8',
    /^\w+ DurableInv/,
    ['log[m.dest][m.length].term = m.term', 'TRUE'],
  ],
])('%s refutes a module that %s', async (unit, _, words, ...edits) => {
  expect(await gradeEdited(unit, 'module', ...edits)).toMatchObject({
    verdict: 'violation',
    words: expect.stringMatching(words),
  });
});

test('names the action that a missing prime disables', async () => {
  const { words } = await gradeEdited('lock', 'module', ["owner' = None", 'owner = None']);
  expect(words).toMatch(/No run reaches this goal/);
  expect(words).toMatch(/OnRelease.*owner.*LockServer\.tla:\d+/);
});

test("locates an error below ENABLED in the learner's file", async () => {
  const { words } = await gradeEdited('lock', '3', [
    /UNCHANGED queue(?=\n====)/,
    "queue' = Tail(queue)",
  ]);
  expect(words).toMatch(/in: Tail\(queue\)\s+at +Lock\.tla/);
});

test("names a message's nodes in a module's run", async () => {
  const { recording } = await gradeEdited('counter', 'module', ['m.id > last', 'm.id >= last']);
  expect(JSON.stringify(recording?.frames)).toMatch(/OnAdd\(Add from \w+ to server\)/);
});

const usualNames =
  'vars Spec TypeOK Move Asks IsGranted Stage Scope Start Nodes Sent Changed MutualExclusionInv';
const definitions = usualNames.replaceAll(' ', ' == 0\n').concat(' == 0\n');

test.each<[string, string, string, ...Edit[]]>([
  ['lock', '4', 'defines the usual names', ['\n====', `\n${definitions}Next == 0\nphase == 0$&`]],
  ['lock', '4', 'calls its queue otherwise', [/queue/g, 'waiting']],
  [
    'lock',
    '4',
    'has a third variable',
    [/VARIABLES|service == <</g, '$& z,'],
    ['Init ==', '$& z = 0 /\\'],
    [/\(c\) ==/g, "$&\n  /\\ z' = 0"],
  ],
  ['lock', 'module', 'defines the usual names', ['\n====', `\n${definitions}$&`]],
  ['counter', 'module', 'defines the usual names', ['\n====', `\n${definitions}$&`]],
  [
    'counter',
    'module',
    'answers old requests too',
    [
      'Next ==',
      `Again(m) ==
  /\\ m.type = "Add" /\\ m.id <= last[m.source]
  /\\ Send([type |-> "Added", source |-> "server", dest |-> m.source, id |-> m.id, total |-> result[m.source]])
  /\\ UNCHANGED <<id, total, last, result, calls>>
$&
  \\/ \\E m \\in messages : Again(m)`,
    ],
  ],
])('%s passes at %s a module that %s', async (unit, id, _, ...edits) => {
  const { verdict, words } = await gradeEdited(unit, id, ...edits);
  expect(verdict, words).toBe('ok');
});

describe("code against the learner's module", () => {
  const lab = labFolder('lab-counter');
  const code = solvedText(lab, '4');
  const module = solvedText(lab, 'module');
  const plan = { stage: 3, module: 'passed', events: 200 } as const;
  const byTwo: Edit = ['id += 1', 'id += 2'];

  test('is refused for a step that clients cannot see, unless the module has that step', async () => {
    const text = edited(code, [byTwo]);
    const refused = await grade(withModule(lab), text, plan);
    expect(refused).toMatchObject({ subject: 'Your module', verdict: 'violation' });
    expect(refused.words).toMatch(/does not allow this step/);
    const own = withModule(lab, edited(module, [[/id\[c\] \+ 1/g, 'id[c] + 2']]));
    expect((await grade(own, text, { ...plan, module: 'edited' })).verdict).toBe('ok');
  });

  test.each<readonly [RegExp, Edit]>([
    [/no node has as a field: last\./, [/\blast\b/g, 'latest']],
    [/last.*alice.*: 0 in Init, -1 in the code/, ['{ alice: 0', '{ alice: -1']],
  ])('names the difference in the first state: %s', async (words, edit) => {
    expect((await grade(withModule(lab), edited(code, [edit]), plan)).words).toMatch(words);
  });

  test('does not pass with a module that was weakened after it had passed', async () => {
    const weak = withModule(lab, edited(module, [['m.id = id[m.dest]', 'TRUE']]));
    expect(await grade(weak, code, { ...plan, module: 'edited' })).toMatchObject({
      subject: 'Model checker',
      verdict: 'violation',
    });
  });

  test('marks the handler of each step, in the class of its node', async () => {
    const text = edited(code, [
      ['export class Server extends Node {', '$&\n  onCall() {}'],
      [' && id === this.id', ''],
    ]);
    const { recording } = await grade(lab, text, {});
    const { classes = {} } = await collectLab(lab);
    const marked = recording!.frames.flatMap((frame) => {
      const lines = linesOfFrame(frame, { file: 'counter.ts', text }, classes);
      return lines
        ? text
            .split('\n')
            .slice(lines[0] - 1, lines[1])
            .join('')
        : [];
    });
    expect(marked[0]).toMatch(/^ {2}onCall\(\): void.*onTimeout\(\); {2}\}$/);
    expect(marked.at(-1)).toMatch(/^ {2}onAdded.*answer\(total\); {2}\}$/);
  });
});

test("the last unit refutes figure 8 of the Raft paper in the learner's code", async () => {
  const lab = labFolder('lab-log');
  const text = edited(solvedText(lab, '5'), [
    ['if (this.log[length - 1]?.term === this.term) ', ''],
  ]);
  const { verdict, words } = await grade(lab, text, { stage: 4, shrinkTriesMax: 0 });
  expect([verdict, words]).toEqual(['violation', expect.stringMatching(/committed.*figure 8/)]);
});

test('a shrunk run calls only servers that lead', async () => {
  const lab = labFolder('lab-log');
  const text = edited(solvedText(lab, '5'), [
    ['if (this.log[length - 1]?.term === this.term) ', ''],
    ['this.log.push', "if (this.role !== 'leader') this.wasMisled = true; $&"],
  ]);
  const { verdict, recording } = await grade(lab, text, { stage: 4 });
  expect(verdict).toBe('violation');
  expect(JSON.stringify(recording?.frames.at(-1)?.picture)).toMatch(/^(?!.*wasMisled).*votedFor/);
});
