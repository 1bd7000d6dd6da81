/** A group of nodes with an authenticated perfect link between each pair. */

import { withOptions } from '../lib/option-classes.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type AuthenticatedProgram, authenticatedLink, type Keys } from './authenticated-link.ts';
import type { Setting } from './message.ts';
import { perfectLink } from './perfect-link.ts';
import { linkAbstractionsShapes } from './shapes.ts';

/** Every node is a client. Throws RangeError if an option is out of range. */
export function linkAbstractions(setting: Setting, keys: Keys): Protocol<AuthenticatedProgram> {
  const [first, longest] = setting.timeoutTicks;
  checkPositive({ window: setting.window, 'timeoutTicks[0]': first, 'timeoutTicks[1]': longest });
  if (longest < first) throw new RangeError('timeoutTicks[1] must be at least timeoutTicks[0]');
  const program = authenticatedLink(perfectLink(setting), keys);
  const { nodes } = setting;
  const checked = validated(
    { name: 'link-abstractions', nodes, clients: nodes, program: () => program },
    linkAbstractionsShapes,
  );
  return withOptions(checked, setting, {
    fixed: ['nodes', 'window'],
    changeable: ['timeoutTicks'],
  });
}
