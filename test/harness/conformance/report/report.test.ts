import { readFileSync } from 'node:fs';
import type { Log } from 'sarif';
import { describe, expect, it } from 'vitest';
import { replay, sceneOfEvents } from '../../../../harness/conformance/checks/replay.ts';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import { junit } from '../../../../harness/conformance/report/junit.ts';
import { mermaid } from '../../../../harness/conformance/report/mermaid.ts';
import { reportPage } from '../../../../harness/conformance/report/page.ts';
import { sarif } from '../../../../harness/conformance/report/sarif.ts';
import { spaceTime } from '../../../../harness/conformance/report/space-time.ts';
import type { Scene } from '../../../../harness/conformance/result/scene.ts';
import type {
  ProtocolResult,
  VerifyResult,
} from '../../../../harness/conformance/result/verify-result.ts';
import { lamp } from '../../../cli/results.ts';
import { registerModel } from '../soak/register.ts';
import { tally } from '../tally.ts';
import { clients, tallyModel } from '../tally-model.ts';
import { tallySpec, tallyText } from '../tally-spec.ts';
import { unbalanced } from './well-formed.ts';

const file = 'test/harness/conformance/tally.ts';
const sources = () => [{ path: file, text: readFileSync(file, 'utf8') }];

const lineOf = (text: string) => tallyText.slice(0, tallyText.indexOf(text)).split('\n').length;

/** A server that does not deduplicate requests, and its failure. */
const forgetful = tally(clients, {
  server: (honest) => ({
    receive(state, message) {
      const last = new Map([...state.last].filter(([client]) => client !== message.source));
      return honest.receive({ ...state, last }, message);
    },
  }),
});
const failed = replay(tallyModel({ protocol: forgetful }), tallySpec('replay'), { sources });
const passed = replay(tallyModel(), tallySpec('replay'), { sources });

const hostile = '<img src=x onerror=alert(1)>"\'&\u0000]]>';
const bad: ProtocolResult = { ...lamp, name: 'tally', verdict: 'violation', replay: failed };
const strange: ProtocolResult = {
  ...lamp,
  name: hostile,
  verdict: 'vacuous',
  replay: { ...lamp.replay, verdict: 'vacuous', shortfalls: [hostile] },
  mutants: {
    ...lamp.mutants,
    verdict: 'vacuous',
    killed: 0,
    mutants: [
      {
        name: hostile,
        source: hostile,
        code: { killed: false, histories: 1, seconds: 0, error: hostile },
      },
    ],
  },
};
const result: VerifyResult = { verdict: 'violation', protocols: [lamp, bad, strange] };
const about = {
  date: '2026-01-01 12:00',
  command: 'npx lockstep verify',
  reproduce: new Map([['tally', 'npx lockstep replay tally']]),
};

const sceneOf = (of: { failure?: { scene?: Scene } }): Scene => {
  const scene = of.failure?.scene;
  if (scene === undefined) throw new Error('there is no scene');
  return scene;
};

describe('a scene', () => {
  const scene = sceneOf(failed);

  it('names the action and the function of each step, with their locations', () => {
    const call = scene.steps.find(({ type }) => type === 'call');
    expect(call).toMatchObject({
      action: expect.stringMatching(/^Call\("?c\d"?\)$/),
      tla: { file: 'specs/tally/Tally.tla', line: lineOf('Call(c) ==') },
      code: { name: 'call', file },
    });
    const line = readFileSync(file, 'utf8').split('\n')[(call?.code?.line ?? 0) - 1];
    expect(line).toContain('function call(');
  });

  it('marks the step that is not allowed, and it is the last one', () => {
    expect(scene.steps.map(({ forbidden }) => forbidden ?? false)).toEqual(
      scene.steps.map((_, index) => index === scene.steps.length - 1),
    );
  });

  it('has an arrow for each message, from the step that sent it to the step that received it', () => {
    for (const { sent, ended, dest, fate } of scene.arrows) {
      if (fate !== 'delivered') continue;
      expect(ended).toBeGreaterThan(sent);
      expect(scene.steps[ended as number]).toMatchObject({ type: 'deliver', node: dest });
    }
    const deliveries = scene.steps.filter(({ type }) => type === 'deliver').length;
    expect(scene.arrows.filter(({ fate }) => fate === 'delivered')).toHaveLength(deliveries);
    expect(deliveries).toBeGreaterThan(1);
  });

  it('of a replay that passed is a run with a fault and an answer', () => {
    const { down = [], cut = [], arrows = [], calls = [] } = passed.sample ?? {};
    const lost = arrows.filter(({ fate }) => fate === 'dropped');
    expect(down.length + cut.length + lost.length).toBeGreaterThan(0);
    expect(calls.some(({ outcome }) => outcome.startsWith('ok'))).toBe(true);
  });

  it('records the downtimes, partitions and lost messages of a passing run', () => {
    const message = { type: 'Add', source: 'c1', dest: 's', id: 1 };
    const sample = sceneOfEvents(tallyModel(), tallySpec('replay'), [
      { type: 'call', node: 'c1', operation: 'add' },
      { type: 'drop', message },
      { type: 'partition', from: ['c1'], to: ['s'] },
      { type: 'crash', node: 's' },
    ]);
    expect(sample?.down.length).toBeGreaterThan(0);
    expect(sample?.cut.length).toBeGreaterThan(0);
    expect(sample?.arrows.some(({ fate }) => fate === 'dropped')).toBe(true);
    expect(sample?.calls.some(({ outcome }) => outcome.startsWith('ok'))).toBe(true);
    for (const { node, from, to } of sample?.down ?? []) {
      const silent = sample?.steps
        .slice(from + 1, to)
        .filter((step) => step.node === node && step.code);
      expect(silent).toEqual([]);
    }
  });
});

