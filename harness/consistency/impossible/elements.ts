/**
 * Finds set elements that were observed but cannot have been added, and elements that were added
 * and never removed but are missing from a read: the lost writes of Jepsen's set workload.
 */
import type { History, Impossible, Operation } from '../history.ts';
import { text, type Value } from '../objects/value.ts';
import { contentKey } from '../plain.ts';
import { lineText } from '../whereabouts.ts';
import { countUpTo, lastInvoked } from './sums.ts';

type SetInput =
  | { readonly type: 'add' | 'remove' | 'contains'; readonly value: Value }
  | { readonly type: 'members' };
type SetOutput = boolean | null | readonly Value[];
type SetOperation = Operation<SetInput, SetOutput>;

/**
 * The lifetime of an element: when it may first be present, is certainly present, and may first be
 * removed.
 */
interface Life {
  readonly key: string;
  readonly value: Value;
  mayAppear: number;
  appears: number;
  adder: number | undefined;
  mayDisappear: number;
}

export function elementOutOfPlace(
  history: History<SetInput, SetOutput>,
  initial: ReadonlyMap<string, Value>,
): Impossible | undefined {
  const lives = livesOf(history, initial);
  const lasting = [...lives.values()]
    .filter(({ mayDisappear, appears }) => mayDisappear === Infinity && appears < Infinity)
    .sort((a, b) => a.appears - b.appears);
  const since = Float64Array.from(lasting, ({ appears }) => appears);
  for (const [index, operation] of history.entries()) {
    if (operation.outcome !== 'ok') continue;
    const { input, output, invoke } = operation;
    if (input.type === 'members') {
      if (!Array.isArray(output)) continue;
      const members: readonly Value[] = output;
      const wrong = members.map((one) => added(lives, one, operation)).find((why) => why);
      if (wrong !== undefined) {
        const value = members.filter((one) => added(lives, one, operation) !== undefined);
        const initially = {
          what: 'the set was not empty initially',
          value: [...initial.values(), ...value],
        };
        return { operation: index, ...wrong, initially };
      }
      const expected = countUpTo(since, invoke, false);
      const names = new Set(members.map(contentKey));
      const missed = missing(lasting, expected, names);
      if (missed !== undefined)
        return { operation: index, ...lost(missed), extent: extentOfLoss(history, lasting) };
      continue;
    }
    const isPresent = wasPresent(input, output as boolean | null);
    const wrong =
      isPresent === true
        ? added(lives, input.value, operation)
        : isPresent === false
          ? kept(lives.get(contentKey(input.value)), operation)
          : undefined;
    if (wrong !== undefined) return { operation: index, ...wrong };
  }
  return undefined;
}

function livesOf(
  history: History<SetInput, SetOutput>,
  initial: ReadonlyMap<string, Value>,
): Map<string, Life> {
  const lives = new Map<string, Life>();
  const lifeOf = (value: Value, key = contentKey(value)) => {
    const known = lives.get(key);
    if (known !== undefined) return known;
    const start = initial.has(key) ? -Infinity : Infinity;
    const life: Life = {
      key,
      value,
      mayAppear: start,
      appears: start,
      adder: undefined,
      mayDisappear: Infinity,
    };
    lives.set(key, life);
    return life;
  };
  for (const value of initial.values()) lifeOf(value);
  for (const [index, { input, output, outcome, invoke, return: returned }] of history.entries()) {
    if (outcome === 'fail' || output === false) continue;
    if (input.type === 'remove') {
      const life = lifeOf(input.value);
      life.mayDisappear = Math.min(life.mayDisappear, invoke);
    } else if (input.type === 'add') {
      const life = lifeOf(input.value);
      life.mayAppear = Math.min(life.mayAppear, invoke);
      if (returned < life.appears) [life.appears, life.adder] = [returned, index];
    }
  }
  return lives;
}

/** Whether the element was present just before the operation, if the output shows that. */
function wasPresent({ type }: SetInput, output: boolean | null): boolean | undefined {
  if (output === null) return undefined;
  return type === 'add' ? !output : output;
}

type Reason = Omit<Impossible, 'operation'>;

function added(
  lives: ReadonlyMap<string, Life>,
  value: Value,
  { return: returned }: SetOperation,
): Reason | undefined {
  const life = lives.get(contentKey(value));
  if (life !== undefined && life.mayAppear <= returned) return undefined;
  const isNever = life === undefined || life.mayAppear === Infinity;
  const why = `no operation ${isNever ? 'added' : 'had added'} ${text(value)}${isNever ? '' : ' by then'}`;
  return { why, initially: { what: 'the set held it initially', value: [value] } };
}

function kept(life: Life | undefined, operation: SetOperation): Reason | undefined {
  if (life === undefined || life.appears >= operation.invoke) return undefined;
  return life.mayDisappear <= operation.return ? undefined : lost(life);
}

function lost({ value, adder }: Life): Reason {
  const before = adder === undefined ? 'was present initially' : 'had been added before';
  const why = `${text(value)} ${before}, and no operation removed it`;
  return { anomaly: 'stale', why, others: adder === undefined ? [] : [adder] };
}

/** Distinguishes lost elements from merely late ones, by the last read of the whole set. */
function extentOfLoss(history: History<SetInput, SetOutput>, lasting: readonly Life[]): string {
  const last = history[lastInvoked(history, ({ output }) => Array.isArray(output))!]!;
  const names = new Set((last.output as readonly Value[]).map(contentKey));
  const due = lasting.filter(({ appears }) => appears < last.invoke);
  const gone = due.filter(({ key }) => !names.has(key));
  const read = `last read${last.line === undefined ? '' : ` (${lineText(last)})`}`;
  if (gone.length === 0)
    return `Nothing is lost: the ${read} has all ${due.length} acknowledged elements.`;
  const examples = gone.slice(0, examplesMax).map(({ value }) => text(value));
  const more = gone.length > examplesMax ? ' and more' : '';
  const verb = gone.length === 1 ? 'is' : 'are';
  return `${gone.length} of ${due.length} acknowledged elements ${verb} lost: the ${read} lacks ${examples.join(', ')}${more}.`;
}

const examplesMax = 5;

/**
 * The first of the `expected` elements that is missing. Examines at most `names.size + 1` of them.
 */
function missing(
  lasting: readonly Life[],
  expected: number,
  names: ReadonlySet<string>,
): Life | undefined {
  for (let at = 0; at < expected; at++) if (!names.has(lasting[at]!.key)) return lasting[at];
  return undefined;
}
