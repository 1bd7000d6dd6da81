/**
 * Generates a random action twice: plain, and with subexpressions moved into LET definitions,
 * arguments and instance substitutions. All of these mean substitution, so both texts have the same
 * steps.
 */
import fc from 'fast-check';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { Choices } from '../../../../scripts/dev/fuzz/choices.ts';

await loadGrammar(grammarFiles);

/** A text whose `$` stand for its parts. */
interface Term {
  readonly text: string;
  readonly parts: readonly Term[];
  /** `target` is the variable of an assignment, and `action` a formula that may assign. */
  readonly role: 'value' | 'action' | 'target';
}

const term =
  (role: Term['role']) =>
  (text: string, ...parts: Term[]): Term => ({ text, parts, role });
const value = term('value');
const action = term('action');
const target = term('target');

function print({ text, parts }: Term): string {
  let i = 0;
  return parts.length === 0 ? text : `(${text.replace(/\$/g, () => print(parts[i++] as Term))})`;
}

function plainFormula(choices: Choices, isInitial: boolean): Term {
  const pick = (depth: number, leaf: () => Term, ...others: (() => Term)[]): Term =>
    depth <= 0 ? leaf() : choices.oneOf([leaf, ...others])();
  const number = (depth: number, primes: boolean): Term =>
    primes && choices.rarely(2)
      ? value("$'", number(depth, false))
      : pick(
          depth,
          () => value(choices.oneOf(['x', 'y', 'x', '1'])),
          () => value('($ + $) % 3', number(depth - 1, primes), number(depth - 1, primes)),
          () =>
            value(
              String.raw`CHOOSE i \in 0..2 : i = $`.replace(/\bi(?= )/g, choices.fresh('i')),
              number(depth - 1, primes),
            ),
          () => value('IF $ THEN $ ELSE 0', formula(depth - 1, primes), number(0, primes)),
        );
  const formula = (depth: number, primes: boolean): Term =>
    pick(
      depth,
      () => value(choices.oneOf(['$ = $', '$ < $']), number(depth, primes), number(0, primes)),
      () => value(String.raw`$ \/ ~$`, formula(depth - 1, primes), formula(depth - 1, primes)),
      () => value('ENABLED $', step(depth - 1)),
      () => value('$ <=> ENABLED $', formula(0, primes), step(depth - 1)),
      ...(primes
        ? [
            () => value("$'", formula(depth, false)),
            () => value('~UNCHANGED $', number(depth - 1, false)),
            () => value('~$', step(depth - 1)),
          ]
        : []),
    );
  const assignment = (name: string, depth: number): Term =>
    pick(
      1,
      () => action(String.raw`$' \in 0..2`, target(name)),
      () => action('$ = $', target("$'", target(name)), number(depth, false)),
      () =>
        action(
          String.raw`$' \in {2, $}`,
          target(name),
          name === 'y' ? value("x'") : number(0, false),
        ),
      () => action('UNCHANGED $', target(name)),
    );
  const step = (depth: number): Term => {
    const guarded = (): Term =>
      action(
        String.raw`$ /\ $ /\ $`,
        assignment('x', 0),
        assignment('y', depth),
        formula(depth, true),
      );
    const variables = target('<<$, $>>', target('x'), target('y'));
    return pick(
      depth,
      guarded,
      guarded,
      guarded,
      () => action(String.raw`$ /\ $`, formula(depth - 1, false), step(depth - 1)),
      () => action(choices.oneOf(['[$]_($)', '<<$>>_($)']), step(depth - 1), variables),
      () =>
        action(
          choices.oneOf([String.raw`$ \/ $`, String.raw`$ \cdot $`]),
          step(depth - 1),
          step(depth - 1),
        ),
    );
  };
  if (!isInitial) return step(2 + choices.below(2));
  const any = (name: string): Term => action(String.raw`$ \in 0..2`, target(name));
  return action(String.raw`$ /\ $ /\ $`, any('x'), any('y'), formula(2, false));
}

