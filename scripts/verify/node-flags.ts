/**
 * How Node is started where every core is busy with short runs. Node 20 optimizes a function early, and copies into it much
 * of what it calls, for its compiler has a thread of its own; without a free core that takes from the run what it should
 * give, a quarter of `verify`. Newer ones have a quick compiler between, and know no such flags. bin/lockstep.js explains
 * the last flag. It is repeated here for the tests, which do not start there.
 */
const [v8 = 0] = process.versions.v8.split('.').map(Number);

export const nodeFlags: readonly string[] =
  v8 < 12
    ? [
        '--interrupt-budget=500000',
        '--max-inlined-bytecode-size-cumulative=250',
        '--max-valid-polymorphic-map-count=12',
      ]
    : [];

/** Those of this process, for another one of ours: what is loaded beforehand is looked for from the working folder. */
export function inheritedFlags(flags: readonly string[] = process.execArgv): readonly string[] {
  const loads = /^(--import|--require|-r|--loader|--experimental-loader)$/;
  return flags.filter(
    (flag, index) => !loads.test(flag.replace(/=.*/, '')) && !loads.test(flags[index - 1] ?? ''),
  );
}
