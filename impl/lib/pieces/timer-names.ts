/**
 * Keeps the timers of transfers apart from the program's own, whose names may be users' text. A
 * program's timer keeps its name, unless that lies in the namespace of transfers.
 */
import type { Effect, NodeId } from '../../protocol.ts';

const namespace = 'piece transfer ';
const ofTransfer = `${namespace}to `;
const ofProgram = `${namespace}escapes `;

export function transferTimer(dest: NodeId): string {
  return ofTransfer + dest;
}

/** The destination of the transfer whose timer this is. */
export function transferTimerOf(timer: string): NodeId | undefined {
  return timer.startsWith(ofTransfer) ? timer.slice(ofTransfer.length) : undefined;
}

export function needsEscape(effect: Effect): effect is Extract<Effect, { timer: string }> {
  return 'timer' in effect && effect.timer.startsWith(namespace);
}

export function escaped(effect: Effect): Effect {
  return needsEscape(effect) ? { ...effect, timer: ofProgram + effect.timer } : effect;
}

/** The name that the program gave to its timer. */
export function unescaped(timer: string): string {
  return timer.startsWith(ofProgram) ? timer.slice(ofProgram.length) : timer;
}
