/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'shop.ts abort: !state.open.has(order) => false':
    'without a transaction, nothing is rolled back and no timer is cancelled',
};
