/**
 * The table under a README's guarantee names, for each clause, the property that states it and the
 * configuration that checks it. This test compares the table with the configurations and their
 * expected results. `verify` checks that the results are as expected.
 */
import { basename, join } from 'node:path';
import { lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { expect, test } from 'vitest';
import { readSource, withSlashes } from '../../harness/files.ts';
import { parseConfig } from '../../harness/tla/api.ts';
import { modelTargets, type Target } from '../../scripts/engine/target.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { protocolNames, root, textbookOf } from '../../scripts/repository.ts';
import { isTableOfClauses } from '../../study/page/markdown.ts';

/** A protocol's folder, and the configurations of its full and of its textbook version. */
interface Checked {
  readonly folder: string;
  readonly targets: readonly Target[];
}

function folderOf(protocol: string): string {
  return join(root, 'specs', protocol);
}

async function checkedOf(protocol: string): Promise<Checked> {
  const folder = folderOf(protocol);
  const models = await Promise.all([protocol, ...textbookOf(protocol)].map(locateModel));
  return { folder, targets: models.flatMap((model) => modelTargets(model, folder)) };
}

function hasBold(token: Token | undefined): boolean {
  return token?.type === 'paragraph' && (token.tokens ?? []).some(({ type }) => type === 'strong');
}

function problemsOfReadme(readme: string, checked: Checked): readonly string[] {
  const tokens = (lexer(readme) as MarkedToken[]).filter(({ type }) => type !== 'space');
  return tokens.flatMap((token, index) => {
    if (!isTableOfClauses(token)) return [];
    return [
      ...(hasBold(tokens[index - 1]) ? [] : ['the table is not under a guarantee in bold']),
      ...token.rows.flatMap((row) => problemsOfRow(row, checked)),
    ];
  });
}

function problemsOfRow(row: readonly Tokens.TableCell[], checked: Checked): readonly string[] {
  const [clause, property, configuration] = row;
  const names = ((property?.tokens ?? []) as MarkedToken[]).flatMap((token) =>
    token.type === 'codespan' ? token.text : [],
  );
  const links = ((configuration?.tokens ?? []) as MarkedToken[]).filter(
    (token) => token.type === 'link',
  );
  if (names.length === 0 && property?.text !== '' && configuration?.text === 'none') return [];
  if (names.length === 0 || links.length === 0)
    return [`"${clause?.text}" needs a property and a link, or else words and "none"`];
  return links.flatMap((link) => problemsOfLink(link, names, checked));
}

function problemsOfLink(
  { href, text }: Tokens.Link,
  names: readonly string[],
  { folder, targets }: Checked,
): readonly string[] {
  const path = withSlashes(join(folder, href));
  if (text !== basename(path, '.cfg')) return [`the link to ${href} has the text ${text}`];
  if (!targets.some((target) => target.config === path && violationOf(target) === undefined))
    return [`${href} is not a configuration that is expected to pass`];
  // A property of the other version may have the same name, but it is another formula.
  const ofVersion = targets.filter(({ config }) => isTextbook(config) === isTextbook(path));
  const { invariants, properties } = parseConfig(readSource(path), path).config;
  return names.flatMap((name) => {
    if (![...invariants, ...properties].some((each) => each.name === name))
      return `${text} does not check ${name}`;
    const canFail = ofVersion.some((target) => violationOf(target) === name);
    return canFail ? [] : `no configuration of the same version is expected to violate ${name}`;
  });
}

function isTextbook(config: string): boolean {
  return basename(config).startsWith('MCTextbook');
}

function violationOf({ expected }: Target): string | undefined {
  return expected !== undefined && 'violation' in expected ? expected.violation : undefined;
}

test.each(protocolNames())('the table under the guarantee of %s is true', async (protocol) => {
  const readme = readSource(join(folderOf(protocol), 'README.md'));
  expect(problemsOfReadme(readme, await checkedOf(protocol))).toEqual([]);
});

const passing = '[MCPaxosCommit](MCPaxosCommit.cfg)';
const broken = '[MCPaxosCommitBrokenX](configs/MCPaxosCommitBrokenX.cfg)';

test.each([
  ['**Atomic.**', `\`ConsistentInv\` | ${passing}`, undefined],
  ['**Fast.**', 'the soak | none', undefined],
  ['Atomic.', `\`ConsistentInv\` | ${passing}`, /not under a guarantee/],
  ['**Atomic.**', '`ConsistentInv` | none', /needs a property and a link/],
  ['**Atomic.**', `the soak | ${passing}`, /needs a property and a link/],
  ['**Atomic.**', '`ConsistentInv` | [MCOther](MCPaxosCommit.cfg)', /has the text MCOther/],
  ['**Atomic.**', '`ConsistentInv` | [MCPaxosCommit](configs/MCPaxosCommit.cfg)', /to pass/],
  ['**Atomic.**', `\`ConsistentInv\` | ${broken}`, /to pass/],
  ['**Atomic.**', `\`OtherInv\` | ${passing}`, /does not check OtherInv/],
  ['**Atomic.**', `\`TypeOK\` | ${passing}`, /expected to violate TypeOK/],
])('under %s, the row %s has the problem %s', (guarantee, row, problem) => {
  const folder = folderOf('paxos-commit');
  const at = (file: string) => ({ spec: '', config: withSlashes(join(folder, file)) });
  const targets = [
    at('MCPaxosCommit.cfg'),
    { ...at('configs/MCPaxosCommitBrokenX.cfg'), expected: { violation: 'ConsistentInv' } },
  ];
  const readme = `${guarantee}\n\n| clause | property | configuration |\n|---|---|---|\n| a | ${row} |\n`;
  expect(problemsOfReadme(readme, { folder, targets })).toEqual(
    problem === undefined ? [] : [expect.stringMatching(problem)],
  );
});
