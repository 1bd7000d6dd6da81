/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

const lastCounts = 'only the last record is read, and keeping one more still bounds the disk';

export const equivalents: Readonly<Record<string, string>> = {
  'proxy.ts proxyProgram.compacted: 1 => 2': lastCounts,
  'store.ts storeProgram.compacted: 1 => 2': lastCounts,
  'control-plane.ts controlPlaneProgram.compacted: 1 => 2': lastCounts,
};
