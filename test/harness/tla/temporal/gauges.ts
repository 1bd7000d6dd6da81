/**
 * A module that sees a tank through two variables, the ways to instantiate it, and what it says of
 * each of its actions.
 */

/** The tank is filled to 3, then its valve opens. */
export const tank = String.raw`EXTENDS Naturals
VARIABLES level, open
Init == level = 0 /\ open = FALSE
Fill == level < 3 /\ ~open /\ level' = level + 1 /\ UNCHANGED open
Open == level = 3 /\ ~open /\ open' = TRUE /\ UNCHANGED level
Spec == Init /\ [][Fill \/ Open]_<<level, open>> /\ WF_<<level, open>>(Fill \/ Open)`;

export const actions: Readonly<Record<string, string>> = {
  Guarded: String.raw`high = 0 /\ high' = 1 /\ low' = low`,
  Exchange: String.raw`high' = low /\ low' = high`,
  Drawn: String.raw`\E n \in 0..1 : high' = n /\ low' \in {n, 1 - n}`,
  ByIf: String.raw`IF high = 0 THEN high' = 1 /\ UNCHANGED low ELSE UNCHANGED high /\ low' = 1 - low`,
  ByCase: String.raw`CASE low = 1 -> low' = 0 /\ UNCHANGED high [] OTHER -> high' = 0 /\ UNCHANGED low`,
  ByLet: String.raw`LET other == 1 - high  set(n) == low' = n IN high' = other /\ set(other)`,
  OfNext: String.raw`high' = 1 - high /\ low' = high'`,
  Tested: String.raw`high' \in 0..1 /\ low' \in 0..1 /\ (high + low)' = 2`,
  OfFunction: String.raw`\E f \in {[[i \in 0..1 |-> high] EXCEPT ![1] = 1 - @]} : high' = f[1] /\ low' = f[0]`,
  Asking: String.raw`ENABLED (high' = 1 /\ low' = high) /\ high' = 0 /\ low' = 0`,
  Still: 'UNCHANGED both',
};

export const gauge = `---- MODULE Gauge ----
EXTENDS Naturals
VARIABLES high, low
both == <<high, low>>
${Object.entries(actions)
  .flatMap(([name, text]) => [
    `${name} == ${text}`,
    `Weak${name} == WF_both(${name})`,
    `Strong${name} == SF_both(${name})`,
    `Can${name} == ENABLED <<${name}>>_both`,
  ])
  .join('\n')}
====
---- MODULE Pipe ----
EXTENDS Naturals
VARIABLE flow
G == INSTANCE Gauge WITH high <- flow \\div 2, low <- flow % 2
====
`;

/** How the module is instantiated, and what its definitions are called then. */
export const instances: Readonly<Record<string, readonly [definition: string, path: string]>> = {
  expressions: [String.raw`G == INSTANCE Gauge WITH high <- level \div 2, low <- level % 2`, 'G'],
  'one renamed': ['G == INSTANCE Gauge WITH high <- level, low <- IF open THEN 1 ELSE 0', 'G'],
  'one variable for both': ['G == INSTANCE Gauge WITH high <- level, low <- level', 'G'],
  'a constant': ['G == INSTANCE Gauge WITH high <- 1, low <- level % 2', 'G'],
  'by name': ['high == level % 2\nlow == IF open THEN 0 ELSE 1\nG == INSTANCE Gauge', 'G'],
  parameter: [
    String.raw`G(k) == INSTANCE Gauge WITH high <- (level + k) % 2, low <- level \div 2`,
    'G(1)',
  ],
  nested: ['P == INSTANCE Pipe WITH flow <- 3 - level', 'P!G'],
};

export const claims = ['Weak', 'Strong', 'Can'] as const;

/** The text behind `EXTENDS`, for one instance, with a definition `Prop`. */
export function moduleOf(instance: string, action: string, claim: string): string {
  const [definition, path] = instances[instance] as readonly [string, string];
  const called = `${path}!${claim}${action}`;
  const prop = claim === 'Can' ? `[](level = 2 => ${called})` : called;
  const text = tank.replace('VARIABLES', () => `${gauge}VARIABLES`);
  return `${text}\n${definition}\nProp == ${prop}`;
}
