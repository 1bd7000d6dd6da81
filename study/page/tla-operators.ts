/**
 * The notation of TLA+ that the specifications use, for tooltips and for the table in "How to read
 * TLA+".
 */

/** Each row has its symbols, an example, and the meaning. */
export const operators: readonly (readonly [symbols: string, example: string, meaning: string])[] =
  [
    ['==', 'Quorum == 2', 'is defined as'],
    ['/\\', 'a /\\ b', 'and; aligned in a column, a list of things that must all hold'],
    ['\\/', 'a \\/ b', 'or; aligned in a column, a list of alternatives'],
    ['~', '~ready', 'not'],
    ['=>', 'a => b', 'implies: if the left side holds, so does the right'],
    ['<=>', 'a <=> b', 'if and only if'],
    ['#', 'x # y', 'is not equal to'],
    ["'", "x' = x + 1", 'the value after this step'],
    ['UNCHANGED', 'UNCHANGED x', 'these variables keep their values in this step'],
    ['ENABLED', 'ENABLED A', 'the action could be taken in this state'],
    ['\\in', 'x \\in S', 'is an element of the set'],
    ['\\notin', 'x \\notin S', 'is not an element of the set'],
    ['\\A', '\\A x \\in S : P', 'for all'],
    ['\\E', '\\E x \\in S : P', 'there exists; in an action, any such value may be chosen'],
    ['CHOOSE', 'CHOOSE x \\in S : P', 'one fixed value for which the condition holds'],
    ['\\cup \\union', 'S \\cup T', 'the union of two sets'],
    ['\\cap \\intersect', 'S \\cap T', 'the intersection of two sets'],
    ['\\subseteq', 'S \\subseteq T', 'is a subset of'],
    ['\\', 'S \\ T', 'the elements of the first set that are not in the second'],
    ['SUBSET', 'SUBSET S', 'the set of all subsets'],
    ['UNION', 'UNION {S, T}', 'the union of a set of sets'],
    ['\\X', 'S \\X T', 'the set of all pairs'],
    ['..', '1..n', 'the integers from the first to the last'],
    ['|->', '[x \\in S |-> 0]', 'maps to: builds a function, or the field of a record'],
    ['->', '[S -> T]', 'the set of all functions from S to T; after CASE, "then"'],
    ['DOMAIN', 'DOMAIN f', 'the keys of a function'],
    [
      'EXCEPT',
      '[f EXCEPT ![k] = v]',
      'a copy of the function or record, with these entries replaced',
    ],
    ['@', '![k] = @ + 1', 'in EXCEPT, the old value of the entry'],
    [':>', 'k :> v', 'the function with a single entry'],
    ['@@', 'f @@ g', 'merges two functions; the left one wins'],
    ['<< >>', '<<1, 2, 3>>', 'a sequence or tuple; its indices start at 1'],
    ['\\o', 's \\o t', 'joins two sequences'],
    ['\\div', 'a \\div b', 'integer division'],
    ['IF THEN ELSE', 'IF c THEN a ELSE b', 'a conditional expression'],
    ['CASE OTHER', 'CASE c -> a [] OTHER -> b', 'chooses by the condition that holds'],
    ['LET IN', 'LET n == 1 IN n + n', 'local definitions'],
    ['[]', '[]P', 'always: in every state; after CASE, the next alternative'],
    ['<>', '<>P', 'eventually: now or in some later state'],
    ['~>', 'P ~> Q', 'leads to: whenever P holds, Q holds then or later'],
    ['WF_', 'WF_vars(A)', 'weak fairness: an action that stays enabled is eventually taken'],
    [
      'SF_',
      'SF_vars(A)',
      'strong fairness: an action that is enabled again and again is eventually taken',
    ],
    ['CONSTANT CONSTANTS', 'CONSTANT Node', 'a parameter, which a configuration sets'],
    ['VARIABLE VARIABLES', 'VARIABLE log', 'a part of the state'],
    ['EXTENDS', 'EXTENDS Naturals', 'includes the definitions of other modules'],
    [
      'INSTANCE',
      'M == INSTANCE Other',
      'another module, with its variables replaced by expressions',
    ],
  ];

const meanings = new Map(
  operators.flatMap(([symbols, , meaning]) =>
    symbols.split(' ').map((each) => [each, meaning] as const),
  ),
);

export function meaningOf(symbol: string): string | undefined {
  return meanings.get(symbol);
}

/** Matches any of the symbols, and prefers the longest. It has no groups. */
export const operatorPattern = new RegExp(
  [...meanings.keys()]
    .sort((a, b) => b.length - a.length)
    .map((symbol) => {
      const escaped = symbol.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
      if (symbol === '\\') return '\\\\[A-Za-z]*';
      return `${/^\w/.test(symbol) ? '\\b' : ''}${escaped}${/[A-Za-z]$/.test(symbol) ? '\\b' : ''}`;
    })
    .join('|'),
);
