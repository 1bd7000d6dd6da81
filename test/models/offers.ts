/** Reads and replaces the content of a call or an input, for tests that change them. */
import type { Given } from '../../harness/conformance/replay/offers.ts';

export const contentOf = (event: Given): unknown =>
  event.type === 'call' ? event.operation : event.input;

export const withContent = (event: Given, content: unknown): Given =>
  event.type === 'call' ? { ...event, operation: content } : { ...event, input: content };
