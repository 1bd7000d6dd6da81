/**
 * A learner's work on one lab, in the browser's storage, which all tabs share. A tab keeps no copy
 * to write back, and each draft has its own key, so a tab changes only what the learner did in it.
 */
import type { Regression } from '../player/check-lab.ts';
import { isEvent } from './address.ts';

export interface Results {
  /** Indexes of the lab's stages. */
  readonly passed: readonly number[];
  /** The latest first. */
  readonly regressions: readonly Regression[];
  /** The learner's module, as it last passed. */
  readonly module?: string | undefined;
}

interface LabRecord extends Results {
  /** By file. Versions up to 0.3.0 stored drafts here. */
  readonly drafts: Readonly<Record<string, string>>;
}

export class Progress {
  readonly #key: string;
  /** What the browser has refused to store, as some private windows do. */
  readonly #unstored = new Map<string, string | null>();

  constructor(lab: string) {
    this.#key = `lockstep ${lab}`;
  }

  get isStored(): boolean {
    return this.#unstored.size === 0;
  }

  get results(): Results {
    return this.#record();
  }

  setResults(results: Partial<Results>): void {
    this.#set(this.#key, JSON.stringify({ ...this.#record(), ...results }));
  }

  draft(file: string): string | undefined {
    return this.#get(`${this.#key} ${file}`) ?? this.#record().drafts[file];
  }

  setDraft(file: string, text: string): void {
    this.#set(`${this.#key} ${file}`, text);
  }

  discardDraft(file: string): void {
    const { drafts, ...results } = this.#record();
    const others = Object.entries(drafts).filter(([name]) => name !== file);
    this.#set(this.#key, JSON.stringify({ ...results, drafts: Object.fromEntries(others) }));
    this.#set(`${this.#key} ${file}`, null);
  }

  /** All pages from disk may share one storage, so it can contain anything. */
  #record(): LabRecord {
    try {
      const { drafts, passed, regressions, module }: LabRecord = JSON.parse(
        this.#get(this.#key) ?? '',
      );
      return {
        drafts: Object.fromEntries(
          Object.entries(drafts).filter(([, text]) => typeof text === 'string'),
        ),
        module: typeof module === 'string' ? module : undefined,
        passed: passed.filter(Number.isInteger),
        regressions: regressions.filter(
          (run) => Array.isArray(run?.events) && run.events.every(isEvent),
        ),
      };
    } catch {
      return { drafts: {}, passed: [], regressions: [] };
    }
  }

  #get(key: string): string | null {
    if (this.#unstored.has(key)) return this.#unstored.get(key) ?? null;
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  }

  #set(key: string, text: string | null): void {
    try {
      if (text === null) localStorage.removeItem(key);
      else localStorage.setItem(key, text);
      this.#unstored.delete(key);
    } catch {
      this.#unstored.set(key, text);
    }
  }
}
