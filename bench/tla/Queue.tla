-------------------------------- MODULE Queue --------------------------------
(* Michael and Scott's lock-free queue, translated from PlusCal: a heap of    *)
(* records, compare-and-swap as a macro, procedures and an assertion.         *)
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Producer, Consumer, Items
Null == 0
Address == 1 .. Cardinality(Producer) * Items + 1

(* --algorithm Queue {
  variables heap = [a \in Address |-> [value |-> <<>>, next |-> Null]],
            free = 2, head = 1, tail = 1,
            abstract = <<>>;

  macro CompareAndSwap(place, old, new) {
    if (place = old) { place := new }
  }

  procedure enqueue(item = <<>>)
    variables node = Null, last = Null, after = Null;
  {
    E1: node := free; free := free + 1; heap[node].value := item;
    E2: last := tail;
    E3: after := heap[last].next;
    E4: if (last # tail) { goto E2 };
    E5: if (after # Null) { CompareAndSwap(tail, last, after); goto E2 }
        else if (heap[last].next = Null) {
          heap[last].next := node;
          abstract := Append(abstract, item)
        }
        else { goto E2 };
    E6: CompareAndSwap(tail, last, node);
        return
  }

  procedure dequeue()
    variables first = Null, back = Null, second = Null;
  {
    D1: first := head;
    D2: back := tail;
    D3: second := heap[first].next;
    D4: if (first # head) { goto D1 }
        else if (first = back) {
          if (second # Null) { CompareAndSwap(tail, back, second) };
          goto D1
        };
    D5: if (head = first) {
          assert heap[second].value = Head(abstract);
          head := second;
          abstract := Tail(abstract);
          return
        }
        else { goto D1 }
  }

  process (producer \in Producer)
    variables sent = 0;
  {
    P1: while (sent < Items) {
          sent := sent + 1;
          call enqueue(<<self, sent>>)
        }
  }

  process (consumer \in Consumer)
  {
    C1: while (TRUE) { call dequeue() }
  }
} *)
\* BEGIN TRANSLATION
VARIABLES heap, free, head, tail, abstract, pc, stack, item, node, last,
          after, first, back, second, sent

vars == << heap, free, head, tail, abstract, pc, stack, item, node, last,
           after, first, back, second, sent >>

ProcSet == (Producer) \cup (Consumer)

Init == (* Global variables *)
        /\ heap = [a \in Address |-> [value |-> <<>>, next |-> Null]]
        /\ free = 2
        /\ head = 1
        /\ tail = 1
        /\ abstract = <<>>
        (* Procedure enqueue *)
        /\ item = [ self \in ProcSet |-> <<>>]
        /\ node = [ self \in ProcSet |-> Null]
        /\ last = [ self \in ProcSet |-> Null]
        /\ after = [ self \in ProcSet |-> Null]
        (* Procedure dequeue *)
        /\ first = [ self \in ProcSet |-> Null]
        /\ back = [ self \in ProcSet |-> Null]
        /\ second = [ self \in ProcSet |-> Null]
        (* Process producer *)
        /\ sent = [self \in Producer |-> 0]
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> CASE self \in Producer -> "P1"
                                        [] self \in Consumer -> "C1"]

E1(self) == /\ pc[self] = "E1"
            /\ node' = [node EXCEPT ![self] = free]
            /\ free' = free + 1
            /\ heap' = [heap EXCEPT ![node'[self]].value = item[self]]
            /\ pc' = [pc EXCEPT ![self] = "E2"]
            /\ UNCHANGED << head, tail, abstract, stack, item, last, after,
                            first, back, second, sent >>

E2(self) == /\ pc[self] = "E2"
            /\ last' = [last EXCEPT ![self] = tail]
            /\ pc' = [pc EXCEPT ![self] = "E3"]
            /\ UNCHANGED << heap, free, head, tail, abstract, stack, item,
                            node, after, first, back, second, sent >>

E3(self) == /\ pc[self] = "E3"
            /\ after' = [after EXCEPT ![self] = heap[last[self]].next]
            /\ pc' = [pc EXCEPT ![self] = "E4"]
            /\ UNCHANGED << heap, free, head, tail, abstract, stack, item,
                            node, last, first, back, second, sent >>

E4(self) == /\ pc[self] = "E4"
            /\ IF last[self] # tail
                  THEN /\ pc' = [pc EXCEPT ![self] = "E2"]
                  ELSE /\ pc' = [pc EXCEPT ![self] = "E5"]
            /\ UNCHANGED << heap, free, head, tail, abstract, stack, item,
                            node, last, after, first, back, second, sent >>

E5(self) == /\ pc[self] = "E5"
            /\ IF after[self] # Null
                  THEN /\ IF tail = last[self]
                             THEN /\ tail' = after[self]
                             ELSE /\ TRUE
                                  /\ tail' = tail
                       /\ pc' = [pc EXCEPT ![self] = "E2"]
                       /\ UNCHANGED << heap, abstract >>
                  ELSE /\ IF heap[last[self]].next = Null
                             THEN /\ heap' = [heap EXCEPT ![last[self]].next = node[self]]
                                  /\ abstract' = Append(abstract, item[self])
                                  /\ pc' = [pc EXCEPT ![self] = "E6"]
                             ELSE /\ pc' = [pc EXCEPT ![self] = "E2"]
                                  /\ UNCHANGED << heap, abstract >>
                       /\ tail' = tail
            /\ UNCHANGED << free, head, stack, item, node, last, after, first,
                            back, second, sent >>

E6(self) == /\ pc[self] = "E6"
            /\ IF tail = last[self]
                  THEN /\ tail' = node[self]
                  ELSE /\ TRUE
                       /\ tail' = tail
            /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
            /\ node' = [node EXCEPT ![self] = Head(stack[self]).node]
            /\ last' = [last EXCEPT ![self] = Head(stack[self]).last]
            /\ after' = [after EXCEPT ![self] = Head(stack[self]).after]
            /\ item' = [item EXCEPT ![self] = Head(stack[self]).item]
            /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
            /\ UNCHANGED << heap, free, head, abstract, first, back, second,
                            sent >>

enqueue(self) == E1(self) \/ E2(self) \/ E3(self) \/ E4(self) \/ E5(self)
                    \/ E6(self)

D1(self) == /\ pc[self] = "D1"
            /\ first' = [first EXCEPT ![self] = head]
            /\ pc' = [pc EXCEPT ![self] = "D2"]
            /\ UNCHANGED << heap, free, head, tail, abstract, stack, item,
                            node, last, after, back, second, sent >>

D2(self) == /\ pc[self] = "D2"
            /\ back' = [back EXCEPT ![self] = tail]
            /\ pc' = [pc EXCEPT ![self] = "D3"]
            /\ UNCHANGED << heap, free, head, tail, abstract, stack, item,
                            node, last, after, first, second, sent >>

D3(self) == /\ pc[self] = "D3"
            /\ second' = [second EXCEPT ![self] = heap[first[self]].next]
            /\ pc' = [pc EXCEPT ![self] = "D4"]
            /\ UNCHANGED << heap, free, head, tail, abstract, stack, item,
                            node, last, after, first, back, sent >>

D4(self) == /\ pc[self] = "D4"
            /\ IF first[self] # head
                  THEN /\ pc' = [pc EXCEPT ![self] = "D1"]
                       /\ tail' = tail
                  ELSE /\ IF first[self] = back[self]
                             THEN /\ IF second[self] # Null
                                        THEN /\ IF tail = back[self]
                                                   THEN /\ tail' = second[self]
                                                   ELSE /\ TRUE
                                                        /\ tail' = tail
                                        ELSE /\ TRUE
                                             /\ tail' = tail
                                  /\ pc' = [pc EXCEPT ![self] = "D1"]
                             ELSE /\ pc' = [pc EXCEPT ![self] = "D5"]
                                  /\ tail' = tail
            /\ UNCHANGED << heap, free, head, abstract, stack, item, node,
                            last, after, first, back, second, sent >>

D5(self) == /\ pc[self] = "D5"
            /\ IF head = first[self]
                  THEN /\ Assert(heap[second[self]].value = Head(abstract),
                                 "Failure of assertion at line 47, column 11.")
                       /\ head' = second[self]
                       /\ abstract' = Tail(abstract)
                       /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
                       /\ first' = [first EXCEPT ![self] = Head(stack[self]).first]
                       /\ back' = [back EXCEPT ![self] = Head(stack[self]).back]
                       /\ second' = [second EXCEPT ![self] = Head(stack[self]).second]
                       /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
                  ELSE /\ pc' = [pc EXCEPT ![self] = "D1"]
                       /\ UNCHANGED << head, abstract, stack, first, back,
                                       second >>
            /\ UNCHANGED << heap, free, tail, item, node, last, after, sent >>

dequeue(self) == D1(self) \/ D2(self) \/ D3(self) \/ D4(self) \/ D5(self)

P1(self) == /\ pc[self] = "P1"
            /\ IF sent[self] < Items
                  THEN /\ sent' = [sent EXCEPT ![self] = sent[self] + 1]
                       /\ /\ item' = [item EXCEPT ![self] = <<self, sent'[self]>>]
                          /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "enqueue",
                                                                   pc        |->  "P1",
                                                                   node      |->  node[self],
                                                                   last      |->  last[self],
                                                                   after     |->  after[self],
                                                                   item      |->  item[self] ] >>
                                                               \o stack[self]]
                       /\ node' = [node EXCEPT ![self] = Null]
                       /\ last' = [last EXCEPT ![self] = Null]
                       /\ after' = [after EXCEPT ![self] = Null]
                       /\ pc' = [pc EXCEPT ![self] = "E1"]
                  ELSE /\ pc' = [pc EXCEPT ![self] = "Done"]
                       /\ UNCHANGED << stack, item, node, last, after, sent >>
            /\ UNCHANGED << heap, free, head, tail, abstract, first, back,
                            second >>

