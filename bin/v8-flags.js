/**
 * All V8 tuning flags. A flag stays only if it saves about 10 % of CPU time in paired runs of
 * `lockstep verify saga --fresh --jobs 1`, or of the main thread's time in `lockstep check`. Node
 * 22 and later have a fast mid-tier compiler and get only the WebAssembly flag.
 */
const isNode20 = Number.parseInt(process.versions.v8, 10) < 12;

// Optimizing the TLA+ parser's largest function takes half a second and delays the exit. No
// specification is long enough to repay that.
const wasmFlag = '--wasm-tiering-budget=2000000000';

/** For `lockstep check`, whose search repays full inlining. */
export const checkFlags = [
  wasmFlag,
  // Values have more than four classes, so reading `tag` or `id` would otherwise be megamorphic.
  ...(isNode20 ? ['--max-valid-polymorphic-map-count=10'] : []),
];

/** For every other Lockstep process. */
export const commandFlags = [
  wasmFlag,
  // Limits inlining. Most searches end before aggressive inlining pays off.
  ...(isNode20 ? ['--max-inlined-bytecode-size-cumulative=250'] : []),
];

/** For workers, cluster nodes and tests, which keep every core busy. */
export const workerFlags = [
  ...commandFlags,
  // Delays optimization. With all cores busy, background compilation slows the run.
  ...(isNode20 ? ['--interrupt-budget=500000'] : []),
];
