/**
 * A background task may take a repetition's job while the race still runs, as a fast worker does.
 * The job is then out of the rollback's reach. So the rest of that task is marked, and its
 * statements get a label with which they run before the race's last restore.
 */
import { AsyncLocalStorage } from 'node:async_hooks';

/** Holds the number of the race in which the running task has taken a job. */
const takers = new AsyncLocalStorage<number>();
let raceNumber = 0;
let lastRaceWithTaker: number | undefined;

export function noteHandOver(): void {
  lastRaceWithTaker = raceNumber;
  takers.enterWith(raceNumber);
}

export const hasHandedOver = (): boolean => lastRaceWithTaker === raceNumber;

export const hasTakenJob = (): boolean => takers.getStore() === raceNumber;

export function endHandOvers(): void {
  raceNumber++;
}
