/**
 * The test for a consistent cut (Lloyd et al., 4.4; specs/cops-causal/CopsGt.tla). The paper keeps
 * dependencies for a fixed time so that running transactions still find them. Here a write says up
 * to which version its dependencies were collected, and a reply says up to which version it is
 * complete, so safety needs no clock.
 */
import { highestVersions } from './context.ts';
import type { Version, Write } from './message.ts';

export interface Found {
  readonly write: Write;
  readonly covers: Version;
}

export interface Wanted {
  readonly key: string;
  readonly version: Version;
  readonly horizon: Version;
}

/**
 * The keys that must be read again, because another result may depend on a newer version. Empty for
 * a consistent cut.
 */
export function stale(found: readonly Found[]): readonly Wanted[] {
  const required = highestVersions(found.flatMap(({ write }) => write.context.past));
  const horizon = Math.max(...found.map(({ write }) => write.context.horizon));
  return found.flatMap(({ write, covers }) => {
    const version = Math.max(write.version, required.get(write.key) ?? 0);
    const isCurrent = version === write.version && Math.max(covers, version) >= horizon;
    return isCurrent ? [] : [{ key: write.key, version, horizon }];
  });
}
