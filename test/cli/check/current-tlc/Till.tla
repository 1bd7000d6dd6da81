-------------------------------- MODULE Till --------------------------------
\* A till, written with the forms of actions that TLC names or counts apart.
EXTENDS Naturals, Sequences
VARIABLES cash, log, open
vars == <<cash, log, open>>

Full == cash >= 3
Init == cash \in 0..2 /\ log = <<>> /\ open \in BOOLEAN /\ cash # 1
Pay(n) == /\ open
          /\ ~Full
          /\ cash' = cash + n
          /\ log' = Append(log, n)
          /\ UNCHANGED open
Refund(n) == /\ Full
             /\ IF cash > 10
                  THEN cash' = 0
                  ELSE cash' \in {cash - n, cash}
             /\ log' = Tail(log)
             /\ UNCHANGED open
             /\ cash' # cash
Door == \/ open = FALSE /\ open' = TRUE /\ UNCHANGED <<cash, log>>
        \/ open /\ Len(log) > 5 /\ open' = FALSE /\ UNCHANGED <<cash, log>>
Count == /\ CASE cash = 0 -> open' = FALSE
              [] cash = 9 -> open' = TRUE
              [] OTHER -> UNCHANGED open
         /\ cash > 0 => log # <<>>
         /\ UNCHANGED <<cash, log>>
Half(n) == n \div 2
Bank(Kept(_), n) == cash = n /\ cash' = Kept(n) /\ UNCHANGED <<log, open>>
Next == \/ \E n \in {1, 2} : Pay(n)
        \/ \E i \in DOMAIN log : Refund(log[i])
        \/ Door
        \/ Count
        \/ Bank(Half, 4)
        \/ \E kept \in {2} : Bank(LAMBDA n : kept, 3)
Spec == Init /\ [][Next]_vars

\* What the configurations check.
Small == cash < 9 /\ (cash > 7 => open)
Short == Len(log) < 3
Gentle == cash' + 3 > cash
Grows == log = <<>> /\ [][cash' # cash => open]_vars
Bounded == [](cash < 10)
Poor == cash < 4

Rises == [][cash' >= cash]_cash
PayOnly == \E n \in {2} : Pay(n)
=============================================================================
