/** The usual networks and faults of exhaustive scopes. */
export const reliable = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 60_000,
} as const;

/** One node may crash once, between two steps or within one. */
export const oneCrash = {
  faults: ['crash', 'crash in the middle of a step'],
  crashesMax: 1,
} as const;

export const crashing = { ...reliable, ...oneCrash } as const;
