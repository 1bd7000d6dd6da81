/**
 * Checks strong eventual consistency of a history in which each operation lists the updates it saw
 * (an abstract execution; Burckhardt et al., POPL 2014; Shapiro et al., SSS 2011). Updates must
 * have distinct ids. Visibility must be causal and include session order, unless `isCausal` is
 * false. Reads that saw the same updates must agree, and each read must return what the type
 * specifies. Real time only orders the operations within a session.
 */
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { sameContent } from '../plain.ts';
import { listOperations, shortened, wrapped } from '../report-text.ts';
import { byInvocation } from '../validate.ts';
import type { Reading, ReplicatedType, VisibleUpdate } from './replicated-types.ts';

/**
 * An operation's visibility data. `sightOf` returns `undefined` for an operation that did not
 * happen or is ignored.
 */
export interface Sight {
  readonly object: string;
  /** The operations of one session see what that session did before. */
  readonly session: string;
  /** The names of the updates that it saw, of all objects. */
  readonly saw: readonly string[];
  readonly update?: Pick<VisibleUpdate, 'id' | 'input' | 'stamp'>;
  /** The value that the operation returned. */
  readonly value?: unknown;
}

export interface VisibilityOptions {
  readonly sightOf: (operation: Operation) => Sight | undefined;
  readonly typeOf: (object: string) => ReplicatedType<never>;
  readonly describe: (operation: Operation) => string;
  /** Whether visibility has to be causal as well; default true. */
  readonly isCausal?: boolean;
  /** The verdict is unknown after this time; no limit by default. */
  readonly millisMax?: number;
}

export type VisibilityVerdict =
  | { readonly verdict: 'ok' }
  | { readonly verdict: 'unknown'; readonly reason: string }
  /** `operations`: the history indices of the operations that show the violation. */
  | {
      readonly verdict: 'violation';
      readonly errorText: string;
      readonly operations: readonly number[];
    };

interface Observer {
  readonly index: number;
  readonly sight: Sight;
  readonly saw: ReadonlySet<string>;
}

class OutOfTime extends Error {}

/**
 * Checks strong eventual consistency of a history in which each operation lists the updates that it
 * saw. The time is at worst cubic in the number of operations.
 *
 * @param history The operations on the replicated objects.
 * @param options `sightOf` extracts an operation's visibility, and `typeOf` gives each object's
 * specification.
 * @returns `ok`, a `violation` with its operations, or `unknown` after the time limit or because of
 * indeterminate operations.
 */
export function checkVisibility(history: History, options: VisibilityOptions): VisibilityVerdict {
  const { millisMax = Infinity } = options;
  const deadline = performance.now() + millisMax;
  const spend = () => {
    if (performance.now() >= deadline) throw new OutOfTime();
  };
  try {
    return check(history, { ...options, spend });
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
    return { verdict: 'unknown', reason: `the check did not finish in ${millisMax} ms` };
  }
}

/** `spend` throws once the time is up. */
type Setting = VisibilityOptions & { readonly spend: () => void };

function check(history: History, options: Setting): VisibilityVerdict {
  const observers = byInvocation(history).flatMap((index): Observer[] => {
    const operation = history[index]!;
    const sight = options.sightOf(operation);
    return sight === undefined ? [] : [{ index, sight, saw: new Set(sight.saw) }];
  });
  const updates = new Map<string, Observer>();
  for (const observer of observers) {
    const { update } = observer.sight;
    if (update === undefined) continue;
    const other = updates.get(update.id);
    if (other !== undefined) {
      return violation(`two updates have the id ${update.id}`, other, observer);
    }
    updates.set(update.id, observer);
  }
  const phantom = findPhantom(observers, updates);
  if (phantom !== undefined) {
    const isOpen = history.some(({ outcome }) => outcome === 'info');
    const reason = `${phantom.id} was seen, but no completed operation has that id`;
    return isOpen ? { verdict: 'unknown', reason } : violation(reason, phantom.observer);
  }
  return (
    (options.isCausal === false
      ? undefined
      : (findAcausal(observers, updates, options) ?? findForgetful(observers))) ??
    findSelfSeen(observers) ??
    findDivergence(observers, updates, options) ??
    findWrongAnswer(observers, updates, options) ?? { verdict: 'ok' }
  );
}

const operationsShown = 8;
const errorTextMax = 280;

/**
 * Formats a violation that `checkVisibility` found.
 *
 * @param history The history that was checked.
 * @param verdict The violation.
 * @param describe Formats one operation.
 * @param faults Injected faults to show beside the operations.
 * @returns The message, and the last operations that show the violation, one per line.
 */
