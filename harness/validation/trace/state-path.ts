/**
 * Paths into a state, in TLA+ syntax: `total`, `votedFor[s1]`, `log[s1][2].term`, `channel[a, b]`.
 * A trace logs values by path, so that a node can log its own part of a variable and leave the rest
 * open.
 */
import type { Spec, State } from '../../tla/spec.ts';
import { asFunction, except } from '../../tla/values/functions.ts';
import { intern } from '../../tla/values/intern.ts';
import { makeTuple } from '../../tla/values/make.ts';
import { argumentAt, imagesOf, type Value } from '../../tla/values/value.ts';

export interface Place {
  readonly text: string;
  /** The position of the variable in a state. */
  readonly variable: number;
  /** The arguments applied to the variable's value, in order. A field is the string of its name. */
  readonly steps: readonly Value[];
}

const variablePart = /^\s*([A-Za-z_]\w*)/;
const stepPart = /^\s*(?:\.\s*(\w+)|\[([^\]]*)\])/;

/** Throws TypeError if the text is not a valid path for this spec. */
export function parsePath(spec: Spec, text: string): Place {
  const [head, name = ''] = variablePart.exec(text) ?? [];
  const variable = spec.variables.indexOf(name);
  if (head === undefined || variable < 0) {
    const known = spec.variables.join(', ');
    throw new TypeError(
      `${JSON.stringify(text)} does not name a variable of ${spec.module}; it has ${known}`,
    );
  }
  const steps: Value[] = [];
  let rest = text.slice(head.length);
  while (rest.trim() !== '') {
    const step = stepPart.exec(rest);
    if (step === null)
      throw new TypeError(`${JSON.stringify(text)} is not a valid path: at ${rest.trim()}`);
    const [whole, field, inside] = step;
    steps.push(field === undefined ? argumentOf(spec, inside ?? '', text) : spec.toValue(field));
    rest = rest.slice(whole.length);
  }
  return { text: text.trim(), variable, steps };
}

function argumentOf(spec: Spec, inside: string, place: string): Value {
  const items = inside.split(',').map((item) => atomOf(spec, item.trim(), place));
  return items.length === 1 ? (items[0] as Value) : intern(makeTuple(items));
}

function atomOf(spec: Spec, text: string, place: string): Value {
  if (/^-?\d+$/.test(text)) return Number(text);
  if (text === 'TRUE' || text === 'FALSE') return text === 'TRUE';
  const [, quoted, bare] = /^(?:"([^"]*)"|(\w+))$/.exec(text) ?? [];
  const name = quoted ?? bare;
  if (name !== undefined) return spec.toValue(name);
  throw new TypeError(
    `${JSON.stringify(place)} is not a valid path: ${JSON.stringify(text)} is not a valid argument`,
  );
}

/** The value at a path. Undefined if the path does not exist, as in a log that is too short. */
export function valueAt(state: State, { variable, steps }: Place): Value | undefined {
  let value = state[variable];
  for (const step of steps) {
    if (value === undefined) return undefined;
    value = imageOf(value, step);
  }
  return value;
}

function imageOf(value: Value, argument: Value): Value | undefined {
  const f = asFunction(value);
  if (f === undefined) return undefined;
  const images = imagesOf(f);
  for (let i = 0; i < images.length; i++) if (argumentAt(f, i) === argument) return images[i];
  return undefined;
}

/** Replaces the value at a path. Returns undefined if the path does not exist. */
export function replacedAt(
  value: Value,
  steps: readonly Value[],
  by: (old: Value) => Value | undefined,
): Value | undefined {
  const [step, ...rest] = steps;
  if (step === undefined) return by(value);
  const old = imageOf(value, step);
  const image = old === undefined ? undefined : replacedAt(old, rest, by);
  return image === undefined ? undefined : intern(except(value, step, () => image));
}