/**
 * Definitions, the expression that uses them, and the name that BODY has for PART. `#` makes names
 * unique.
 */
type Form = readonly [definitions: string, use: string, name: string];

const recursion = (name: string, next: string, parameter: string, body: string): string =>
  `${name}(n#, ${parameter}) == IF n# = 0 THEN ${body} ELSE ${next}(n# - 1, v#)`;

const forms: readonly Form[] = [
  ['D# == PART', 'BODY', 'D#'],
  ['D#(n#) == PART', 'BODY', 'D#(0)'],
  ['D#(v#) == BODY', 'D#(PART)', 'v#'],
  ['D#(v#) == BODY  E#(v#) == D#(v#)', 'E#(PART)', 'v#'],
  ['D#(v#(_)) == BODY', 'D#(LAMBDA n# : PART)', 'v#(0)'],
  ['D#(v#(_)) == BODY  E#(n#) == PART', 'D#(E#)', 'v#(0)'],
  ['D#(f#(_), w#) == f#(w#)', 'D#(LAMBDA v# : BODY, PART)', 'v#'],
  ['D#(f#(_)) == f#(PART)  E#(v#) == BODY', 'D#(E#)', 'v#'],
  [`RECURSIVE D#(_, _)  ${recursion('D#', 'D#', 'v#', 'PART')}`, 'BODY', 'D#(1, 0)'],
  [
    'RECURSIVE D#(_), E#(_)  D#(n#) == BODY  E#(n#) == IF n# = 0 THEN PART ELSE E#(0)',
    'D#(0)',
    'E#(1)',
  ],
];

/** An argument of a recursive operator cannot assign. */
const formsOfValues: readonly Form[] = [
  [`RECURSIVE D#(_, _)  ${recursion('D#', 'D#', 'v#', 'BODY')}`, 'D#(1, PART)', 'v#'],
  [
    `RECURSIVE D#(_, _), E#(_, _)  E#(n#, v#) == D#(n#, <<v#>>[1])  ${recursion('D#', 'E#', 'v#', 'BODY')}`,
    'E#(1, PART)',
    'v#',
  ],
  [
    `A#(f#(_), w#) == f#(w#)  RECURSIVE D#(_, _)  ${recursion('D#', 'D#', 'v#', 'A#(LAMBDA u# : BODY, v#)')}`,
    'D#(1, PART)',
    'u#',
  ],
  [
    `A#(f#(_)) == LET RECURSIVE D#(_, _)  ${recursion('D#', 'D#', 'v#', 'f#(v#)')} IN D#(1, PART)`,
    'A#(LAMBDA u# : BODY)',
    'u#',
  ],
];

const instances: readonly Form[] = [
  ['I# == INSTANCE M# WITH v# <- PART', 'I#!Body', 'v#'],
  ['I#(w#) == INSTANCE M# WITH v# <- w#', 'I#(PART)!Body', 'v#'],
];

type Files = Readonly<Record<string, string>>;

const subterms = (whole: Term): Term[] => [whole, ...whole.parts.flatMap(subterms)];

const moduleOf = (name: string, body: string): string =>
  `---- MODULE ${name} ----\nEXTENDS Naturals\nVARIABLES x, y\n${body}\n====`;

