/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

export const equivalents: Readonly<Record<string, string>> = {
  'circuits.ts admit: 1 => 2': 'epochs are only compared for equality, so any increment will do',
  'circuits.ts admit: asked + 1 => asked - 1':
    'numbers that go down differ from each other as well',
  'circuits.ts noCircuits: 0 => 1': 'with which number epochs begin does not matter',
};
