/**
 * What `lockstep/model` means for the examples in a checkout, where dist/ may not have been built.
 */
export * from '../harness/model-api.ts';
