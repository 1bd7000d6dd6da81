/**
 * The suite that is made from the models: every folder under models/ is a protocol, and every
 * protocol is judged in the same way. Nothing here knows one by name.
 */
import { expect } from 'vitest';
import type { CheckingPart, PartResult } from '../../harness/conformance/result/verify-result.ts';
import { type LocatedModel, locateModel } from '../../scripts/models/located-model.ts';
import { textbookOf } from '../../scripts/repository.ts';
import { partLines } from '../../scripts/verify/protocol-report.ts';
import { reproducePart } from '../../scripts/verify/reproduce.ts';
import { selectedProtocols } from '../selected-protocols.ts';

export const models: readonly LocatedModel[] = await Promise.all(
  selectedProtocols.map(locateModel),
);

export const textbooks: readonly LocatedModel[] = await Promise.all(
  selectedProtocols.flatMap(textbookOf).map(locateModel),
);

/**
 * A part is as it must be when there is nothing to reproduce; else the whole story is the message.
 */
export function expectNothingToReproduce<P extends CheckingPart>(
  part: P,
  result: PartResult<P>,
  name: string,
): void {
  const again = reproducePart(part, name, result);
  const story = again === undefined ? [] : [...partLines(part, result), again];
  expect(again, story.join('\n')).toBe(undefined);
}
