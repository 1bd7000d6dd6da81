/** Generates the source of memoized functions. */
import type { Reading } from './context.ts';
import { lookUp, type MemoCode, storeFound } from './memo.ts';

/** A function: statements, and the expression that it returns. */
export interface Part {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly out: readonly string[];
  readonly js: string;
}

export interface MemoizedDefinition extends Part {
  readonly memo: MemoCode;
  readonly variables: readonly number[];
  readonly reading: Reading;
}

export function keysOfParameters(parameters: readonly string[], { memo }: MemoCode): string[] {
  return parameters.map((name) => `keyOf(${name}, ${memo})`);
}

/** The function that computes a part, which its memo calls on a miss. */
export function unmemoized(
  { name, parameters, out, js }: Part,
  extra: readonly string[] = [],
): string[] {
  const names = [...parameters, ...extra].join(', ');
  return [`function ${name}_now(${names}) {`, ...out, js === '' ? '' : `return ${js};`, '}'];
}

/**
 * Emits a memo lookup that computes and stores on a miss. `found` and `made` are the code for a hit
 * and for a new value.
 */
function memoLookup(
  memoized: MemoizedDefinition,
  name: string,
  found: (value: string) => string,
  made: string,
): string[] {
  const { memo, variables, reading, parameters } = memoized;
  const args = parameters.join(', ');
  const register = reading === 'current' ? 's' : 'p';
  const keys = [
    ...variables.map((i) => `codeOf(${register}${i})`),
    ...keysOfParameters(parameters, memo),
  ];
  // A definition does not know which variables have a value where it is called.
  const missing = reading === 'next' ? variables.map((i) => `p${i} === undefined`) : [];
  const unknown = parameters.map((_, i) => `c${variables.length + i} === 0`);
  const [first, ...rest] = lookUp(memo, keys, found) as [string, ...string[]];
  return [
    `function ${name}(${args}) {`,
    `if (${memo.memo}.rest > 0) { ${memo.memo}.rest--; const value = ${memoized.name}_now(${args}); ${made} return value; }`,
    missing.length === 0
      ? ''
      : `if (${missing.join(' || ')}) return ${memoized.name}_now(${args});`,
    first,
    unknown.length === 0
      ? ''
      : `if (${unknown.join(' || ')}) return ${memoized.name}_now(${args});`,
    ...rest,
    `const value = ${memoized.name}_now(${args});`,
    `if (isMemoizable(value)) { ${storeFound(memo, keys, 'value')} } else ${memo.memo}.miss();`,
    made,
    'return value;',
    '}',
  ];
}

/** A definition with parameters. */
export function memoizedDefinition(memoized: MemoizedDefinition): string[] {
  return [
    ...memoLookup(memoized, memoized.name, (value) => `return ${value};`, ''),
    ...unmemoized(memoized),
  ];
}

/**
 * A state-level definition: evaluated at most once per state, and with a memo once for all states
 * that agree on what it reads.
 */
export function perState(
  part: Part,
  reading: Reading,
  memoized: MemoizedDefinition | undefined,
): string[] {
  const { name } = part;
  const count = reading === 'current' ? 'sn' : 'pn';
  const head = [
    `var ${name}_kept, ${name}_at = -1;`,
    `function ${name}() { return ${name}_at === ${count} ? ${name}_kept : ${name}_ask(); }`,
  ];
  const made = `${name}_kept = value; ${name}_at = ${count};`;
  if (memoized !== undefined) {
    const found = (value: string): string =>
      `${name}_at = ${count}; return (${name}_kept = ${value});`;
    return [...head, ...memoLookup(memoized, `${name}_ask`, found, made), ...unmemoized(part)];
  }
  return [
    ...head,
    `function ${name}_ask() { const value = ${name}_now(); ${made} return value; }`,
    ...unmemoized(part),
  ];
}

/** One conjunct of a formula that is checked in many states. Only TRUE results are memoized. */
export function memoizedPredicate(
  part: Part,
  memo: MemoCode | undefined,
  keys: readonly string[],
): string[] {
  if (memo === undefined) {
    const { name, out, js } = part;
    return [`function ${name}() {`, 'if (stale) settle();', ...out, `return ${js};`, '}'];
  }
  return [
    `function ${part.name}() {`,
    `if (${memo.memo}.rest > 0) { ${memo.memo}.rest--; return ${part.name}_now(); }`,
    ...lookUp(memo, keys, () => 'return true;'),
    `if (!${part.name}_now()) return false;`,
    storeFound(memo, keys, 'true'),
    'return true;',
    '}',
    ...unmemoized({ ...part, out: ['if (stale) settle();', ...part.out] }),
  ];
}

/**
 * A part of an action. Its steps are memoized as a row, which `Emission` writes and `replay` reads.
 */
export function memoizedAction(
  part: Part,
  memo: MemoCode,
  keys: readonly string[],
  guards: readonly string[],
): string[] {
  const { name, parameters } = part;
  const args = parameters.join(', ');
  const withRecord = [...parameters, 'record'].join(', ');
  const unknown = keys.flatMap((key, i) => (key.startsWith('keyOf') ? [`c${i} === 0`] : []));
  const [first, ...rest] = lookUp(
    memo,
    keys,
    (value) => `if (${value}.length > 0) replay(${value}); return;`,
  ) as [string, ...string[]];
  const plain = `${name}_now(${[...parameters, 'undefined'].join(', ')})`;
  return [
    `function ${name}(${args}) {`,
    ...guards,
    `if (${memo.memo}.rest > 0) { ${memo.memo}.rest--; ${plain}; return; }`,
    first,
    unknown.length === 0 ? '' : `if (${unknown.join(' || ')}) { ${plain}; return; }`,
    ...rest,
    'const record = [];',
    `${name}_now(${withRecord});`,
    storeFound(memo, keys, 'record.length === 0 ? NOTHING : record'),
    '}',
    ...unmemoized(part, ['record']),
  ];
}
