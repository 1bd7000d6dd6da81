/**
 * A plain sequential class as a sequential object. A state is the list of the calls so far, which are repeated on a new
 * instance. Nothing is cloned, so private fields work.
 */
import type { SequentialObject } from '../../harness/consistency/history.ts';
import { contentKey } from '../../harness/consistency/plain.ts';
import { copy, errorText, isThenable, show, showCall, toData } from '../data.ts';
import type { Input, Recording } from '../run/recording.ts';

/**
 * A method of a sequential class returns this if the real call has to wait. The method must then change nothing.
 *
 * @example
 * class Lock { held = false; acquire() { if (this.held) return blocked; this.held = true; } }
 */
export const blocked: unique symbol = Symbol.for('lockstep.concurrent.blocked');

interface State {
  readonly inputs: readonly Input[];
  readonly key: string;
}

export function classObject(
  Model: new () => object,
  { argumentsOf }: Recording,
): SequentialObject<State, Input> {
  const argsOf = (input: Input) => argumentsOf.get(input) ?? [];
  const call = (model: object, input: Input): unknown => {
    try {
      return Reflect.get(model, input.type).apply(model, copy(argsOf(input)));
    } catch (error) {
      // No real output equals this, so a call that succeeded here is a violation.
      return `throws ${errorText(error)}`;
    }
  };
  return {
    name: Model.name || 'the class',
    initial: { inputs: [], key: '' },
    apply({ inputs, key }, input) {
      const model = new Model();
      for (const earlier of inputs) call(model, earlier);
      const output = call(model, input);
      if (output === blocked) return [];
      if (isThenable(output))
        throw new TypeError(`${Model.name}.${input.type} must be synchronous`);
      return [
        {
          state: { inputs: [...inputs, input], key: key + contentKey(input) },
          output: toData(output),
        },
      ];
    },
    key: ({ key }) => key,
    describe(input, output, outcome) {
      const result =
        outcome === 'ok'
          ? output === undefined
            ? ''
            : ` -> ${show(output)}`
          : outcome === 'fail'
            ? ' (failed)'
            : ' (unknown)';
      return showCall(input.type, argsOf(input)) + result;
    },
  };
}
