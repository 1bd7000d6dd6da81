/** Automatic mutants that do not change the behaviour, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  "balancer.ts heartbeat: send({ type: 'Announce', source, dest: routerName }), send({ type: 'Poll', source, dest: c...fe4e5ef6 => send({ type: 'Poll', source, dest: controllerName, generation: pool.generation }), send({ ...8b94cb84":
    'the two messages go to different nodes',
  'balancer.ts known: tracked.get(flow), halfOpen.find((entry) => entry.flow === flow) => halfOpen.find((entry) => entry.flow === flow), tracked.get(flow)':
    'a flow becomes half-open only if its tracked entry is void, and a void entry stays void',
  'controller.ts controllerProgram.start: active.toSorted() => active':
    '`wanted` is used only as a set',
  'controller.ts controllerProgram.start: ...published(state.pool, balancers), ...probes => ...probes, ...published(state.pool, balancers)':
    'the pools and the probes go to different nodes',
  'controller.ts updated: ...others, backend => backend, ...others':
    'the list is sorted afterwards',
  'l4-load-balancer.ts l4LoadBalancer: [[controllerName], commands], [clients, packets] => [clients, packets], [[controllerName], commands]':
    'the controller is not a client',
  'router.ts announce: ...router.routes, balancer => balancer, ...router.routes':
    'the routes are sorted afterwards',
};
