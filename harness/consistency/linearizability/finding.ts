/** The result of a specialised algorithm. Indices refer to the history that it was given. */
export type Finding =
  | { readonly type: 'order'; readonly order: readonly number[] }
  /**
   * `core`: operations that contradict each other whatever the others did. `stuck`: the one that
   * cannot be linearized.
   */
  | { readonly type: 'none'; readonly stuck: number; readonly core: readonly number[] };
