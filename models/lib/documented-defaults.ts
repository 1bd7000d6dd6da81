/** Lets a model check a protocol's default options. */

/**
 * The options without those that equal their documented default. The protocol then takes its own
 * defaults, while the model's properties expect the documented ones.
 */
export function withoutDefaults<Options extends object>(
  options: Options,
  documented: Partial<Options>,
): Partial<Options> {
  const given = Object.entries(options).filter(
    ([name, value]) => documented[name as keyof Options] !== value,
  );
  return Object.fromEntries(given) as Partial<Options>;
}
