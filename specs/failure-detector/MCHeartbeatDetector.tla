------------------------ MODULE MCHeartbeatDetector ------------------------
EXTENDS HeartbeatDetector

\* False positives are not counted, so a timeout may stay too short.
NeverIncrease(n) == n
=============================================================================
