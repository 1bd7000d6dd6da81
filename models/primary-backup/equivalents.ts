/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

const order = 'the order of the nodes does not matter';
const symmetric = 'the comparison is symmetric';
const timers = 'a crash clears all timers, so their place among the effects does not matter';
const firstVersion = 'every node starts with version 0, so to send it means the same as to omit it';

export const equivalents: Readonly<Record<string, string>> = {
  'primary-backup.ts primaryBackup: coordinator, ...clients => ...clients, coordinator': order,
  'primary-backup.ts primaryBackup: ...servers, coordinator => coordinator, ...servers': order,
  'log.ts divergencePoint: 0 => 1':
    'both logs have the first entry, and if a snapshot hides it, the backup gets a snapshot',
  'coordinator.ts assign: assigned, coordinator.membership.assigned => coordinator.membership.assigned, assigned':
    symmetric,
  'in-sync.ts propose: inSync, membership.inSync => membership.inSync, inSync': symmetric,
  'coordinator.ts receivePong: ...fences, watch => watch, ...fences': timers,
  "recovery.ts askCoordinator: request, setTimer('recover', retryTicks) => setTimer('recover', retryTicks), request":
    timers,
  "recovery.ts admit: persist({ type: 'admitted' }), cancelTimer('recover') => cancelTimer('recover'), persist({ type: 'admitted' })":
    timers,
  'coordinator.ts sendPromote: membership.version > 0 => (membership.version >= 0)': firstVersion,
  'coordinator.ts sendPromote: membership.version > 0 ? { membership } : {} => { membership }':
    firstVersion,
  'primary.ts beat: version > 0 ? { version } : {} => { version }': firstVersion,
  'primary.ts beat: version > 0 => (version >= 0)': firstVersion,
  'coordinator.ts suspect: reachable: new Set() => nothing':
    'a Pong of the new epoch follows a Stalled of that epoch, which empties the set',
  'placement.ts rebalance: from === to || !isUp(placement, to) => !isUp(placement, to)':
    'a move within one zone would add a copy, which `isValid` refuses',
  'replica.ts receiveFence: endOf(log).last === epoch => false':
    'it only saves an answer that the coordinator would ignore',
};
