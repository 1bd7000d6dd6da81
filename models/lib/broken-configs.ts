/** Bugs that are planted only in the specification. */
import type { Model } from 'lockstep/model';

/** Entries for `configs`, from each configuration to the property that it must violate. Only a thorough run checks them. */
export function brokenConfigs(violations: Readonly<Record<string, string>>): Model['configs'] {
  return Object.entries(violations).map(([file, violation]) => ({
    file,
    expect: { violation },
    thoroughOnly: true,
  }));
}
