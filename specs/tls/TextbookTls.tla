----------------------------- MODULE TextbookTls ----------------------------
(***************************************************************************)
(* The handshake of TLS 1.3, against an attacker in the middle. RFC 8446,  *)
(* sections 2 and 4.4.                                                     *)
(*                                                                         *)
(* Client and server each send a Diffie-Hellman key share, and compute a   *)
(* key from the two. An eavesdropper cannot, but an attacker could replace *)
(* a share with her own. So the server signs both shares, and its          *)
(* certificate says whose signature that is. Each side then proves with a  *)
(* Finished that it has the key.                                           *)
(*                                                                         *)
(* Cryptography is symbolic (Dolev and Yao, 1983): a value is a term that  *)
(* says how it was made. The attacker reads every message, and can send    *)
(* any that she can put together. Not modelled: the negotiation of         *)
(* algorithms, the expiry of certificates, resumption, and the encryption  *)
(* of data.                                                                *)
(***************************************************************************)
CONSTANTS
  Client,     \* each has one connection, which has the client's name
  Server,
  Attacker,
  None

VARIABLES
  phase,      \* phase[c]: how far client c is
  key,        \* key[c]: the key with which it has connected, or None
  serverKey,  \* serverKey[c]: the server's key for the connection c, or None
  confirmed,  \* the connections on which the server has got a Finished
  messages    \* every message that a client or the server has ever sent

vars == <<phase, key, serverKey, confirmed, messages>>

Sent(type) == {m \in messages : m.type = type}

-----------------------------------------------------------------------------
(***************************************************************************)
(* Cryptography                                                            *)
(***************************************************************************)
\* A share is public. Only its owner has the secret from which it was made.
Share(owner, c) == [owner |-> owner, connection |-> c]

\* To compute the key takes one of the shares, and the secret of the other.
Key(clientShare, serverShare) == <<clientShare, serverShare>>

\* A message authentication code (MAC), which only a holder of the key can make.
Mac(k, side) == [key |-> k, side |-> side]

Transcript(clientShare, serverShare) == <<clientShare, serverShare>>

\* Only the signer can make it. The certificate of a signer is just its name,
\* because the authority certifies a public key for its true owner alone.
Signature(signer, transcript) == [signer |-> signer, over |-> transcript]

ClientHello(source, c, share) ==
  [type |-> "ClientHello", source |-> source, dest |-> Server,
   connection |-> c, share |-> share]

\* It stands for ServerHello, Certificate, CertificateVerify and Finished.
ServerHello(source, c, share, certificate, signature, mac) ==
  [type |-> "ServerHello", source |-> source, dest |-> c, share |-> share,
   certificate |-> certificate, signature |-> signature, mac |-> mac]

Finished(source, c, mac) ==
  [type |-> "Finished", source |-> source, dest |-> Server,
   connection |-> c, mac |-> mac]

-----------------------------------------------------------------------------
(***************************************************************************)
(* The attacker. She has a valid certificate, for her own name.            *)
(***************************************************************************)
AttackerKnows(k) == Attacker \in {k[1].owner, k[2].owner}

\* Her own share, and all that she has seen.
Shares(c) ==
  {Share(Attacker, c)} \cup
    {m.share : m \in Sent("ClientHello") \cup Sent("ServerHello")}

Macs(c, side) ==
  {Mac(Key(Share(Attacker, c), share), side) : share \in Shares(c)} \cup
    {Mac(Key(share, Share(Attacker, c)), side) : share \in Shares(c)} \cup
    {m.mac : m \in Sent("ServerHello") \cup Sent("Finished")}

Signatures(c, share) ==
  {Signature(Attacker, Transcript(Share(c, c), share))} \cup
    {m.signature : m \in Sent("ServerHello")}

\* The messages that can arrive on connection c. The genuine ones are among
\* them, and no action looks at the source, since she can forge that too.
ClientHellos(c) == {ClientHello(Attacker, c, share) : share \in Shares(c)}

ServerHellos(c) ==
  UNION {{ServerHello(Attacker, c, share, certificate, signature, mac) :
            certificate \in {Server, Attacker},
            signature \in Signatures(c, share), mac \in Macs(c, "server")} :
         share \in Shares(c)}

