/** A learner's work on one lab, in the browser's storage. */
import type { Regression } from '../player/check-lab.ts';
import { isEvent } from './address.ts';

export interface Progress {
  /** By file. */
  drafts: Record<string, string>;
  /** Stages, counted from 0. */
  passed: readonly number[];
  /** The latest first. */
  regressions: readonly Regression[];
}

const keyOf = (lab: string): string => `lockstep ${lab}`;

/** All pages from disk may share one storage, so it can contain anything. */
export function readProgress(lab: string): Progress {
  try {
    const { drafts, passed, regressions }: Progress = JSON.parse(
      localStorage.getItem(keyOf(lab)) ?? '',
    );
    return {
      drafts: Object.fromEntries(
        Object.entries(drafts).filter(([, text]) => typeof text === 'string'),
      ),
      passed: passed.filter(Number.isInteger),
      regressions: regressions.filter(
        (run) => Array.isArray(run?.events) && run.events.every(isEvent),
      ),
    };
  } catch {
    return { drafts: {}, passed: [], regressions: [] };
  }
}

/** Returns false if the browser refuses, as some private windows do. */
export function storeProgress(lab: string, progress: Progress): boolean {
  try {
    localStorage.setItem(keyOf(lab), JSON.stringify(progress));
    return true;
  } catch {
    return false;
  }
}
