/** How a cache answers: another node with a message, its own user with an outcome. */
import { complete, send } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import { type HttpEffect, hasFailed, isSafe, type Request, type Response } from './message.ts';
import { unlessKnown } from './policy.ts';
import { requestedPart } from './range.ts';

/** Somebody waits for an answer: another node, or this node's own user. */
export interface Asker {
  readonly node: NodeId;
  readonly id: string;
  readonly request: Request;
}

export const noAnswer: Response = { status: 504, fields: [], body: '' };

export function answer(source: NodeId, asker: Asker, whole: Response): HttpEffect {
  const { node: dest, id, request } = asker;
  const response = requestedPart(request, unlessKnown(request, whole));
  if (dest !== source) return send({ type: 'Response', source, dest, id, response });
  if (!hasFailed(response)) return complete({ type: 'ok', output: response });
  // A write that has failed may have happened.
  const type = isSafe(request) ? 'fail' : 'info';
  return complete({ type, reason: `status ${response.status}` });
}
