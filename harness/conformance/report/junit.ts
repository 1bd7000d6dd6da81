/**
 * Results as JUnit XML: a test suite for each protocol, and a test case for each configuration, part and mutant. A
 * vacuous part is a failure too, because it would go unnoticed in a passing build.
 */

import { survives } from '../mutants/outdated.ts';
import { isAsExpected } from '../result/expectation.ts';
import type { AutomaticResult, MutantResult, MutantsResult } from '../result/mutants-result.ts';
import type { CheckResult, DriveResult, Failure, Verdict } from '../result/result.ts';
import type { SoakResult } from '../result/soak-result.ts';
import type { ProtocolResult, VerifyResult } from '../result/verify-result.ts';
import { type Markup, markup } from './markup.ts';

interface Case {
  readonly name: string;
  readonly seconds: number;
  /** Set if the case did not run: the reason. */
  readonly skipped?: string | undefined;
  /** Set if the case failed. */
  readonly wrong?: { readonly kind: string; readonly summary: string; readonly text: string };
}

/**
 * Formats results as JUnit XML, with times in seconds.
 *
 * @param result The overall verdict, and the results of `verify` for each protocol.
 * @returns The content of the XML file.
 * @example
 * writeFileSync('junit.xml', junit({ verdict: result.verdict, protocols: [result] }));
 */
export function junit({ protocols }: VerifyResult): string {
  const suites = protocols.map((protocol) => ({
    name: protocol.name,
    cases: casesOf(protocol).filter(({ name }) => !protocol.omitted?.includes(name)),
  }));
  const all = suites.flatMap(({ cases }) => cases);
  const text = markup`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="lockstep verify" ${countsOf(all)}>
${suites.map(
  ({ name, cases }) => markup`<testsuite name="${name}" ${countsOf(cases)}>
${cases.map((each) => caseOf(name, each))}</testsuite>
`,
)}</testsuites>
`;
  return text.text;
}

function countsOf(cases: readonly Case[]): Markup {
  const failures = cases.filter(({ wrong }) => wrong !== undefined).length;
  const seconds = cases.reduce((sum, each) => sum + each.seconds, 0);
  return markup`tests="${cases.length}" failures="${failures}" errors="0" time="${seconds.toFixed(3)}"`;
}

function caseOf(suite: string, { name, seconds, skipped, wrong }: Case): Markup {
  const attributes = markup`name="${name}" classname="${suite}" time="${seconds.toFixed(3)}"`;
  if (skipped !== undefined)
    return markup`<testcase ${attributes}><skipped message="${skipped}"/></testcase>\n`;
  if (wrong === undefined) return markup`<testcase ${attributes}/>\n`;
  return markup`<testcase ${attributes}><failure type="${wrong.kind}" message="${wrong.summary}">${wrong.text}</failure></testcase>
`;
}

function casesOf({
  check,
  replay,
  fuzz,
  refine,
  drive,
  soak,
  mutants,
}: ProtocolResult): readonly Case[] {
  return [
    ...(check.length === 0 ? [nothingIn('check')] : check.map(ofCheck)),
    ofPart('replay', replay, replay.shortfalls),
    ...(fuzz === undefined ? [] : [ofPart('fuzz', fuzz, fuzz.shortfalls)]),
    ofPart(
      'refine',
      refine,
      refine.missing.map(({ action, args }) => `no step of the code covers ${action}${args}`),
    ),
    ...(drive === undefined ? [] : [ofPart('drive', drive, untakenOf(drive))]),
    ...(soak === undefined ? [] : [ofSoak(soak)]),
    ...ofMutants(mutants),
    ...(mutants.automatic === undefined
      ? []
      : [ofPart('automatic mutants', mutants.automatic, aliveIn(mutants.automatic))]),
  ];
}

function aliveIn({ mutants, misjudged }: AutomaticResult): readonly string[] {
  const alive = mutants.filter(({ status }) => status === 'survived');
  return [...misjudged, ...alive.map(({ key }) => `survived: ${key}`)];
}

/** A part that has checked nothing does not pass. */
function nothingIn(name: string): Case {
  const summary = `${name} has nothing to run`;
  return { name, seconds: 0, wrong: { kind: 'vacuous', summary, text: summary } };
}

function untakenOf({ cover }: DriveResult): readonly string[] {
  return (cover?.untaken ?? []).map(({ action, args, why }) => `${action}${args}: ${why}`);
}

function ofCheck(result: CheckResult): Case {
  const { config, seconds, verdict, violated, differences, story: reportText, error } = result;
  const name = `check ${config}`;
  if (isAsExpected(result)) return { name, seconds };
  const summary = differences?.join('; ') ?? `violates ${violated ?? 'a property'}`;
  return { name, seconds, wrong: { kind: verdict, summary, text: reportText ?? error ?? summary } };
}

function ofPart(
  name: string,
  part: { readonly verdict: Verdict; readonly seconds: number; readonly failure?: Failure },
  shortfalls: readonly string[],
): Case {
  const { verdict, seconds, failure } = part;
  if (verdict === 'ok') return { name, seconds };
  const summary = failure?.summary ?? shortfalls[0] ?? `the verdict is ${verdict}`;
  const text = failure?.story ?? [summary, ...shortfalls.slice(1)].join('\n');
  return { name, seconds, wrong: { kind: failure?.kind ?? verdict, summary, text } };
}

function ofSoak(soak: SoakResult): Case {
  const { verdict, seconds, failures, shortfalls } = soak;
  const [first] = failures;
  if (first === undefined) return ofPart('soak', { verdict, seconds }, shortfalls);
  const text = failures.map(({ report }) => report).join('\n\n');
  return { name: 'soak', seconds, wrong: { kind: first.name, summary: first.summary, text } };
}

function ofMutants({ skipped, total, mutants }: MutantsResult): readonly Case[] {
  if (skipped) return [{ name: 'mutants', seconds: 0, skipped: 'another part found a violation' }];
  return total === 0 ? [nothingIn('mutants')] : mutants.map(ofMutant);
}

function ofMutant(mutant: MutantResult): Case {
  const { name, source, code, spec } = mutant;
  const seconds = code?.seconds ?? 0;
  if (!survives(mutant)) return { name: `mutant ${name}`, seconds, skipped: code?.error };
  const alive = [
    ...(code?.killed === false ? [`code${code.error === undefined ? '' : `: ${code.error}`}`] : []),
    ...(spec?.killed === false
      ? [`${spec.config}${spec.error === undefined ? '' : `: ${spec.error}`}`]
      : []),
  ];
  const summary = `survived: ${name}`;
  return {
    name: `mutant ${name}`,
    seconds,
    wrong: { kind: 'survives', summary, text: `${source}\n${alive.join('\n')}` },
  };
}
