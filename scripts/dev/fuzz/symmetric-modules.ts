/**
 * Modules with SYMMETRY, a VIEW, and a set or bag of messages. The VIEW hides part of the state, so
 * the counts depend on which image of a state is taken as its representative. TLC compares the
 * variables in an order that depends on their names, so the names vary too.
 */
import { Choices, type Tape } from './choices.ts';
import type { Files } from './tlc.ts';

const messageForms: readonly string[] = [
  '[from |-> a, to |-> b, round |-> r]',
  'IF r = 0 THEN [to |-> b, from |-> a] ELSE [from |-> a, round |-> r, to |-> b]',
  '<<b, r, a>>',
  '[ends |-> {a, b}, round |-> r, first |-> a]',
];

/** The definitions of one way to hold the messages, in the variable `name`. */
interface Network {
  readonly empty: string;
  readonly sent: string;
  readonly isWaiting: string;
  readonly afterSend: string;
  readonly afterReceive: string;
}

function networkOf(choices: Choices, name: string): Network {
  const bag = (afterSend: string): Network => ({
    empty: '<<>>',
    sent: `DOMAIN ${name}`,
    isWaiting: `m \\in DOMAIN ${name} /\\ ${name}[m] = 1`,
    afterSend,
    afterReceive: `(m :> 0) @@ ${name}`,
  });
  const set: Network = {
    empty: '{}',
    sent: name,
    isWaiting: `m \\in ${name}`,
    afterSend: `${name} \\cup {m}`,
    afterReceive: name,
  };
  return choices.oneOf([set, bag(`${name} @@ (m :> 1)`), bag(`(m :> 1) @@ ${name}`)]);
}

export function symmetricModuleOf(tape: Tape): Files {
  const choices = new Choices(tape);
  const net = choices.oneOf(['net', 'bag', 'messages', 'wire']);
  const round = choices.oneOf(['round', 'epoch', 'term']);
  const last = choices.oneOf(['last', 'heard', 'peer']);
  const network = networkOf(choices, net);
  // The engine treats a set of six or more messages specially, so every model must reach that size.
  const [nodes, messagesMax] = choices.rarely(4) ? ['n1, n2, n3, n4', 6] : ['n1, n2, n3', 8];
  const view = choices.oneOf([
    `<<${net}, ${round}, ${last}>>`,
    `<<${net}, ${round}>>`,
    `<<${last}, ${net}>>`,
    `<<${round}, ${last}, {m \\in Sent : IsWaiting(m)}>>`,
    `<<${round}, ${last}, Cardinality(Sent)>>`,
  ]);
  const module = 'FuzzModule';
  const spec = String.raw`---- MODULE ${module} ----
EXTENDS Naturals, FiniteSets, TLC
CONSTANT Node
VARIABLES ${net}, ${round}, ${last}
Message(a, b, r) == ${choices.oneOf(messageForms)}
Sent == ${network.sent}
IsWaiting(m) == ${network.isWaiting}
Init == ${net} = ${network.empty} /\ ${round} = [n \in Node |-> 0] /\ ${last} = [n \in Node |-> n]
Send(a, b) ==
  LET m == Message(a, b, ${round}[a])
  IN m \notin Sent /\ ${net}' = ${network.afterSend} /\ UNCHANGED <<${round}, ${last}>>
Receive(a, b, r) ==
  LET m == Message(a, b, r)
  IN /\ IsWaiting(m)
     /\ ${round}[b] = 0
     /\ ${net}' = ${network.afterReceive}
     /\ ${round}' = [${round} EXCEPT ![b] = 1]
     /\ ${last}' = [${last} EXCEPT ![b] = a]
Next == \E a \in Node : \E b \in Node \ {a} : Send(a, b) \/ \E r \in 0..1 : Receive(a, b, r)
Bound == Cardinality(Sent) <= ${messagesMax} /\ Cardinality({n \in Node : ${round}[n] = 1}) <= 2
View == ${view}
Sym == Permutations(Node)
====
`;
  const config = [
    `CONSTANT Node = {${nodes}}`,
    'INIT Init NEXT Next CONSTRAINT Bound VIEW View SYMMETRY Sym CHECK_DEADLOCK FALSE',
  ];
  return { module, spec, config: `${config.join('\n')}\n` };
}