describe('the rendered output', () => {
  it('is well-formed, whatever names and values hold', () => {
    const drawings = [spaceTime(sceneOf(failed), 'a').text, junit(result)];
    for (const text of drawings) expect(unbalanced(text)).toBeUndefined();
    expect(unbalanced('<a><b></a>')).toBe('</a> ends <b>');
    const page = reportPage(result, about);
    for (const text of [...drawings, page]) expect(text).not.toMatch(/<img|onerror=alert\(1\)>/);
    expect(page).not.toContain('\u0000');
    expect(page).toContain('&lt;img src=x onerror=alert(1)&gt;');
  });

  it('has no overlapping message labels', () => {
    const scene = sceneOf(failed);
    const [source, dest] = scene.nodes as [string, string];
    const letter = { source, dest, label: 'Letter', content: '', fate: 'delivered' } as const;
    const ack = { ...letter, source: dest, dest: source, label: 'Ack', fate: 'under way' } as const;
    const arrows = [
      { ...letter, sent: 0, ended: 2 },
      { ...ack, sent: 2 },
      { ...letter, sent: 1, ended: 3 },
    ];
    const { text } = spaceTime({ ...scene, arrows });
    const heights = [...text.matchAll(/class="label" x="[^"]+" y="([^"]+)"/g)].map(([, y]) =>
      Number(y),
    );
    expect(heights).toHaveLength(2);
    expect(Math.abs(heights[0]! - heights[1]!)).toBeGreaterThan(12);
    expect(text).toContain(`<title>Ack from ${dest} to ${source}`);
  });

  it('ends a lost message between two lanes', () => {
    const nodes = ['a', 'b', 'c', 'd', 'e', 'f'];
    const [step] = sceneOf(failed).steps;
    const drop = { ...step!, node: 'f', type: 'drop' as const };
    const lost = { source: 'a', label: 'Letter', content: '', sent: 0, ended: 1, fate: 'dropped' };
    const arrows = [...nodes, 'nobody'].map(
      (dest) => ({ ...lost, dest }) as Scene['arrows'][number],
    );
    const scene: Scene = {
      nodes,
      steps: [{ ...step!, node: 'a' }, drop],
      arrows,
      down: [],
      cut: [],
      calls: [],
    };
    const { text } = spaceTime(scene);
    const places = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, x]) => Number(x));
    const lanes = places(/class="lane" x1="([\d.]+)%"/g);
    const ends = places(/class="cross" x="([\d.]+)%"/g);
    expect([lanes.length, ends.length]).toEqual([6, 7]);
    for (const end of ends)
      for (const lane of lanes) expect(Math.abs(end - lane)).toBeGreaterThan(100 / 6 / 3);
    expect(places(/<circle[^>]* cx="([\d.]+)%"/g)).toHaveLength(1);
  });

  it('has a diagram that declares every variable of its style, since it is also a file of its own', () => {
    const { text } = spaceTime(sceneOf(failed));
    const used = new Set([...text.matchAll(/var\((--[\w-]+)\)/g)].map(([, name]) => name));
    expect(used.size).toBeGreaterThan(5);
    expect([...used].filter((name) => !text.includes(`${name}:`))).toEqual([]);
  });

  it('begins with a table that leads to each protocol and filters it, by topic', () => {
    const { topic: _, ...other } = lamp;
    const protocols = [{ ...other, name: 'stove' }, { ...lamp, name: 'torch' }, lamp];
    const page = reportPage({ verdict: 'ok', protocols }, about);
    const all = (pattern: RegExp) => [...page.matchAll(pattern)].map(([, name]) => name);
    expect(all(/<td><a href="#(\w+)">/g)).toEqual(['lamp', 'torch', 'stove']);
    expect(all(/<section id="(\w+)"/g)).toEqual(['lamp', 'torch', 'stove']);
    expect(all(/data-verdict="ok" data-words="([^"]*)"/g)).toEqual([
      'lamp light',
      'torch light',
      'stove ',
      'lamp light',
      'torch light',
      'stove ',
    ]);
    expect(page).toContain('type="radio" name="verdict" value="ok"');
    expect(page).not.toContain('type="radio" name="verdict" value="vacuous"');
  });

  it('folds a long line of a report without truncating it', () => {
    const long = Array.from({ length: 200 }, (_, index) => `key${index}`).join(' ');
    const failure = { ...failed.failure!, whole: `before\n${long}\nafter` };
    const replayed = { ...bad, replay: { ...failed, failure } };
    const page = reportPage({ verdict: 'violation', protocols: [replayed] }, about);
    const [, folded = ''] =
      /before\n(<details class="line">.*?<\/details>)after\n/s.exec(page) ?? [];
    expect(folded.replace(/<small>.*<\/small>/, '').replace(/<[^>]+>/g, '')).toBe(long);
  });

  it('names what an ok did not check', () => {
    const accounts = [{ kind: 'survives', name: '', count: 0, required: false } as const];
    const page = reportPage({ verdict: 'ok', protocols: [{ ...lamp, accounts }] }, about);
    expect(page).toMatch(/not checked: survives/i);
  });

  it('is self-contained', () => {
    const page = reportPage(result, about).replaceAll('http://www.w3.org/2000/svg', '');
    expect(page).not.toMatch(/https?:|<script src|<link|@import|url\((?!#)/);
  });

  it('shows the report, the blamed side and the command', () => {
    const page = reportPage(result, about);
    expect(page).toContain('NOT ALLOWED');
    expect(page).toContain('Likely at fault: <strong>implementation</strong>');
    expect(page).toContain('npx lockstep replay tally');
  });

  it('is a sequence diagram for Mermaid, with a line for each message that ended', () => {
    const scene = sceneOf(failed);
    const lines = mermaid(scene).split('\n');
    expect(lines[0]).toBe('sequenceDiagram');
    expect(lines.filter((line) => /->>|-x/.test(line))).toHaveLength(
      scene.arrows.filter(({ ended }) => ended !== undefined).length,
    );
    expect(mermaid({ ...scene, nodes: ['end; x'] })).toContain(
      'participant n_end_59__32_x as end#59; x',
    );
  });
});

describe('results for other tools', () => {
  it('JUnit has a case for each configuration, part and mutant, and a failure for each unexpected result', () => {
    const text = junit(result);
    expect(text).toContain('<testsuites name="lockstep verify" tests="18" failures="3"');
    expect(text).toMatch(
      /<testcase name="replay" classname="tally"[^>]*><failure type="step" message="[^"]*Handle/,
    );
  });

  it('JUnit, SARIF and the page have the report of a failed soak', () => {
    const soak = soakModel(registerModel('leaks'), { failFast: true });
    const soaked: VerifyResult = {
      verdict: 'violation',
      protocols: [{ ...lamp, verdict: 'violation', soak }],
    };
    expect(junit(soaked)).toMatch(
      /name="soak"[^>]*><failure type="stateGrowth" message="stateGrowth: [^<]*What grew/,
    );
    expect((JSON.parse(sarif(soaked, '1')) as Log).runs[0]?.results).toMatchObject([
      {
        ruleId: 'soak',
        level: 'error',
        locations: [{}],
        properties: { story: expect.stringContaining('What grew') },
      },
    ]);
    expect(reportPage(soaked, about)).toContain('What grew');
    expect([junit(soaked), reportPage(soaked, about)].map(unbalanced)).toEqual(
      [junit(result), reportPage(result, about)].map(unbalanced),
    );
  });

  it('JUnit fails an empty part', () => {
    const none = { ...lamp.mutants, verdict: 'vacuous', killed: 0, total: 0, mutants: [] } as const;
    const text = junit({
      verdict: 'vacuous',
      protocols: [{ ...lamp, check: [], mutants: none }],
    });
    expect(text).toContain('failures="2"');
    expect(text).toMatch(/<testcase name="check"[^>]*><failure type="vacuous"/);
    expect(text).toMatch(/<testcase name="mutants"[^>]*><failure type="vacuous"/);
  });

  it('JUnit fails if automatic mutants survive', () => {
    const key = 'lamp.ts on: true => false';
    const at = { file: 'lamp.ts', line: 1, column: 1 };
    const survivor = {
      key,
      side: 'code',
      operator: 'condition',
      at,
      status: 'survived',
      seconds: 0,
    };
    const automatic = {
      verdict: 'vacuous',
      seconds: 1,
      seed: 1,
      generated: { code: 1, spec: 0 },
      mutants: [survivor],
      misjudged: [],
    } as unknown as NonNullable<typeof lamp.mutants.automatic>;
    const protocol = { ...lamp, mutants: { ...lamp.mutants, automatic } };
    const text = junit({ verdict: 'vacuous', protocols: [protocol] });
    expect(text).toMatch(
      /name="automatic mutants"[^>]*><failure type="vacuous" message="survived: lamp.ts on/,
    );
  });

  it('the page labels waived edges in the table and in the section', () => {
    const page = reportPage({ verdict: 'ok', protocols: [lamp] }, about);
    expect(page).toContain('2,200 of 2,204, 4 waived');
    expect(page).toContain('2,200 of 2,204</tr>');
  });

  it('SARIF locates the finding at the conjunct, with the run as a flow through spec and code', () => {
    const log = JSON.parse(sarif(result, '1.2.3')) as Log;
    const results = log.runs[0]?.results ?? [];
    expect(results.map(({ ruleId, level }) => `${ruleId} ${level}`)).toEqual([
      'replay error',
      'replay warning',
      'mutants warning',
    ]);
    const [found] = results;
    const place = found?.locations?.[0]?.physicalLocation;
    expect(place).toMatchObject({
      artifactLocation: { uri: 'specs/tally/Tally.tla' },
      region: { startLine: lineOf('m.id > last[m.source]') },
    });
    const flow = found?.codeFlows?.[0]?.threadFlows[0]?.locations ?? [];
    const files = new Set(
      flow.flatMap(({ location }) => location?.physicalLocation?.artifactLocation?.uri ?? []),
    );
    expect(files).toEqual(new Set(['specs/tally/Tally.tla', file]));
    expect(flow.at(-1)?.location?.message?.text).toContain('which is not allowed');
  });

  it('every SARIF result and flow step has a location, as GitHub requires', () => {
    const { at: _, scene: __, ...nowhere } = failed.failure!;
    const survivor = { key: 'lamp.ts on: a => b', status: 'survived', at: { file, line: 7 } };
    const automatic = { mutants: [survivor], misjudged: ['there is no such mutant'] };
    const other = {
      ...result.protocols[0]!,
      replay: { ...failed, failure: nowhere },
      mutants: { ...lamp.mutants, automatic },
    } as unknown as (typeof result.protocols)[number];
    const all = { ...result, protocols: [...result.protocols, other] };
    const found = (JSON.parse(sarif(all, '1')) as Log).runs[0]?.results ?? [];
    expect(found.length).toBeGreaterThan(5);
    const places = found.flatMap(({ locations = [], codeFlows = [] }) => [
      locations[0],
      ...codeFlows.flatMap(({ threadFlows }) =>
        threadFlows.flatMap((flow) => flow.locations.map(({ location }) => location)),
      ),
    ]);
    for (const place of places) {
      expect(place?.physicalLocation?.artifactLocation?.uri).toMatch(/\.(ts|tla|cfg)$/);
      expect(place?.physicalLocation?.region?.startLine).toBeGreaterThan(0);
    }
    expect(found.map(({ message }) => message.text)).toContain(
      'lamp: survived: lamp.ts on: a => b',
    );
  });

  it('SARIF doubles braces in messages, and has URIs for paths of Windows', () => {
    const mutants = ['specs\\a b\\Lamp.tla', 'D:\\work\\Lamp.tla'].map((path) => {
      return { key: '{0} => {}', status: 'survived', at: { file: path, line: 1 } };
    });
    const other = {
      ...lamp,
      mutants: { mutants: [], automatic: { mutants, misjudged: [] } },
    } as unknown as typeof lamp;
    const { runs } = JSON.parse(sarif({ verdict: 'ok', protocols: [other] }, '1')) as Log;
    const found = runs[0]?.results ?? [];
    expect(found[0]?.message.text).toBe('lamp: survived: {{0}} => {{}}');
    const uris = found.map((each) => each.locations?.[0]?.physicalLocation?.artifactLocation?.uri);
    expect(uris).toEqual(['specs/a%20b/Lamp.tla', 'file:///D:/work/Lamp.tla']);
  });

  it('an expected result is not a finding', () => {
    const clean = JSON.parse(sarif({ verdict: 'ok', protocols: [lamp] }, '1')) as Log;
    expect(clean.runs[0]?.results).toEqual([]);
    expect(junit({ verdict: 'ok', protocols: [lamp] })).toContain('failures="0"');
  });
});
