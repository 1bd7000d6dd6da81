/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'view.ts draw: random / size => random * size': 'the later draws differ, but are still random',
  'view.ts choose: costOf(one) < costOf(best as NodeId) => (costOf(one) <= costOf(best as NodeId))':
    'of two backends with the same load either may be chosen',
};
