/**
 * Results as JUnit XML: a test suite for each protocol, and a test case for each configuration,
 * part and mutant. A vacuous part is a failure too, because it would go unnoticed in a passing
 * build.
 */

import { type Markup, markup } from '../../lib/markup.ts';
import type { VerifyResult } from '../result/verify-result.ts';
import { fails, outcomesOf, textOfProblems } from './findings.ts';
import type { Case } from './part-table.ts';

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
    cases: outcomesOf(protocol).flatMap(({ part, cases }) =>
      cases.map((each) => ({ name: part, ...each })),
    ),
  }));
  return junitOf('verify', suites);
}

/** The same for the test suites of any command. */
export function junitOf(
  command: string,
  suites: readonly { readonly name: string; readonly cases: readonly Case[] }[],
): string {
  const all = suites.flatMap(({ cases }) => cases);
  const text = markup`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="lockstep ${command}" ${countsOf(all)}>
${suites.map(
  ({ name, cases }) => markup`<testsuite name="${name}" ${countsOf(cases)}>
${cases.map((each) => caseOf(name, each))}</testsuite>
`,
)}</testsuites>
`;
  return text.text;
}

function countsOf(cases: readonly Case[]): Markup {
  const failures = cases.filter(({ problems }) => problems.some(fails)).length;
  const seconds = cases.reduce((sum, each) => sum + each.seconds, 0);
  return markup`tests="${cases.length}" failures="${failures}" errors="0" time="${seconds.toFixed(3)}"`;
}

function caseOf(suite: string, { name, seconds, skipped, problems }: Case): Markup {
  const attributes = markup`name="${name}" classname="${suite}" time="${seconds.toFixed(3)}"`;
  if (skipped !== undefined)
    return markup`<testcase ${attributes}><skipped message="${skipped}"/></testcase>\n`;
  const wrong = problems.find(fails);
  if (wrong === undefined) return markup`<testcase ${attributes}/>\n`;
  return markup`<testcase ${attributes}><failure type="${wrong.kind ?? wrong.verdict}" message="${wrong.summary}">${textOfProblems(problems)}</failure></testcase>
`;
}
