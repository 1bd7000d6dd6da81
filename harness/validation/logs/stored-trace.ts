/**
 * Makes a trace of events that were stored before the specification was loaded, and are decoded
 * when a search needs them.
 */
import type { LoadedSpec } from '../../tla/engine.ts';
import { reloaded, weightOf } from '../../tla/reload.ts';
import type { Spec } from '../../tla/spec.ts';
import type { TraceHeader } from '../trace/header.ts';
import { LineErrors, readStart, type Trace } from '../trace/trace.ts';

export interface ReadTrace {
  readonly trace: Trace;
  /** How logs were read, with one line for each topic. */
  readonly reading?: readonly string[];
  readonly remarks: readonly string[];
  /** The number of records that are neither events nor headers. */
  readonly skipped: number;
  /** Present if there are several writers. */
  readonly merge?: Merge;
}

interface Merge {
  /** In milliseconds. */
  readonly skew: number;
  /** The user has given no skew, and the logs may come from several clocks. */
  readonly isGuessed: boolean;
  /** The trace that another skew gives. */
  traceWith(skew: number): Trace;
}

export interface OpenedTrace {
  /** It names the configuration, so it is read before the specification is loaded. */
  readonly header: TraceHeader;
  /** Throws TraceError. */
  read(spec: LoadedSpec): ReadTrace;
}

export type Start = Pick<Trace, 'initial' | 'hidden'>;

/**
 * The specification is renewed when its values weigh this much more than twice those that the last
 * renewal kept.
 */
const garbageMax = 50_000;
/**
 * The errors of this many events are reported together, before the search. A later one ends the
 * search.
 */
const checkedMax = 2000;

/** `at` is the place of the header. `make` is called again for each renewal. Throws TraceError. */
export function storedTrace(
  spec: LoadedSpec,
  { header, at }: { readonly header: TraceHeader; readonly at: string },
  make: (spec: Spec, start: Start) => Trace,
): Trace {
  const errors = new LineErrors();
  const start = errors.attempt(at, () => readStart(spec, header));
  const trace = make(spec, start ?? { initial: [], hidden: [] });
  for (let index = 0; index < checkedMax; index++) errors.attempt(at, () => trace.events.at(index));
  errors.throwAny();
  const renewable = (current: LoadedSpec, made: Trace): Trace => {
    const kept = weightOf(current);
    return {
      ...made,
      renewal: {
        isDue: () => weightOf(current) > 2 * kept + garbageMax,
        renew(states) {
          const fresh = reloaded(current, states);
          const again = make(fresh.spec, readStart(fresh.spec, header));
          return { ...fresh, trace: renewable(fresh.spec, again) };
        },
      },
    };
  };
  return renewable(spec, trace);
}

/** Runs `read`, and adds the place to its error. Throws TraceError. */
export function readAt<T>(at: string, read: () => T): T {
  const errors = new LineErrors();
  const result = errors.attempt(at, read);
  errors.throwAny();
  return result as T;
}
