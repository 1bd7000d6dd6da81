/**
 * Timers with a subject are named `flush page 1`: what is due, a space, and the subject as it is,
 * spaces included.
 */
export function timerParts(timer: string): readonly [what: string, subject: string] {
  const space = timer.indexOf(' ');
  return space < 0 ? [timer, ''] : [timer.slice(0, space), timer.slice(space + 1)];
}
