/**
 * Shapes of operations and operator inputs, for `Protocol.validateOperation` and
 * `Protocol.validateInput`. A shape accepts plain data of one TypeScript type within stated limits,
 * or says what is wrong and where. It never converts a value. This is not a schema library because
 * protocols import no packages: the mutant loader and the study site link them alone.
 */

export interface Shape<T> {
  /**
   * Why `value` is refused, or undefined. `path` names the value in the message, as in `put.key`.
   */
  readonly check: (value: unknown, path: string) => string | undefined;
  /** Never set: lets the compiler compare a shape with the type that it is declared for. */
  readonly type?: T;
}

/** The default limit of a string, in bytes of UTF-8. */
export const textBytesMax = 1 << 20;
/** The limit of a key or another name, in bytes of UTF-8. */
export const nameBytesMax = 1 << 14;
/** The default limit of the items in a list or a dictionary. */
export const itemsMax = 1 << 12;
/** The limit of a clock reading: adding 1 to it still gives a larger number. */
export const clockMax = 2 ** 52;
/**
 * The limit of a whole operation: a quarter of the runtime's frame, so that a message may repeat
 * it.
 */
export const operationBytesMax = 1 << 22;

/**
 * The function for `Protocol.validateOperation` or, with the name `input`, for
 * `Protocol.validateInput`.
 */
export function validator<T>(
  shape: Shape<T>,
  name = 'operation',
): (value: unknown) => string | undefined {
  return (value) => {
    const problem = shape.check(value, name);
    if (problem !== undefined) return problem;
    const bytes = sizeOf(value);
    if (bytes <= operationBytesMax) return undefined;
    return `${name} has ${bytes} bytes; the limit is ${operationBytesMax}`;
  };
}

/** The values that `accepts` accepts. `expected` completes the sentence "x must be ...". */
export function matching<T>(expected: string, accepts: (value: unknown) => boolean): Shape<T> {
  return {
    check: (value, path) => (accepts(value) ? undefined : mismatch(path, expected, value)),
  };
}

/** A shape with one more rule. `problem` completes the sentence "x ...", or returns undefined. */
export function refined<T>(shape: Shape<T>, problem: (value: T) => string | undefined): Shape<T> {
  return {
    check(value, path) {
      const first = shape.check(value, path);
      if (first !== undefined) return first;
      const second = problem(value as T);
      return second === undefined ? undefined : `${path} ${second}`;
    },
  };
}

export function text(bytesMax: number = textBytesMax): Shape<string> {
  const anyText = matching<string>('a string', (value) => typeof value === 'string');
  return refined(anyText, (value) => {
    const bytes = utf8Length(value);
    return bytes > bytesMax ? `has ${bytes} bytes; the limit is ${bytesMax}` : undefined;
  });
}

/** A key or another name that users choose. */
export const name: Shape<string> = text(nameBytesMax);

export const flag: Shape<boolean> = matching(
  'true or false',
  (value) => typeof value === 'boolean',
);

export function integer(min = 0, max: number = Number.MAX_SAFE_INTEGER): Shape<number> {
  return matching(
    `an integer from ${min} to ${max}`,
    (value) => Number.isInteger(value) && (value as number) >= min && (value as number) <= max,
  );
}

/** For a field whose range the program checks itself, and refuses with a `fail` outcome. */
export const finite: Shape<number> = matching('a finite number', Number.isFinite);

export function numberIn(min: number, max: number): Shape<number> {
  return matching(
    `a number from ${min} to ${max}`,
    (value) => typeof value === 'number' && value >= min && value <= max,
  );
}

export function oneOf<const T>(values: readonly T[]): Shape<T> {
  return matching(choice(values), (value) => values.includes(value as T));
}

export function nullable<T>(shape: Shape<T>): Shape<T | null> {
  return { check: (value, path) => (value === null ? undefined : shape.check(value, path)) };
}

/** A field of `fields` that may be absent. */
export function optional<T>(shape: Shape<T>): Shape<T | undefined> {
  return { check: (value, path) => (value === undefined ? undefined : shape.check(value, path)) };
}

export function list<T>(item: Shape<T>, min = 0, max: number = itemsMax): Shape<readonly T[]> {
  return {
    check(value, path) {
      if (!Array.isArray(value)) return mismatch(path, 'a list', value);
      if (value.length < min || value.length > max)
        return `${path} has ${value.length} items; it must have ${min} to ${max}`;
      return firstProblem(value.entries(), ([at, each]) => item.check(each, `${path}[${at}]`));
    },
  };
}

export function pair<A, B>(first: Shape<A>, second: Shape<B>): Shape<readonly [A, B]> {
  return {
    check(value, path) {
      if (!Array.isArray(value) || value.length !== 2)
        return mismatch(path, 'a list of two items', value);
      return first.check(value[0], `${path}[0]`) ?? second.check(value[1], `${path}[1]`);
    },
  };
}

