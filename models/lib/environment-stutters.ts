/**
 * A mapping with hidden variables needs a rule for every type of event. These are for restarts, the
 * network and the clock.
 */
import { stutter } from 'lockstep/model';

export const environmentStutters = {
  restart: stutter,
  drop: stutter,
  duplicate: stutter,
  partition: stutter,
  heal: stutter,
  startClock: stutter,
  elapse: stutter,
  drift: stutter,
  pause: stutter,
} as const;
