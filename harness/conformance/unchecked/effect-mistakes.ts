/**
 * Effects that cannot mean what their author intended: a misspelt field or outcome, or a timer that
 * no handler receives. The simulator executes them, and the run then fails for another reason.
 */
import type { Effect, Outcome } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';

const outcomeTypes: readonly Outcome['type'][] = ['ok', 'fail', 'info'];

/**
 * The type of each field, for the effects that the simulator does not check as it executes them.
 */
const effectFields: { [Kind in Effect['kind']]?: Readonly<Record<string, string>> } = {
  setTimer: { timer: 'string', ticks: 'number' },
  cancelTimer: { timer: 'string' },
  complete: { outcome: 'object' },
};

/** The first mistake in these steps, as the end of a sentence that begins with the model. */
export function effectMistakeIn(steps: readonly Applied[]): string | undefined {
  for (const step of steps) {
    const mistake = missingHandler(step) ?? step.effects.map(mistakeOf).find(Boolean);
    if (mistake !== undefined) return `has a program for ${step.node} that ${mistake}`;
  }
  return undefined;
}

function missingHandler({ event, node, before }: Applied): string | undefined {
  if (event.type !== 'timer' || before.protocol.program(node).timeout) return undefined;
  return `sets the timer ${JSON.stringify(event.timer)}, but has no \`timeout\` handler`;
}

function mistakeOf(effect: Effect): string | undefined {
  for (const [name, type] of Object.entries(effectFields[effect.kind] ?? {}))
    if (typeof Reflect.get(effect, name) !== type)
      return `returns a ${effect.kind} effect whose \`${name}\` is no ${type}`;
  if (effect.kind === 'persist') return misnamed(effect, 'record', 'a persist effect');
  if (effect.kind !== 'complete') return undefined;
  const { type } = effect.outcome;
  if (!outcomeTypes.includes(type))
    return `completes a call with the type ${JSON.stringify(type)}, which is not one of: ${outcomeTypes.join(', ')}`;
  return type === 'ok' ? misnamed(effect.outcome, 'output', 'an outcome') : undefined;
}

/** The field may be left out, but another one in its place is a mistake. */
function misnamed(given: object, field: string, what: string): string | undefined {
  const other = Object.keys(given).find((name) => name !== 'kind' && name !== 'type');
  if (field in given || other === undefined) return undefined;
  return `returns ${what} with ${JSON.stringify(other)} in place of \`${field}\``;
}
