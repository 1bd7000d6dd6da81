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

/** When an element can be in the set, and when it must be. `Infinity` stands for never. */
interface Life {
  readonly key: string;
  readonly value: Value;
  /** The earliest invocation of an add. The element cannot be present before then. */
  mayAppear: number;
  /** The earliest return of an add. The element has certainly been added by then. */
  appears: number;
  /** The add that returned at `appears`. It is absent for an initial element. */
  adder: number | undefined;
  /** The earliest invocation of a removal. The element cannot disappear before then. */
  mayDisappear: number;
}

type Lives = ReadonlyMap<string, Life>;
type Reason = Omit<Impossible, 'operation'>;

export function elementOutOfPlace(
  history: History<SetInput, SetOutput>,
  initial: ReadonlyMap<string, Value>,
): Impossible | undefined {
  const lives = livesOf(history, initial);
  // An element that was added and never removed must be in every later read of the whole set.
  const lasting = [...lives.values()]
    .filter(({ mayDisappear, appears }) => mayDisappear === Infinity && appears < Infinity)
    .sort((a, b) => a.appears - b.appears);
  const appearances = Float64Array.from(lasting, ({ appears }) => appears);

  function wrongMembers(read: SetOperation): Reason | undefined {
    if (!Array.isArray(read.output)) return undefined;
    const members: readonly Value[] = read.output;
    const unexpected = members.filter((member) => cannotBePresent(lives, member, read));
    if (unexpected.length > 0) {
      const value = [...initial.values(), ...unexpected];
      const initially = { what: 'the set was not empty initially', value };
      return { ...cannotBePresent(lives, unexpected[0]!, read)!, initially };
    }
    const required = countUpTo(appearances, read.invoke, false);
    const missing = firstMissing(lasting, required, new Set(members.map(contentKey)));
    return missing && { ...lostElement(missing), extent: extentOfLoss(history, lasting) };
  }

  for (const [index, operation] of history.entries()) {
    const { input, outcome } = operation;
    if (outcome !== 'ok') continue;
    const reason =
      input.type === 'members'
        ? wrongMembers(operation)
        : wrongPresence(lives, input.value, operation);
    if (reason !== undefined) return { operation: index, ...reason };
  }
  return undefined;
}

/** Checks an add, a removal or a membership test against the life of its element. */
function wrongPresence(lives: Lives, value: Value, operation: SetOperation): Reason | undefined {
  const isPresent = wasPresent(operation.input, operation.output as boolean | null);
  if (isPresent === true) return cannotBePresent(lives, value, operation);
  if (isPresent === false) return cannotBeAbsent(lives.get(contentKey(value)), operation);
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

/** Why the element cannot be in the set during the operation, or `undefined` if it can. */
function cannotBePresent(
  lives: Lives,
  value: Value,
  { return: returned }: SetOperation,
): Reason | undefined {
  const life = lives.get(contentKey(value));
  if (life !== undefined && life.mayAppear <= returned) return undefined;
  const isNeverAdded = life === undefined || life.mayAppear === Infinity;
  const why = isNeverAdded
    ? `no operation added ${text(value)}`
    : `no operation had added ${text(value)} by then`;
  return { why, initially: { what: 'the set held it initially', value: [value] } };
}

/** Why the element must be in the set throughout the operation, or `undefined` if it need not. */
function cannotBeAbsent(life: Life | undefined, operation: SetOperation): Reason | undefined {
  if (life === undefined || life.appears >= operation.invoke) return undefined;
  return life.mayDisappear <= operation.return ? undefined : lostElement(life);
}

function lostElement({ value, adder }: Life): Reason {
  const before = adder === undefined ? 'was present initially' : 'had been added before';
  const why = `${text(value)} ${before}, and no operation removed it`;
  return { anomaly: 'stale', why, others: adder === undefined ? [] : [adder] };
}

/** Distinguishes lost elements from merely late ones, by the last read of the whole set. */
function extentOfLoss(history: History<SetInput, SetOutput>, lasting: readonly Life[]): string {
  const lastRead = history[lastInvoked(history, ({ output }) => Array.isArray(output))!]!;
  const keysRead = new Set((lastRead.output as readonly Value[]).map(contentKey));
  const required = lasting.filter(({ appears }) => appears < lastRead.invoke);
  const lost = required.filter(({ key }) => !keysRead.has(key));
  const readText = `last read${lastRead.line === undefined ? '' : ` (${lineText(lastRead)})`}`;
  if (lost.length === 0)
    return `Nothing is lost: the ${readText} has all ${required.length} acknowledged elements.`;
  const examples = lost.slice(0, examplesMax).map(({ value }) => text(value));
  const more = lost.length > examplesMax ? ' and more' : '';
  const verb = lost.length === 1 ? 'is' : 'are';
  return `${lost.length} of ${required.length} acknowledged elements ${verb} lost: the ${readText} lacks ${examples.join(', ')}${more}.`;
}

const examplesMax = 5;

/**
 * Looks among the first `required` lasting elements for an element that a read lacks. The loop ends
 * at the first miss, so it takes no longer than the read is long.
 */
function firstMissing(
  lasting: readonly Life[],
  required: number,
  keysRead: ReadonlySet<string>,
): Life | undefined {
  for (let at = 0; at < required; at++) if (!keysRead.has(lasting[at]!.key)) return lasting[at];
  return undefined;
}
