--------------------------- MODULE Configurations ---------------------------
(***************************************************************************)
(* Cluster configurations and their quorums (Ongaro's thesis, chapter 4).  *)
(* Learners receive the log but count in no quorum. A joint configuration  *)
(* also has outgoing voters, and needs a majority of both sets.            *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Server,       \* all servers, members or not
  FirstVoter,   \* the voters of an empty log
  FirstLearner, \* its learners
  Nil           \* no vote, or no configuration in an entry

ASSUME
  /\ FirstVoter # {} /\ FirstVoter \subseteq Server
  /\ FirstLearner \subseteq Server \ FirstVoter

Simple(voters, learners) ==
  [voters |-> voters, learners |-> learners, outgoing |-> {}]

Bootstrap == Simple(FirstVoter, FirstLearner)

IsJoint(c) == c.outgoing # {}
Voters(c) == c.voters \cup c.outgoing
Members(c) == Voters(c) \cup c.learners

IsConfiguration(c) ==
  /\ Members(c) \subseteq Server
  /\ c.voters # {}
  /\ c.learners \cap Voters(c) = {}

IsMajority(Q, S) == 2 * Cardinality(Q \cap S) > Cardinality(S)

IsQuorum(c, Q) ==
  /\ IsMajority(Q, c.voters)
  /\ IsJoint(c) => IsMajority(Q, c.outgoing)

\* Every quorum of c intersects every quorum of d.
Overlap(c, d) ==
  c = d \/ \A Q \in SUBSET Voters(c) :
             ~(IsQuorum(c, Q) /\ IsQuorum(d, Server \ Q))

(***************************************************************************)
(* Logs. An entry has a term and a configuration, which is Nil for all     *)
(* other commands.                                                         *)
(***************************************************************************)
Max(S) == CHOOSE m \in S : \A n \in S : n <= m
Prefix(entries, n) == SubSeq(entries, 1, n)
IsPrefix(s, t) == Len(s) <= Len(t) /\ Prefix(t, Len(s)) = s

ConfigurationIndexes(entries) ==
  {i \in DOMAIN entries : entries[i].configuration # Nil}

\* The index of the latest configuration, or 0.
LatestIndex(entries) == Max({0} \cup ConfigurationIndexes(entries))

Latest(entries) ==
  LET i == LatestIndex(entries)
  IN  IF i = 0 THEN Bootstrap ELSE entries[i].configuration

\* The configuration before the latest one.
Previous(entries) ==
  LET i == LatestIndex(entries)
  IN  IF i = 0 THEN Bootstrap ELSE Latest(Prefix(entries, i - 1))
=============================================================================
