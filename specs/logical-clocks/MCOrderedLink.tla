---------------------------- MODULE MCOrderedLink ----------------------------
EXTENDS OrderedLink

\* The receiver acknowledges a message that is only in its buffer.
AcknowledgeBuffered(n) == n <= taken \/ n \in buffer
=============================================================================
