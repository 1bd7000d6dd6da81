/**
 * Vector clocks (Fidge 1988, Mattern 1989): one event happened before another exactly if its vector
 * is less. A vector has a number for each process, which says how many events of that process are
 * known. A process that forgot its own number would give two events the same name, so the vector
 * must survive a restart.
 */
export type VectorClock = readonly number[];

/** Before the first event. */
export function firstVector(processes: number): VectorClock {
  return Array.from({ length: processes }, () => 0);
}

/**
 * The vector of the next event of the process with this index. `heard`: the vector of the received
 * message, if any.
 */
export function vectorAfter(last: VectorClock, place: number, heard = last): VectorClock {
  return last.map((count, at) => Math.max(count, heard[at] as number) + (at === place ? 1 : 0));
}

/**
 * Whether the event with the first vector is the event with the second one, or happened after it.
 * If neither of two events knows of the other, they are concurrent.
 */
export function knowsOf(one: VectorClock, other: VectorClock): boolean {
  return one.every((count, at) => count >= (other[at] as number));
}
