/**
 * `within` and `notBefore`, which build the two common kinds of timed property. See
 * docs/deeper-checks.md.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import { notBeforeRule, withinRule } from '../validation/requirement-rules.ts';
import { validated } from '../validation/validate.ts';
import { DeadlineObserver, WaitObserver } from './bound-observers.ts';
import type { NotBeforeRule, WithinRule } from './bound-rule.ts';
import type { TimedProperty } from './timed-property.ts';

/**
 * A timed property: something happens at most `ticks` after its obligation opened. A crash of the
 * node cancels the obligation. The harness extends the deadline for drift and pauses.
 *
 * @param name The property, as a statement. Reports print it.
 * @param rule What opens and closes an obligation, and its duration.
 * @throws TypeError if nothing opens an obligation, or nothing closes it.
 * @example
 * within<Database>('a due key is invalidated within 30 ticks', {
 *   appliesTo: (_, node) => node === 'database',
 *   pending: ({ due }) => due.keys(),
 *   ticks: 30,
 *   needsNetwork: true,
 * });
 */
export function within<State>(name: string, rule: WithinRule<State>): TimedProperty {
  validated(withinRule, rule, `within('${name}')`);
  checkRule(name, rule, rule.closes, 'closes');
  return {
    name,
    needsNetwork: Boolean(rule.needsNetwork),
    observe: (initial, run = {}) =>
      new DeadlineObserver(rule, run).start(initial as ReadonlyMap<NodeId, State>),
  };
}

/**
 * A timed property: something happens no sooner than `ticks` after its wait opened. The harness
 * shortens the wait for drift.
 *
 * @param name The property, as a statement. Reports print it.
 * @param rule What opens a wait, what it forbids, and its duration.
 * @throws TypeError if nothing opens a wait, or nothing is forbidden.
 * @example
 * notBefore<Host>('TIME-WAIT lasts 2 MSL', {
 *   pending: ({ phase }) => phase === 'TIME-WAIT',
 *   ticks: ({ setting }) => 2 * setting.segmentLifetime,
 * });
 */
export function notBefore<State>(name: string, rule: NotBeforeRule<State>): TimedProperty {
  validated(notBeforeRule, rule, `notBefore('${name}')`);
  checkRule(name, rule, rule.forbids, 'forbids');
  return {
    name,
    needsNetwork: Boolean(rule.needsNetwork),
    observe: (initial, run = {}) =>
      new WaitObserver(rule, run).start(initial as ReadonlyMap<NodeId, State>),
  };
}

function checkRule(
  name: string,
  { pending, opens }: { readonly pending?: unknown; readonly opens?: unknown },
  ends: unknown,
  endsName: string,
): void {
  if ((pending === undefined) === (opens === undefined))
    throw new TypeError(`timed property "${name}" needs either \`pending\` or \`opens\``);
  if (opens !== undefined && ends === undefined)
    throw new TypeError(`timed property "${name}" has \`opens\`, so it needs \`${endsName}\``);
}
