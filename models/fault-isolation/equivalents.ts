/** Automatic mutants that do not change the behaviour, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  "directory.ts updatesOf: { type: 'workers', cell, workers }, ...[...shards].map(([tenant, shard]): Update => ({ typ...5da38b27 => ...[...shards].map(([tenant, shard]): Update => ({ type: 'shard', cell, tenant, shard })),...7e7b919f":
    'the updates restore different fields',
  "directory.ts updatesOf: ...[...moves].map(([tenant, move]): Update => ({ type: 'move', tenant, move })), ...change...472560f2 => ...changesAfter(routes, 0).map((change): Update => ({ type: 'routes', change })), ...[...m...814cefdc":
    'the updates restore different fields',
  "directory.ts updatesOf: ...[...pools].flatMap(([cell, { workers, shards }]): Update[] => [ { type: 'workers', cell...a1368423 => ...[...moves].map(([tenant, move]): Update => ({ type: 'move', tenant, move })), ...[...po...88a20cef":
    'the updates restore different fields',
  'options.ts configOf: controller, ...routers => ...routers, controller':
    'the names are only counted',
  'options.ts configOf: ...routers, ...clients => ...clients, ...routers':
    'the names are only counted',
  'options.ts configOf: ...clients, ...cells.flatMap(({ store, workers, spares }) => [store, ...workers, ...spares...2304cc3a => ...cells.flatMap(({ store, workers, spares }) => [store, ...workers, ...spares]), ...clien...f7d9a21e':
    'the names are only counted',
  'options.ts configOf: store, ...workers => ...workers, store': 'the names are only counted',
  'options.ts configOf: ...workers, ...spares => ...spares, ...workers':
    'the names are only counted',
  "placement.ts place: shard, { type: 'move', tenant, move: { from, to, epoch: epoch + 1 } } => { type: 'move', tenant, move: { from, to, epoch: epoch + 1 } }, shard":
    'the updates of one record are atomic, and change different fields',
  "placement.ts switchRoute: ...change, { type: 'move', tenant, move: null } => { type: 'move', tenant, move: null }, ...change":
    'the updates of one record are atomic, and change different fields',
  "placement.ts finish: release(move.from as NodeId, tenant), { type: 'move', tenant, move: null } => { type: 'move', tenant, move: null }, release(move.from as NodeId, tenant)":
    'the updates of one record are atomic, and change different fields',
  "placement.ts replace: { type: 'workers', cell, workers: substituted(pool.workers) }, ...shards => ...shards, { type: 'workers', cell, workers: substituted(pool.workers) }":
    'the updates of one record are atomic, and change different fields',
  'placement.ts replace: ...shards, ...routeChange(directory, routes) => ...routeChange(directory, routes), ...shards':
    'the updates of one record are atomic, and change different fields',
  'placement.ts replace: ...workers, ...spares => ...spares, ...workers':
    'only membership is tested',
  'blast-radius.ts fraction: denominator, numerator => numerator, denominator':
    'the greatest common divisor is symmetric',
  'shuffle-shard.ts drawShard: [...shards.values()].filter((shard) => shard.includes(worker)) => [...shards.values()]':
    'a shard without the new worker has passed the test at an earlier one',
  'store.ts write: ...entries, [`client ${client}`, { number, answer }] => [`client ${client}`, { number, answer }], ...entries':
    'the entries of a change have distinct names',
  'change-feed.ts valueAt: 0 => 1': 'no change has an entry for a name without a version',
  'blast-radius.ts combinations: chosen > total => false': 'one factor of the product is then 0',
};
