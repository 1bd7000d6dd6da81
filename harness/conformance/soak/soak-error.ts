/**
 * A mistake in a model's `soak` or in the options of a soak. A fault of the protocol is a result,
 * not this error.
 */
export class SoakError extends Error {
  override readonly name = 'SoakError';
}
