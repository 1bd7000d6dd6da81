/** Refuses the runtimes that lack the parts of Node on which control of the process rests. */

/** Throws in Bun, which imitates Node's modules but does not call the hooks of `async_hooks`. */
export function requireNode(): void {
  if (process.versions.bun === undefined) return;
  throw new Error(
    'lockstep/concurrent needs Node 20.19 or later, and this process is Bun. It follows asynchronous work through the hooks of node:async_hooks, which Bun does not call. ' +
      'Run this test with node, or with a test runner on Node, as in `npx vitest run`. Bun can still install the package.',
  );
}
