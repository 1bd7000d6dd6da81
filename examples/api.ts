/**
 * What `lockstep` and `lockstep/concurrent` mean for the examples in a checkout, where dist/ may
 * not have been built.
 */
export * from '../concurrent/concurrent.ts';
export * from '../harness/system.ts';
