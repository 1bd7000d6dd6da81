/**
 * `Temporal.Now` on a given clock. Node has it from version 26 on, and earlier behind a flag or
 * from a polyfill.
 */

type Converter = Record<string, (...args: unknown[]) => Converter>;

/**
 * The part of `Temporal` that is used here. Drafts of it have `timeZone` instead of `timeZoneId`.
 */
interface Temporal {
  readonly Now: { timeZoneId?(): unknown; timeZone?(): unknown };
  readonly Instant: { fromEpochMilliseconds(millis: number): Converter };
}

/**
 * The functions that read the clock, apart from `instant`, with the conversion that each applies to
 * a zoned time.
 */
const conversions: Readonly<Record<string, string | undefined>> = {
  zonedDateTime: undefined,
  plainDateTime: 'toPlainDateTime',
  plainDate: 'toPlainDate',
  plainTime: 'toPlainTime',
};

export function globalTemporal(): Temporal | undefined {
  return Reflect.get(globalThis, 'Temporal');
}

export function temporalReadings({ Now }: Temporal): readonly string[] {
  return Object.getOwnPropertyNames(Now).filter(
    (key) => key === 'instant' || key.replace(/ISO$/, '') in conversions,
  );
}

/** The substitutes, by the names of globals.ts. */
export function temporalSubstitutes(now: () => number): Record<string, () => unknown> {
  const instant = (): Converter => globalTemporal()!.Instant.fromEpochMilliseconds(now());
  const zoned = (zone: unknown): Converter => {
    const { Now } = globalTemporal()!;
    return instant().toZonedDateTimeISO!(zone ?? Now.timeZoneId?.() ?? Now.timeZone?.());
  };
  const readings = Object.entries(conversions).flatMap(([name, method]) => {
    const convert = (time: Converter): Converter => (method ? time[method]!() : time);
    return [
      [`Temporal.Now.${name}ISO`, (zone: unknown) => convert(zoned(zone))],
      // Only drafts have these.
      [
        `Temporal.Now.${name}`,
        (calendar: unknown, zone: unknown) => convert(zoned(zone).withCalendar!(calendar)),
      ],
    ];
  });
  return { 'Temporal.Now.instant': instant, ...Object.fromEntries(readings) };
}
