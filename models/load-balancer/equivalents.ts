/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'backend.ts deregister: ...state.deregistered, balancer => balancer, ...state.deregistered':
    '`deregistered` is used only as a set',
  "backend.ts backendProgram.compacted: ...(gone ? [{ type: 'removed' } as const] : []), ...deregistered.map((balancer) => ({ type...2d431c8c => ...deregistered.map((balancer) => ({ type: 'deregistered', balancer }) as const), ...(gone...756821c2":
    'the two kinds of records are read independently',
  'view.ts draw: random / size => random * size': 'the later draws differ, but are still random',
  'view.ts choose: costOf(one) < costOf(best as NodeId) => (costOf(one) <= costOf(best as NodeId))':
    'of two backends with the same load either may be chosen',
};
