/**
 * What `lockstep/model` means to the bundled models in a checkout (see package.json in this
 * folder). Node does not let `exports` point outside the folder, so this file forwards.
 */
export * from '../harness/model-api.ts';
