/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

export const equivalents: Readonly<Record<string, string>> = {
  'table.ts emptyTable: 1 => 2':
    'versions are compared and never counted: any number will do for the first one',
  'table.ts emptyTable: 1 => 0': 'a server without a schema behaves as in the first version',
  'change.ts publish: indexOf => lastIndexOf': 'every stage is there once',
  'schema-evolution.ts schemaEvolution: store, runner => runner, store':
    'nodes are known by their names, and not by their places',
  'server.ts change: drops && was !== null => (was !== null)':
    'as long as a server may have no index, there is no entry that it could drop',
  "store.ts keysOf: by === 'index' => false":
    'the index and the table give the same answer, which is the guarantee',
};
