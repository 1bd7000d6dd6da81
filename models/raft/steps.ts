/** Predicates on steps, for the properties of Raft. */
import type { Effect, Event } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { messageReaders } from '../lib/step-io.ts';

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export const isServer = (state: object): boolean => 'server' in state;

export const { sent } = messageReaders<Message>();

export function received<Type extends Message['type']>(
  { event }: { readonly event: Event },
  ...types: readonly Type[]
): MessageOf<Type> | undefined {
  const isMatch = event.type === 'deliver' && types.includes(event.message.type as Type);
  return isMatch ? (event.message as MessageOf<Type>) : undefined;
}

export function fires({ event }: { readonly event: Event }, timer: string): boolean {
  return event.type === 'timer' && event.timer === timer;
}

export function sets({ effects }: { readonly effects: readonly Effect[] }, timer: string): boolean {
  return effects.some((effect) => effect.kind === 'setTimer' && effect.timer === timer);
}

export function leads(state: Node | undefined): boolean {
  return state !== undefined && isServer(state) && state.server.role === 'Leader';
}

/**
 * The server runs, installs no snapshot, and has no step that waits for its disk. So it acts on any
 * input at once.
 */
export function isReady(state: Node): boolean {
  if (!isServer(state) || state.mode !== 'running') return false;
  return state.waiting.length === 0 && typeof state.checkpoint?.why !== 'object';
}
