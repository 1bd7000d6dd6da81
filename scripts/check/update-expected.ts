/**
 * `lockstep check <protocol> --update`: writes the resulting counts into the model where they
 * differ or are missing. Only numbers are written. The user decides which violations are expected,
 * so a violation is never recorded automatically.
 */

import type { ts } from 'ts-morph';
import {
  type CheckResult,
  type Compiler,
  loadCompiler,
  withImports,
} from '../../harness/conformance/api.ts';
import { withStatedLength } from '../../harness/expect-comment.ts';
import { locateConfig, textOf } from '../../harness/files.ts';
import { editFile } from '../command/owned-path.ts';
import type { LocatedModel } from '../models/located-model.ts';
import { recorderOf } from '../models/recorded-file.ts';

/** Returns the configurations whose counts were updated. */
export async function updateExpected(
  model: LocatedModel,
  results: readonly CheckResult[],
): Promise<readonly string[]> {
  const { project } = model;
  const wrong = results.filter(({ differences = [] }) => differences.length > 0);
  if (wrong.length === 0) return [];
  const compiler = await loadCompiler();
  const pathOf = (file: string) => `${project.root}/${file}`;
  const updated = wrong.flatMap((result) => updateComment(project.specs, result));
  for (const [file, before] of withImports([project.model ?? ''], (each) => textOf(pathOf(each)))) {
    let text = before;
    for (const result of wrong) {
      const edits = editsFor(result, text, compiler);
      if (edits.length > 0) updated.push(result.config);
      for (const { start, end, text: numbers } of edits)
        text = text.slice(0, start) + numbers + text.slice(end);
    }
    if (text !== before) editFile(pathOf(file), before, text);
  }
  const rest = wrong.filter(({ config }) => !updated.includes(config));
  return model.recorded === undefined ? updated : [...updated, ...record(model, rest)];
}

/**
 * Updates the length of the counterexample in a comment `EXPECT`, and returns the configuration if
 * it has changed.
 */
function updateComment(specs: string, result: CheckResult): readonly string[] {
  const path = locateConfig(`${specs}/${result.config}`);
  const [before = '', { states }] = [textOf(path), countsOf(result)];
  const text = states === undefined ? before : withStatedLength(before, states);
  if (text === before) return [];
  editFile(path, before, text);
  return [result.config];
}

/** Writes the counts that the model takes from `recorded`, and returns their configurations. */
function record(model: LocatedModel, results: readonly CheckResult[]): readonly string[] {
  const states = { ...model.recorded?.states };
  const counted = results.filter(
    ({ verdict, expected, config }) =>
      verdict === 'ok' &&
      expected &&
      'verdict' in expected &&
      expected.distinct === states[config]?.[0],
  );
  for (const result of counted) states[result.config] = Object.values(countsOf(result));
  const used = Object.entries(states).filter(([name]) =>
    model.configs.some(({ file }) => file === name),
  );
  if (counted.length > 0) recorderOf(model)({ states: Object.fromEntries(used) });
  return counted.map(({ config }) => config);
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The edits to `expect` in the object whose `file` names the configuration, last edit first. */
function editsFor(result: CheckResult, text: string, compiler: Compiler): readonly Edit[] {
  const counts = countsOf(result);
  const source = compiler.createSourceFile('model.ts', text, compiler.ScriptTarget.ES2022, true);
  const edits: Edit[] = [];
  const visit = (node: ts.Node): void => {
    const fields = compiler.isObjectLiteralExpression(node) ? fieldsOf(node, compiler) : undefined;
    const file = fields?.get('file');
    const expect = fields?.get('expect');
    if (expect && file && compiler.isStringLiteral(file) && file.text === result.config)
      edits.push(...editsIn(expect, counts, compiler));
    compiler.forEachChild(node, visit);
  };
  visit(source);
  return edits.sort((a, b) => b.start - a.start);
}

/**
 * The edits to `{ verdict: 'ok', distinct: 1 }` or `ok(1)`, adding missing counts. Empty if a count
 * is not a numeric literal.
 */
function editsIn(
  expect: ts.Expression,
  counts: Readonly<Record<string, number>>,
  compiler: Compiler,
): readonly Edit[] {
  const isCall = compiler.isCallExpression(expect);
  if (!isCall && !compiler.isObjectLiteralExpression(expect)) return [];
  const items: readonly ts.Node[] = isCall ? expect.arguments : expect.properties;
  if (!isCall && !items.every((item) => compiler.isPropertyAssignment(item))) return [];
  const edits: Edit[] = [];
  const missing: string[] = [];
  for (const [index, [name, value]] of Object.entries(counts).entries()) {
    const number = isCall ? expect.arguments[index] : fieldsOf(expect, compiler).get(name);
    if (number === undefined) missing.push(isCall ? written(value) : `${name}: ${written(value)}`);
    else if (!compiler.isNumericLiteral(number)) return [];
    else edits.push({ start: number.getStart(), end: number.getEnd(), text: written(value) });
  }
  if (missing.length === 0) return edits;
  const end = items.at(-1)?.getEnd() ?? expect.getEnd() - 1;
  const text = `${items.length === 0 ? '' : ', '}${missing.join(', ')}`;
  return [...edits, { start: end, end, text }];
}

/**
 * In the order of `ok(distinct, generated, depth)`; none where the verdict is not the expected one.
 */
export function countsOf(result: CheckResult): Readonly<Record<string, number>> {
  const { verdict, expected, distinct, generated, depth, violated, traceLength } = result;
  if (expected === undefined) return {};
  if ('violation' in expected) {
    const isExpected = violated === expected.violation && traceLength !== undefined;
    return isExpected ? { states: traceLength } : {};
  }
  return verdict === 'ok' ? { distinct, generated, depth } : {};
}

function fieldsOf(
  node: ts.ObjectLiteralExpression,
  compiler: Compiler,
): ReadonlyMap<string, ts.Expression> {
  return new Map(
    node.properties
      .filter((property) => compiler.isPropertyAssignment(property))
      .map((property) => [property.name.getText().replace(/['"]/g, ''), property.initializer]),
  );
}

/** A numeric literal with separators: `37_570`. */
function written(value: number): string {
  return value < 10_000 ? String(value) : String(value).replace(/\B(?=(\d{3})+$)/g, '_');
}
