/**
 * How a cache responds: to another node with a message, and to its own user with the outcome of the
 * call.
 */
import { complete, send } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import { type HttpEffect, hasFailed, isSafe, type Request, type Response } from './message.ts';
import { isNotModified } from './policy.ts';
import { requestedPart } from './range.ts';

/**
 * A request that waits for its response, and its sender: another node, or this node for its own
 * user.
 */
export interface Asker {
  readonly node: NodeId;
  readonly id: string;
  readonly request: Request;
}

export const gatewayTimeout: Response = { status: 504, fields: [], body: '' };

/** Sends as much of the whole response as the request asks for: a 304, a range, or all of it. */
export function answer(source: NodeId, asker: Asker, whole: Response): HttpEffect {
  const { node: dest, id, request } = asker;
  const response = isNotModified(request, whole)
    ? { ...whole, status: 304, body: '' }
    : requestedPart(request, whole);
  if (dest !== source) return send({ type: 'Response', source, dest, id, response });
  if (!hasFailed(response)) return complete({ type: 'ok', output: response });
  // A write may have taken effect in spite of the error.
  const type = isSafe(request) ? 'fail' : 'info';
  return complete({ type, reason: `status ${response.status}` });
}