/** Any JSON value with at most `depthMax` levels of lists and objects. */
export function json(depthMax = 16): Shape<unknown> {
  const scalar = matching(
    depthMax === 0 ? 'a scalar, since the nesting is at its limit' : 'a JSON value',
    (value) => value === null || typeof value === 'boolean' || Number.isFinite(value),
  );
  const inner = depthMax === 0 ? undefined : json(depthMax - 1);
  return {
    check(value, path) {
      if (typeof value === 'string') return text().check(value, path);
      if (inner !== undefined && Array.isArray(value)) return list(inner).check(value, path);
      return (inner !== undefined && isObject(value) ? dictionary(inner) : scalar).check(
        value,
        path,
      );
    },
  };
}

/** An object whose field names users choose (`NamedValues`). */
export function dictionary<T>(
  item: Shape<T>,
  key: Shape<string> = name,
): Shape<{ readonly [name: string]: T }> {
  return {
    check(value, path) {
      if (!isObject(value)) return mismatch(path, 'an object', value);
      const entries = Object.entries(value);
      if (entries.length > itemsMax)
        return `${path} has ${entries.length} fields; the limit is ${itemsMax}`;
      return firstProblem(
        entries,
        ([field, each]) =>
          key.check(field, `a name in ${path}`) ?? item.check(each, `${path}[${shown(field)}]`),
      );
    },
  };
}

/** A shape for each field of T. */
export type FieldShapes<T> = { readonly [Field in keyof T]-?: Shape<T[Field] | undefined> };

/**
 * An object with these fields and no others. An optional field may be undefined. An unknown one may
 * not: a spread would copy it.
 */
export function fields<T>(shapes: FieldShapes<T>): Shape<T> {
  const known = new Map(Object.entries<Shape<unknown>>(shapes));
  return {
    check(value, path) {
      if (!isObject(value)) return mismatch(path, 'an object', value);
      const given = new Map(Object.entries(value));
      const extra = [...given.keys()].find((field) => !known.has(field));
      if (extra === undefined)
        return firstProblem(known, ([field, its]) =>
          its.check(given.get(field), `${path}.${field}`),
        );
      const names = [...known.keys()].join(', ') || 'none';
      return `${path} has the unknown field ${shown(extra)}; its fields are: ${names}`;
    },
  };
}

/** For each `type` of the union T, the shapes of its other fields. */
export type VariantShapes<T extends { readonly type: string }> = {
  readonly [Variant in T as Variant['type']]: FieldShapes<Omit<Variant, 'type'>>;
};

/** A union of objects that differ in their field `type`. */
export function variants<T extends { readonly type: string }>(shapes: VariantShapes<T>): Shape<T> {
  const known = new Map(
    Object.entries<object>(shapes).map(([type, own]) => [
      type,
      fields<object>({ type: oneOf([type]), ...own }),
    ]),
  );
  return {
    check(value, path) {
      if (!isObject(value)) return mismatch(path, 'an object with a field "type"', value);
      const { type } = value;
      const shape = known.get(type as string);
      if (shape === undefined) return mismatch(`${path}.type`, choice([...known.keys()]), type);
      return shape.check(value, /^\w+$/.test(path) ? (type as string) : path);
    },
  };
}

/**
 * An upper bound of the bytes that plain data takes in the runtime's encoding: strings in UTF-8,
 * and 12 bytes for each value's header.
 */
export function sizeOf(value: unknown): number {
  const header = 12;
  if (typeof value === 'string') return header + utf8Length(value);
  if (typeof value !== 'object' || value === null) return header;
  const isCollection = Array.isArray(value) || value instanceof Map || value instanceof Set;
  let size = header;
  for (const part of isCollection ? value : Object.entries(value)) size += sizeOf(part);
  return size;
}

/** An unpaired surrogate counts three bytes, as in `toUtf8`. */
function utf8Length(value: string): number {
  if (!/[\u0080-\uffff]/.test(value)) return value.length;
  let bytes = 0;
  for (let at = 0; at < value.length; at++) {
    const point = value.codePointAt(at) as number;
    bytes += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    if (point >= 0x10000) at++;
  }
  return bytes;
}

/**
 * For a stored field that should be a string: records written before operations were validated may
 * hold any JSON value.
 */
export function asText(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function firstProblem<T>(
  items: Iterable<T>,
  problemOf: (item: T) => string | undefined,
): string | undefined {
  for (const item of items) {
    const problem = problemOf(item);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function choice(values: readonly unknown[]): string {
  return `${values.length === 1 ? '' : 'one of '}${values.map(shown).join(', ')}`;
}

function mismatch(path: string, expected: string, value: unknown): string {
  if (value === undefined) return `${path} is missing; it must be ${expected}`;
  return `${path} must be ${expected}, not ${shown(value)}`;
}

/** Short, however large the value is. */
function shown(value: unknown): string {
  if (typeof value === 'string')
    return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}...` : value);
  if (value === null || typeof value === 'number' || typeof value === 'boolean') return `${value}`;
  if (Array.isArray(value)) return 'a list';
  if (typeof value !== 'object') return `a value of type ${typeof value}`;
  return isObject(value) ? 'an object' : 'an instance of a class';
}
