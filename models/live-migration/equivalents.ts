/** Automatic mutants that are equivalent to the code, by the keys that `mutants --automatic` prints, each with the reason. */

const answered = '`read` is tried first, and answers every write whose number is not new';

export const equivalents: Readonly<Record<string, string>> = {
  'store.ts write: [keyName(operation.key), operation.value], [clientName(source), number] => [clientName(source), number], [keyName(operation.key), operation.value]':
    'the two rows have different names, and are written together',
  'store.ts write: number <= lastWriteOf(state, source) => number < lastWriteOf(state, source)':
    answered,
  'store.ts write: number <= lastWriteOf(state, source) => false': answered,
  'store.ts lastWriteOf: valueAt(rows, clientName(instance)) ?? 0 => valueAt(rows, clientName(instance))':
    'request numbers start at 1, so none is at most 0, and none is at most NaN',
  'migrator.ts decide: false => true':
    'only `back` omits the argument, and it never leads to a phase that copies rows',
  'instance.ts instanceProgram.failover: x, y => y, x':
    'of two stores, the next one is the other one in either order',
  'comparison.ts differingRows: ...expected.keys(), ...own.keys() => ...own.keys(), ...expected.keys()':
    'the names are only counted',
};
