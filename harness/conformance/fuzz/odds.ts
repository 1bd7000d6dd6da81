/**
 * The fixed probabilities of the guided search, with the reason for each decision. The values are
 * empirical: compare `npm run bench -- fuzz` after a change. mix.ts has those that vary by walk.
 */
export const odds = {
  // A walk
  freshStart: 0.1, // starts from the initial world, since no stored one may have the needed past
  fromPredicate: 0.4, // continues a run that has reached a predicate, which the designer chose
  onlyReads: 0.07, // has no phase, since a stored world may already have lost a write
  readAfterNew: 0.5, // ends in reads after a new state, which no client has seen yet
  readAfterKnown: 0.2, // or after a known one, which may hide other values
  readByAll: 0.4, // reads at every client, to find replicas that disagree
  recoverAfterRare: 0.4, // ends without faults after a rare state, to check progress
  recoverAfterCommon: 0.08, // or after a common one; seldom, since it takes many events
  lossBeforeRecovery: 0.5, // loses its delayed messages first, so that retries are needed
  anyView: 0.3, // ignores which abstraction has yielded most, so that none starves
  cheapestStart: 0.65, // continues a state's cheapest world, which has the most budget left
  inheritMix: 0.5, // takes the probabilities of the walk that it continues, to repeat a decision
  inheritEach: 0.8, // and then keeps each one, so that a few still vary
  // In a phase,
  delayAtStart: 0.6, // the stored world's messages wait, since they might undo its rare state
  repairFirst: 0.7, // crashed nodes restart first, since little happens without a quorum
  redrawRareTimer: 0.8, // a timer that the scope calls rare is drawn again, to keep it rare
  repeatTimer: 0.15, // a timer fires again, as on a node that hears nothing
  waitBetweenTimers: 0.3, // time stops between two timers, where a lease may have expired
  secondFault: 0.3, // another fault follows, since only a node that is down gets an old backup
  repairAfterFault: 0.85, // a crashed node restarts at once, to meet the messages in flight
  activeByChange: 0.6, // the active node is the last to change, not to send: it has state to lose
  crashActive: 0.8, // a reboot strikes the active node, since an idle one loses nothing
  oldMessageAfterReboot: 0.4, // that node gets an old message, which it may take for a reply
  freeRecovery: 0.8, // no new message is held after a reboot, so that recovery completes
  releaseUnderCut: 0.3, // some released messages stay held, so that a round stays partial
  openAfterRelease: 0.4, // nothing is held after a release, so that the old operation ends
  duplicateNeighbours: 0.6, // several old messages arrive, since a stale quorum takes several
  neighboursByReceiver: 0.6, // they share the receiver, as votes do, and not the type
  callWithAllServers: 0.5, // a call may reach every server, since some protocols need all
  delayAfterCall: 0.7, // its remaining messages wait, so that only a quorum knows of it
  slowDisk: 0.15, // one node completes no sync, so that its messages outrun its writes
  syncFirst: 0.7, // a sync precedes a delivery, since most steps wait for one
  // When messages are held,
  isolateClient: 0.15, // a client is on the side of the isolated server, and may read stale data
  stopAtSameRound: 0.7, // operations stop at the same type of message, so that they conflict
  reachOneServer: 0.6, // that type still reaches one server, which leaves a partial write
  // In the final reads,
  rereadInDoubt: 0.7, // a second one follows, since an unanswered write may show in only one
  reread: 0.1, // or though all calls were answered; seldom, since one read mostly suffices
  inputBeforeReads: 0.3, // an input comes first, since that is how some protocols fail over
  // When a call is preempted,
  delayPreempted: 0.7, // messages between servers wait too, or they would finish the call
  losePreempted: 0.5, // its messages are lost, so that it resumes by a retry
  otherCallWrites: 0.8, // another call is a write, since reads seldom conflict with it
  // A checked run
  stuckFirst: 0.7, // prefers a walk without progress; not always, since a model may allow that
} as const;

/** The shares of links or messages that are held at random: a quorum should often remain. */
export const heldShares = [0.15, 0.3, 0.5];
