/**
 * Separates a request from the commit that ends it, so that other statements can run in between, as
 * they do on a busy server. The server commits an implicit transaction at Sync, so it gets a Flush
 * first. The client receives the same bytes as without this.
 */
import { bodyOf, encode, extendedQuery, flush, sync, typeOf } from './postgres-messages.ts';
import { statementsOf, type Token, unquoted } from './sql-text.ts';

export interface Halves {
  readonly first: readonly Buffer[];
  /** What ends the transaction. */
  second(hasFailed: boolean): Buffer;
  /** The answer to the original request, from those to the halves. */
  join(first: readonly Buffer[], second: readonly Buffer[]): readonly Buffer[];
}

const writes =
  /^(insert|update|delete|merge|with|call|do|execute|create|alter|drop|truncate|refresh)$/;
const controls = /^(begin|start|commit|end|rollback|abort|savepoint|release|prepare|copy)$/;

/** A query may write or lock through a function, INTO or FOR UPDATE. */
export function mayWrite(tokens: readonly Token[]): boolean {
  const { word: first } = tokens[0]!;
  if (!/^(select|values|\()$/.test(first)) return writes.test(first);
  const noFunction =
    /^([^\w"]|in|and|or|not|where|from|on|join|exists|any|count|sum|min|max|coalesce|now)$/;
  return tokens.some(
    ({ word }, at) =>
      word === 'for' || word === 'into' || (tokens[at + 1]?.word === '(' && !noFunction.test(word)),
  );
}

/** The sources of the procedures that have this name. */
export type Procedures = (name: string) => Promise<readonly string[]>;

/** Whether this code, or a block or procedure that it runs, has a COMMIT. `seen` ends recursion. */
async function hasCommit(
  tokens: readonly Token[],
  procedures: Procedures,
  seen: Set<string>,
): Promise<boolean> {
  const bodies: string[] = [];
  for (const [at, { word }] of tokens.entries()) {
    if (/^(spi_)?commit$/.test(word) && tokens[at - 1]?.word !== 'on') return true;
    if (word === 'do')
      for (const { text } of tokens.slice(at + 1, at + 4)) bodies.push(unquoted(text)?.code ?? '');
    const callee =
      word === 'call' && tokens.find((_, index) => index > at && tokens[index + 1]?.word === '(');
    if (!callee || seen.has(callee.text)) continue;
    seen.add(callee.text);
    bodies.push(...(await procedures(callee.text)));
  }
  for (const body of bodies)
    if (await hasCommit(statementsOf(body).flat(), procedures, seen)) return true;
  return false;
}

/**
 * Whether a request may write and commit before its end, which no other statement can come between.
 */
export async function mayCommitWithin(sql: string, procedures: Procedures): Promise<boolean> {
  if (!/\b(call|commit|spi_commit|end)\b/i.test(sql)) return false;
  const statements = statementsOf(sql);
  for (const [at, tokens] of statements.entries()) {
    const { word } = tokens[0]!;
    if (/^(do|call)$/.test(word) && (await hasCommit(tokens, procedures, new Set()))) return true;
    const isInner = /^(commit|end)$/.test(word) && at < statements.length - 1;
    if (isInner && statements.some(mayWrite)) return true;
  }
  return false;
}

const without = (types: string, messages: readonly Buffer[]): readonly Buffer[] =>
  messages.filter((message) => !types.includes(typeOf(message)));

/** A simple query completes its last statement only if the commit succeeds. */
function joinSimple(first: readonly Buffer[], second: readonly Buffer[]): readonly Buffer[] {
  const answers = without('12nZ', first);
  const ending = without('C', second);
  const last = answers.at(-1);
  if (last === undefined || typeOf(last) !== 'C') return [...answers, ...ending];
  const isRejected = ending.some((message) => typeOf(message) === 'E');
  return [
    ...answers.slice(0, -1),
    ...without('AZS', ending),
    ...(isRejected ? [] : [last]),
    ...without('NE', ending),
  ];
}

/**
 * The halves of a request that is made outside a transaction, if it may write. `executed` is the
 * SQL of its Binds.
 */
export function halvesOf(
  batch: readonly Buffer[],
  executed: readonly string[],
): Halves | undefined {
  const isSimple = batch.length === 1 && typeOf(batch[0]!) === 'Q';
  const sql = isSimple ? bodyOf(batch[0]!).slice(0, -1) : executed.join('\n;');
  const statements = statementsOf(sql);
  if (!statements.some(mayWrite)) return undefined;
  const words = statements.map(([first]) => first!.word);
  const control = words.filter((word) => controls.test(word)).join(' ');
  if (!isSimple)
    return control === '' && typeOf(batch.at(-1)!) === 'S'
      ? {
          first: batch.with(-1, flush),
          second: () => sync,
          join: (first, second) => [...first, ...second],
        }
      : undefined;
  if (/^(begin|start) (commit|end)$/.test(control) && controls.test(words.at(-1)!)) {
    const { start } = statements.at(-1)![0]!;
    return {
      first: [encode('Q', `${sql.slice(0, start)}\0`)],
      second: (hasFailed) => (hasFailed ? sync : encode('Q', `${sql.slice(start)}\0`)),
      join: (first, second) => [...without('Z', first), ...second],
    };
  }
  if (control !== '') return undefined;
  // The two protocols reject a stray parameter with different errors.
  const hasParameter = words[0] !== 'create' && statements[0]!.some(({ word }) => word === '$');
  if (statements.length === 1 && !hasParameter)
    return { first: [...extendedQuery(sql), flush], second: () => sync, join: joinSimple };
  return {
    first: [encode('Q', 'begin\0'), ...batch],
    second: () => encode('Q', 'commit\0'),
    join: (first, second) =>
      joinSimple(
        first.toSpliced(
          first.findIndex((one) => typeOf(one) === 'C'),
          1,
        ),
        second,
      ),
  };
}
