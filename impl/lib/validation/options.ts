/** Checks of a protocol's options. */

/** Throws RangeError, naming the option, unless each is a positive integer or `Infinity`. */
export function checkPositive(options: Readonly<Record<string, number>>): void {
  for (const [name, value] of Object.entries(options)) {
    if (!(value >= 1) || Math.floor(value) !== value)
      throw new RangeError(`${name} must be a whole number, and at least 1`);
  }
}

/**
 * Throws RangeError, naming the option, unless each is above 0. A timer may last a fraction of a
 * tick.
 */
export function checkDurations(options: Readonly<Record<string, number>>): void {
  for (const [name, value] of Object.entries(options))
    if (!(value > 0)) throw new RangeError(`${name} must be above 0`);
}

/** Throws RangeError, naming the option, unless each is 0 or more. */
export function checkNonNegative(options: Readonly<Record<string, number>>): void {
  for (const [name, value] of Object.entries(options))
    if (!(value >= 0)) throw new RangeError(`${name} must be at least 0`);
}

/** Throws RangeError, naming the option, unless it has one of these values. */
export function checkChoice<T extends string>(name: string, value: T, choices: readonly T[]): void {
  if (!choices.includes(value))
    throw new RangeError(`${name} must be one of: ${choices.join(', ')}`);
}
