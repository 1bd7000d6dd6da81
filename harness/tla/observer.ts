/** Callbacks for a caller that reports the phases of a check while it runs. */
import type { SearchProgress, SearchResult } from './explore/search-result.ts';
import type { Specification } from './specification.ts';

export interface CheckObserver {
  /** Called before anything is evaluated. */
  readonly onStart: (spec: Specification) => void;
  /** A breadth-first search makes the first call when it has computed the initial states. */
  readonly onProgress: (progress: SearchProgress) => void;
  /** Called when the search has ended, before temporal properties are checked. */
  readonly onSearched: (found: SearchResult) => void;
}

interface Observable {
  readonly observer?: CheckObserver | undefined;
  readonly onProgress?: (progress: SearchProgress) => void;
}

/** Notifies the observer of the start, and returns options whose `onProgress` notifies it too. */
export function startObserved<Options extends Observable>(
  spec: Specification,
  options: Options,
): Options {
  const { observer } = options;
  if (observer === undefined) return options;
  observer.onStart(spec);
  const onProgress = (progress: SearchProgress): void => {
    options.onProgress?.(progress);
    observer.onProgress(progress);
  };
  return { ...options, onProgress };
}
