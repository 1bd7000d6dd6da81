/**
 * The fixed probabilities of the search. They are empirical: after a change, compare
 * `npm run bench -- concurrent observe`. guided/mix.ts has those that vary by run.
 */
export const odds = {
  // In a random run,
  owedFault: 0.5, // a request has a fault that no run has had yet
  ticks: 0.5, // each step of a scenario's hosts takes a millisecond
  noHostFault: 0.15, // no host has a fault
  longOutage: 0.1, // an outage may outlast the calls; seldom, since retries make it expensive
  faultInRecovery: 0.3, // the next fault interrupts a recovery, which is the least tested code
  // In a random run whose dependencies have the fault `outage`,
  allCalls: 0.6, // every client makes as many calls as it may
  outage: 0.8, // there is an outage
  outageWithoutRace: 0.7, // the calls then do not overlap
  totalOutage: 0.25, // all of those dependencies are down in it
  downInOutage: 0.6, // otherwise, each further one is
  outageForCall: 0.7, // it lasts until the next call starts, and not for a number of requests
  furtherOutage: 0.7, // another one follows
  // In a run with a long delay,
  longestDelay: 0.6, // the delay is the longest one, in which every lease expires
  delayPrefersWork: 0.7, // it is meant for `env.work`, which stands for the task under a lease
  delayThisWork: 0.6, // and then strikes the work that is pending now
  serialBeforeDelay: 0.7, // the calls before it do not overlap, so that one holds the lease
  timerBeforeDelayed: 0.9, // a timer precedes the delayed event, so that the others can retry
  // In the other varied runs,
  serialOutage: 0.5, // the calls do not overlap, so that the outage exhausts the retries of one
  joinTurn: 0.8, // a client's next call starts in the turn that ended its last one
  // In a guided run,
  recoverFirst: 0.7, // an outage ends before a phase, since little happens without a quorum
  holdByCoin: 0.35, // a random cut holds one group of packets back
  echoAfterReboot: 0.8, // a host that crashes again gets the answers to its former self
  copyAtReboot: 0.7, // answers are saved for its next self by duplication, and not by a cut
  restartAtOnce: 0.85, // a crashed host restarts at once, to meet the packets in flight
  // In shrinking,
  removeCall: 0.4, // a call is removed before a new schedule is tried
} as const;
