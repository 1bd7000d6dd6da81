/**
 * Causal consistency (CC) of registers, by its bad patterns (Bouajjani, Enea, Guerraoui and Hamza,
 * POPL 2017, sections 3 and 5). The causal order is that of sessions and of reads. CC is violated
 * by a cycle in it, or by a read of a write that another write to the register follows in the
 * causal past of the read. Causal memory is in session-views.ts, and causal convergence (CCv) is
 * the level `causal` of transactions.
 */
import { causalClocks, type Forced, ordersByClock } from '../transactions/clocks.ts';
import { type Compiled, initial } from '../transactions/compiled.ts';

/**
 * A `Forced` result is an invalid read: it read from `second` (or the initial state), although
 * `first` came in between.
 */
export type CausalResult = 'ok' | 'unknown' | 'circle' | Forced;

export function causalConsistency(compiled: Compiled): CausalResult {
  const forced = ordersByClock(compiled, 'causal');
  if (forced === 'unknown') return 'unknown';
  const clocks = causalClocks(compiled);
  if (clocks === undefined) return 'circle';
  // `forced` has each session's last visible write. If any visible write follows the one read, that
  // last one does.
  const wrong = forced.find(
    ({ first, second }) => second === initial || clocks.precedes(second, first),
  );
  return wrong ?? 'ok';
}
