/** Automatic mutants that are equivalent to the code, by the keys that `mutants --automatic` prints, each with the reason. */

export const equivalents: Readonly<Record<string, string>> = {
  'store.ts write: [keyName(operation.key), operation.value], [clientName(source), number] => [clientName(source), number], [keyName(operation.key), operation.value]':
    'the two rows have different names, and are written together',
};