producer(self) == P1(self)

C1(self) == /\ pc[self] = "C1"
            /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "dequeue",
                                                     pc        |->  "C1",
                                                     first     |->  first[self],
                                                     back      |->  back[self],
                                                     second    |->  second[self] ] >>
                                                 \o stack[self]]
            /\ first' = [first EXCEPT ![self] = Null]
            /\ back' = [back EXCEPT ![self] = Null]
            /\ second' = [second EXCEPT ![self] = Null]
            /\ pc' = [pc EXCEPT ![self] = "D1"]
            /\ UNCHANGED << heap, free, head, tail, abstract, item, node, last,
                            after, sent >>

consumer(self) == C1(self)

Next == (\E self \in ProcSet: enqueue(self) \/ dequeue(self))
           \/ (\E self \in Producer: producer(self))
           \/ (\E self \in Consumer: consumer(self))

Spec == Init /\ [][Next]_vars

\* END TRANSLATION

RECURSIVE ValuesFrom(_)
ValuesFrom(a) ==
  IF a = Null THEN <<>> ELSE <<heap[a].value>> \o ValuesFrom(heap[a].next)

TypeOK == /\ head \in Address /\ tail \in Address
          /\ \A a \in Address : heap[a].next \in Address \cup {Null}
Represents == ValuesFrom(heap[head].next) = abstract
TailIsNear == LET n == heap[tail].next IN n = Null \/ heap[n].next = Null
=============================================================================