export function explainVisibility(
  history: History,
  verdict: Extract<VisibilityVerdict, { verdict: 'violation' }>,
  describe: VisibilityOptions['describe'],
  faults: readonly Fault[] = [],
): string {
  const shown = verdict.operations.slice(-operationsShown).map((index) => history[index]!);
  const hidden = verdict.operations.length - shown.length;
  return [
    ...wrapped(`${shortened(verdict.errorText, errorTextMax)}:`),
    ...(hidden > 0 ? [`  (after ${hidden} earlier updates)`] : []),
    ...listOperations(shown, describe, faults),
  ].join('\n');
}

function violation(errorText: string, ...observers: readonly Observer[]): VisibilityVerdict {
  return { verdict: 'violation', errorText, operations: observers.map(({ index }) => index) };
}

type Updates = ReadonlyMap<string, Observer>;

function findPhantom(observers: readonly Observer[], updates: Updates) {
  for (const observer of observers) {
    for (const id of observer.saw) if (!updates.has(id)) return { observer, id };
  }
  return undefined;
}

function findAcausal(
  observers: readonly Observer[],
  updates: Updates,
  { spend }: Setting,
): VisibilityVerdict | undefined {
  for (const observer of observers) {
    spend();
    for (const id of observer.saw) {
      const author = updates.get(id) as Observer;
      for (const earlier of author.saw) {
        if (!observer.saw.has(earlier)) {
          return violation(
            `${id} was seen without ${earlier}, which its author saw`,
            author,
            observer,
          );
        }
      }
    }
  }
  return undefined;
}

function findForgetful(observers: readonly Observer[]): VisibilityVerdict | undefined {
  const last = new Map<string, Observer>();
  for (const observer of observers) {
    const { session } = observer.sight;
    const before = last.get(session);
    const known = [...(before?.saw ?? []), ...idOf(before)];
    const lost = known.find((id) => !observer.saw.has(id));
    if (before !== undefined && lost !== undefined) {
      return violation(`session ${session} does not see ${lost} any more`, before, observer);
    }
    last.set(session, observer);
  }
  return undefined;
}

function findSelfSeen(observers: readonly Observer[]): VisibilityVerdict | undefined {
  const observer = observers.find((one) => idOf(one).some((id) => one.saw.has(id)));
  return observer && violation(`${idOf(observer)[0]} saw itself`, observer);
}

function idOf(observer: Observer | undefined): readonly string[] {
  return observer?.sight.update === undefined ? [] : [observer.sight.update.id];
}

function findDivergence(
  observers: readonly Observer[],
  updates: Updates,
  { typeOf, spend }: Setting,
): VisibilityVerdict | undefined {
  const told = new Map<string, Observer>();
  for (const observer of observers) {
    const { object, value } = observer.sight;
    if (value === undefined) continue;
    spend();
    const key = JSON.stringify([object, visibleOf(observer, updates).map(({ index }) => index)]);
    const { normal = (one: unknown) => one } = typeOf(object);
    const other = told.get(key);
    if (other !== undefined && !sameContent(normal(other.sight.value), normal(value))) {
      return violation(
        'two reads saw the same updates and returned different values',
        other,
        observer,
      );
    }
    told.set(key, observer);
  }
  return undefined;
}

function findWrongAnswer(
  observers: readonly Observer[],
  updates: Updates,
  { typeOf, spend }: Setting,
): VisibilityVerdict | undefined {
  const readers = new Map<string, Observer[]>();
  for (const observer of observers) {
    const { object, value } = observer.sight;
    if (value === undefined) continue;
    if (!readers.has(object)) readers.set(object, []);
    readers.get(object)!.push(observer);
  }
  for (const [object, all] of readers) {
    const readings = all.map((observer): Reading => {
      spend();
      const visible = visibleOf(observer, updates).map(({ sight, saw }): VisibleUpdate => {
        return { ...(sight.update as VisibleUpdate), saw };
      });
      return { value: observer.sight.value, visible };
    });
    const type = typeOf(object) as ReplicatedType;
    const wrong = type.judge(readings, spend);
    if (wrong === undefined) continue;
    const reader = all[wrong.reading] as Observer;
    const errorText = `a read of ${object} (${type.name}) does not match the updates it saw: ${wrong.errorText}`;
    return violation(errorText, ...visibleOf(reader, updates), reader);
  }
  return undefined;
}

/** The updates of the reader's object that it saw, in the order of the history. */
function visibleOf({ sight, saw }: Observer, updates: Updates): Observer[] {
  const seen: Observer[] = [];
  for (const [id, author] of updates) {
    if (author.sight.object === sight.object && saw.has(id)) seen.push(author);
  }
  return seen;
}