Finisheds(c) == {Finished(Attacker, c, mac) : mac \in Macs(c, "client")}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The handshake                                                           *)
(***************************************************************************)
Init ==
  /\ phase = [c \in Client |-> "idle"]
  /\ key = [c \in Client |-> None]
  /\ serverKey = [c \in Client |-> None]
  /\ confirmed = {}
  /\ messages = {}

Ask(c) ==
  /\ phase[c] = "idle"
  /\ phase' = [phase EXCEPT ![c] = "waiting"]
  /\ messages' = messages \cup {ClientHello(c, c, Share(c, c))}
  /\ UNCHANGED <<key, serverKey, confirmed>>

\* The server answers anybody. It does not know whose share it has got.
Respond(c, m) ==
  LET share == Share(Server, c)
      k == Key(m.share, share)
      signature == Signature(Server, Transcript(m.share, share))
  IN  /\ serverKey[c] = None
      /\ serverKey' = [serverKey EXCEPT ![c] = k]
      /\ messages' = messages \cup
           {ServerHello(Server, c, share, Server, signature, Mac(k, "server"))}
      /\ UNCHANGED <<phase, key, confirmed>>

Connect(c, m) ==
  LET k == Key(Share(c, c), m.share)
  IN  /\ phase[c] = "waiting"
      /\ m.certificate = Server
      /\ m.signature.signer = m.certificate
      /\ m.signature.over = Transcript(Share(c, c), m.share)
      /\ m.mac = Mac(k, "server")
      /\ phase' = [phase EXCEPT ![c] = "connected"]
      /\ key' = [key EXCEPT ![c] = k]
      /\ messages' = messages \cup {Finished(c, c, Mac(k, "client"))}
      /\ UNCHANGED <<serverKey, confirmed>>

\* A check fails, or the client gives up. An attacker can always cause that.
Abort(c) ==
  /\ phase[c] = "waiting"
  /\ phase' = [phase EXCEPT ![c] = "aborted"]
  /\ UNCHANGED <<key, serverKey, confirmed, messages>>

\* The MAC names its side, or the attacker could send the server's own back.
IsClientMac(c, mac) == mac = Mac(serverKey[c], "client")

Confirm(c, m) ==
  /\ serverKey[c] # None
  /\ IsClientMac(c, m.mac)
  /\ confirmed' = confirmed \cup {c}
  /\ UNCHANGED <<phase, key, serverKey, messages>>

-----------------------------------------------------------------------------
Next ==
  \E c \in Client :
    \/ Ask(c) \/ Abort(c)
    \/ \E m \in ClientHellos(c) : Respond(c, m)
    \/ \E m \in ServerHellos(c) : Connect(c, m)
    \/ \E m \in Finisheds(c) : Confirm(c, m)

Spec == Init /\ [][Next]_vars

\* WF says that an action which stays enabled is eventually taken.
FairSpec ==
  /\ Spec
  /\ \A c \in Client :
       /\ WF_vars(\E m \in Sent("ServerHello") : Connect(c, m))
       /\ WF_vars(\E m \in Sent("Finished") : Confirm(c, m))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
Connected == {c \in Client : phase[c] = "connected"}

TypeOK ==
  /\ phase \in [Client -> {"idle", "waiting", "connected", "aborted"}]
  /\ \A c \in Client : key[c] # None <=> c \in Connected
  /\ confirmed \subseteq {c \in Client : serverKey[c] # None}

\* The attacker does not know the key of a client.
SecrecyInv == \A c \in Connected : ~AttackerKnows(key[c])

\* A connected client shares its key with the real server.
ServerAuthInv == \A c \in Connected : \E d \in Client : serverKey[d] = key[c]

\* After a Finished, the server's peer has the key. It may be the attacker.
KeyConfirmedInv ==
  \A d \in confirmed :
    AttackerKnows(serverKey[d]) \/ \E c \in Connected : key[c] = serverKey[d]

\* If the server gets the genuine ClientHello, the client aborts, or it connects
\* and the server confirms its key. ~> reads "leads to".
CompletesProp ==
  \A c \in Client :
    serverKey[c] = Key(Share(c, c), Share(Server, c))
      ~> (phase[c] = "aborted" \/ \E d \in confirmed : serverKey[d] = key[c])

\* Expected to fail: TLS does not tell the server who its client is.
DebugClientAuth == \A c \in confirmed : ~AttackerKnows(serverKey[c])

=============================================================================
