/**
 * For mappings that name an action by its result, which a crash in the middle of the step would
 * hide.
 */
import { apply, type Event, type MappingContext, type World } from 'lockstep/model';

/** The world that the step would have led to without the crash. */
export function uninterrupted({ event, before, after }: MappingContext): World {
  if (!('crashAfter' in event)) return after;
  const { crashAfter: _, ...whole } = event;
  return apply(before, whole as Event) ?? after;
}