export function pairOf(seed: number): { plain: Files; bound: Files } {
  const choices = new Choices(fc.sample(fc.noBias(fc.nat(0xffff)), { seed, numRuns: 500 }));
  const isInitial = choices.rarely(6);
  let plain = plainFormula(choices, isInitial);
  while (subterms(plain).length > 60) plain = plainFormula(choices, isInitial);
  // As in TLC, an instance with its own primed variables has no composition, primed ENABLED or
  // further instance.
  const looksAhead = (at: Term): boolean =>
    at.text.includes('cdot') || (/^\$'$|UNCHANGED/.test(at.text) && print(at).includes('ENABLED'));
  const isInner = !isInitial && !subterms(plain).some(looksAhead) && choices.rarely(4);
  const lines: string[] = [];
  const others: Record<string, string> = {};
  const inParts = (whole: Term): Term => ({
    ...whole,
    parts: whole.parts.map((part) => bound(part, 6)),
  });
  const bound = (whole: Term, rarity: number): Term => {
    if (whole.role === 'target' || !choices.rarely(rarity)) return inParts(whole);
    const id = choices.fresh('');
    const part = choices.oneOf(subterms(whole));
    const text = print(whole);
    const partText = print(part);
    const isClosed = !/\b[DEuv]\d/.test(text);
    // Substitution in an instance does not distribute over ENABLED and composition.
    const isInstance =
      !isInner && isClosed && !/ENABLED|cdot/.test(text) && !/'|UNCHANGED|_/.test(partText);
    const usable = [
      ...forms.filter(([, , name]) => part.role !== 'target' || !name.endsWith(')')),
      ...(part.role === 'value' ? formsOfValues : []),
      ...(isInstance ? instances : []),
    ];
    const form = choices.oneOf(usable);
    const [definitions = '', use = '', name = ''] = form.map((each) => each.replaceAll('#', id));
    const replaced = (at: Term): Term =>
      print(at) === partText && at.role === part.role
        ? { ...at, text: name, parts: [] }
        : { ...at, parts: at.parts.map(replaced) };
    const isModule = instances.includes(form);
    const body = print(isModule ? replaced(whole) : bound(replaced(whole), 3));
    const argument = print(inParts(part));
    const fill = (template: string): string =>
      template.replace(/BODY|PART/g, (hole) => (hole === 'BODY' ? body : argument));
    if (isModule) others[`M${id}.tla`] = moduleOf(`M${id}`, `VARIABLE ${name}\nBody == ${body}`);
    if (!isClosed || choices.rarely(2)) return value(fill(`(LET ${definitions} IN ${use})`));
    lines.push(fill(definitions));
    return value(fill(use));
  };
  const filesOf = (formula: string, definitions: readonly string[]): Files => {
    const [init, next] = isInitial ? [formula, 'UNCHANGED <<x, y>>'] : [anyState, formula];
    const text = [
      ...definitions,
      `Init == ${init}`,
      `Next == ${next}`,
      'Moves == ENABLED <<Next>>_x',
    ].join('\n');
    if (!isInner) return { 'Test.tla': moduleOf('Test', text) };
    return { 'Inner.tla': moduleOf('Inner', text), 'Test.tla': moduleOf('Test', outer) };
  };
  return {
    plain: filesOf(print(plain), []),
    bound: { ...filesOf(print(bound(plain, 2)), lines), ...others },
  };
}

const anyState = String.raw`x \in 0..2 /\ y \in 0..2`;
/** An ENABLED in this instance has primed variables of its own. */
const outer = String.raw`I == INSTANCE Inner WITH x <- 2 - x
Init == ${anyState}  Next == x' \in 0..2 /\ y' \in 0..2 /\ I!Next  Moves == I!Moves`;
const config = { text: 'INIT Init NEXT Next INVARIANT Moves', file: 'Test.cfg' };

/**
 * The steps from each state: as generated, as tested, and as ENABLED in an invariant finds them.
 */
export function stepsOf(files: Files): string[] {
  const resolver = memoryResolver(files);
  const text = Object.values(files).join('\n');
  try {
    const spec = loadSpec({ resolver, specPath: 'Test.tla', config });
    const states = spec.initialStates();
    return states.map((from) => {
      const generated = new Set(spec.successors(from).map(({ state }) => state.join()));
      const tested = states.filter((to) => spec.isStep('Next', [], from, to));
      return JSON.stringify([from, [...generated].sort(), tested, spec.violatedInvariant(from)]);
    });
  } catch (error) {
    throw new Error(`${error}\n${text}`, { cause: error });
  }
}
