/** What `lockstep/concurrent` means for the examples in a checkout, where dist/ may not have been built. */
export * from '../concurrent/concurrent.ts';
