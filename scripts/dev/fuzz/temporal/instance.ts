/**
 * A system under a refinement mapping: u and w stand for expressions in x and y, and the
 * instantiated module's steps are listed. Its fairness refers to the next values of u and w,
 * whatever the next values of x and y could be.
 */
import type { Choices } from '../choices.ts';

export type Subscript = 'x' | 'y' | 'vars';

export interface Seen {
  readonly u: number;
  readonly w: number;
  /** Over 2u + w. */
  readonly steps: readonly (readonly [from: number, to: number])[];
  /** How a step is written (`stepText`), and how the module is instantiated. */
  readonly writing: number;
  readonly instance: 'plain' | 'parametrised' | 'nested' | 'by name';
}

interface Mapping {
  readonly text: string;
  readonly of: (x: number, y: number) => number;
}

/** Values of u are 0 to 2, those of w 0 and 1. `k` is 0 where the instance has a parameter. */
const mappingsOfU: readonly Mapping[] = [
  { text: 'x', of: (x) => x },
  { text: '2 - x', of: (x) => 2 - x },
  { text: '(x + y) % 3', of: (x, y) => (x + y) % 3 },
  { text: 'IF y = 0 THEN x ELSE 0', of: (x, y) => (y === 0 ? x : 0) },
  { text: 'CASE x = 1 -> 2 [] OTHER -> y', of: (x, y) => (x === 1 ? 2 : y) },
  { text: "LET moved == x' # x IN x", of: (x) => x },
  {
    text: '[[i \\in 0..1 |-> x] EXCEPT ![0] = 1 - (@ % 2)][y]',
    of: (x, y) => (y === 0 ? 1 - (x % 2) : x),
  },
];
const mappingsOfW: readonly Mapping[] = [
  { text: 'y', of: (_, y) => y },
  { text: '1 - y', of: (_, y) => 1 - y },
  { text: 'x % 2', of: (x) => x % 2 },
  { text: 'IF x = 2 THEN 1 ELSE y', of: (x, y) => (x === 2 ? 1 : y) },
  { text: 'IF {x} = {y} THEN 0 ELSE 1', of: (x, y) => (x === y ? 0 : 1) },
];

/** The instantiated module's view of state 2x + y. */
export function seenOf({ u, w }: Seen, state: number): number {
  const x = state >> 1;
  const y = state & 1;
  return 2 * (mappingsOfU[u] as Mapping).of(x, y) + (mappingsOfW[w] as Mapping).of(x, y);
}

export function makeSeen(choices: Choices, taken: readonly (readonly [number, number])[]): Seen {
  const seen: Seen = {
    u: choices.below(mappingsOfU.length),
    w: choices.below(mappingsOfW.length),
    steps: [],
    writing: choices.below(writings.length),
    instance: choices.oneOf(['plain', 'parametrised', 'nested', 'by name'] as const),
  };
  // Mostly steps that the system takes, so that some fairness conditions hold.
  const images = taken
    .filter(() => !choices.rarely(4))
    .map(([from, to]) => [seenOf(seen, from), seenOf(seen, to)] as const);
  const others = choices.many(1, 3, () => [choices.below(6), choices.below(6)] as const);
  return { ...seen, steps: [...images, ...others] };
}

/** Steps from (u, w) to (a, b), in the forms that users write. */
const writings: readonly ((pairs: readonly Pair[]) => string)[] = [
  (pairs) =>
    `\\E t \\in {${pairs.map((pair) => `<<${pair.join(', ')}>>`).join(', ')}} : u = t[1] /\\ w = t[2] /\\ u' = t[3] /\\ w' = t[4]`,
  (pairs) =>
    pairs
      .map(([u, w, a, b]) => {
        const stays = w === b ? 'UNCHANGED w' : `w' = ${b}`;
        return `(u = ${u} /\\ w = ${w} /\\ u' \\in {${a}} /\\ ${stays})`;
      })
      .join(' \\/ '),
  (pairs) =>
    pairs
      .map(
        ([u, w, a, b]) =>
          `(LET go(n) == u' = n  rest == w' = ${b} IN u = ${u} /\\ w = ${w} /\\ go(${a}) /\\ rest)`,
      )
      .join(' \\/ '),
  (pairs) =>
    pairs
      .map(([u, w, a, b]) => `(IF u = ${u} THEN w = ${w} /\\ u' = ${a} /\\ w' = ${b} ELSE FALSE)`)
      .join(' \\/ '),
  (pairs) =>
    pairs
      .map(
        ([u, w, a, b]) =>
          `(CASE u = ${u} /\\ w = ${w} -> u' = ${a} /\\ w' = ${b} [] OTHER -> FALSE)`,
      )
      .join(' \\/ '),
  (pairs) =>
    pairs
      .map(
        ([u, w, a, b]) =>
          `(\\E f \\in {[[i \\in 0..1 |-> u] EXCEPT ![1] = w]} : f[0] = ${u} /\\ f[1] = ${w} /\\ u' = ${a} /\\ w' = ${b})`,
      )
      .join(' \\/ '),
];

type Pair = readonly [u: number, w: number, a: number, b: number];

const subscripts: readonly Subscript[] = ['vars', 'x', 'y'];
/** The module's own names for the subscripts. */
export const names: Readonly<Record<Subscript, string>> = { vars: 'both', x: 'u', y: 'w' };

/**
 * The modules that the system needs before its own variables, and the definition of `S` behind
 * them.
 */
export function seenText(seen: Seen): { readonly modules: string; readonly instance: string } {
  const pairs = seen.steps.map(([from, to]): Pair => [from >> 1, from & 1, to >> 1, to & 1]);
  const step = (writings[seen.writing] as (typeof writings)[number])(pairs);
  const u = (mappingsOfU[seen.u] as Mapping).text;
  const w = (mappingsOfW[seen.w] as Mapping).text;
  const conditions = subscripts
    .map((each) => names[each])
    .flatMap((name) => [
      `Weak_${name} == WF_${name}(Step)`,
      `Strong_${name} == SF_${name}(Step)`,
      `Can_${name} == ENABLED <<Step>>_${name}`,
      `Again_${name} == []<><<Step>>_${name}`,
    ]);
  const module = `---- MODULE Seen ----
EXTENDS Naturals
VARIABLES u, w
both == <<u, w>>
Step == ${step}
${conditions.join('\n')}
Refined == [][Step]_both /\\ WF_both(Step)
====
`;
  const given = `WITH u <- ${u}, w <- ${w}`;
  switch (seen.instance) {
    case 'plain':
      return { modules: module, instance: `S == INSTANCE Seen ${given}` };
    case 'parametrised':
      return { modules: module, instance: `S(k) == INSTANCE Seen WITH u <- k + (${u}), w <- ${w}` };
    case 'by name':
      return { modules: module, instance: `u == ${u}\nw == ${w}\nS == INSTANCE Seen` };
    case 'nested':
      return {
        modules: `${module}---- MODULE Between ----\nEXTENDS Naturals\nVARIABLES x, y\nI == INSTANCE Seen ${given}\n====\n`,
        instance: 'S == INSTANCE Between WITH x <- 0 + x, y <- y',
      };
  }
}

/** The system's name for a definition of the module. */
export function calledSeen({ instance }: Seen, definition: string): string {
  const path = { plain: 'S', parametrised: 'S(0)', 'by name': 'S', nested: 'S!I' }[instance];
  return `${path}!${definition}`;
}
