/**
 * The module TLCExt. Operators that need TLC's internals, such as its fingerprints, are refused.
 */
import { EvaluationError } from '../diagnostic.ts';
import { equal } from '../values/equality.ts';
import { applyFunction } from '../values/functions.ts';
import { intern } from '../values/intern.ts';
import { makeTuple, modelValue, str } from '../values/make.ts';
import { show } from '../values/print.ts';
import { elementsOf } from '../values/sets.ts';
import { Tag, type Value } from '../values/value.ts';
import { host, isUserRegister, type Register } from './host.ts';
import {
  binary,
  constant,
  higherOrder,
  type NativeModule,
  type Operator,
  refused,
  unary,
  wrongArgument,
} from './native.ts';

function assertEqual(a: Value, b: Value): Value {
  if (equal(a, b)) return true;
  host().print(`AssertEq failed: ${show(a)} is not ${show(b)}`);
  return false;
}

/** TLC prompts at the terminal if the argument is FALSE. */
function pickSuccessor(isTaken: Value): true {
  if (isTaken === true) return true;
  throw new EvaluationError(
    'PickSuccessor is not supported unless its argument is TRUE: the search is not interactive',
  );
}

/** TLC evaluates the argument only in a simulation, for the successors that it chooses. */
function defer(): true {
  const config = host().get('config');
  if (config === undefined || applyFunction(config, str('mode')) !== str('simulate')) return true;
  throw new EvaluationError(
    'TLCDefer is not supported in simulation mode: its argument would never be evaluated',
  );
}

function trace(isNext: boolean): Value {
  const value = host().trace?.(isNext);
  if (value !== undefined) return value;
  throw new EvaluationError(
    'Trace is not supported outside the states of a simulation: use a history variable',
  );
}

function counterexample(): Value {
  const value = host().counterexample?.();
  if (value !== undefined) return value;
  throw new EvaluationError('CounterExample is not supported outside a POSTCONDITION');
}

/** The states of a `CounterExample` as a sequence. Its set is sorted by their numbers. */
function toTrace(graph: Value): Value {
  const numbered = elementsOf(applyFunction(graph, str('state')));
  return makeTuple(numbered.map((pair) => applyFunction(pair, 2)));
}

function toModelValue(name: Value): Value {
  if (typeof name === 'object' && name.tag === Tag.str) return modelValue(name.text);
  throw wrongArgument('argument', 'TLCModelValue', 'a string', name);
}

function register(k: Value, operator: string): Register {
  if (typeof k === 'object' && k.tag === Tag.str && isUserRegister(k.text)) return k.text;
  if (typeof k === 'number' && k >= 0) return k;
  throw wrongArgument('first argument', operator, 'a nonnegative integer', k);
}

function getAndSet(k: Value, op: Operator, value: Value, otherwise: Value): Value {
  const index = register(k, 'TLCGetAndSet');
  const old = host().get(index) ?? otherwise;
  host().set(index, intern(op(old, value)));
  return old;
}

export const tlcExt: NativeModule = {
  name: 'TLCExt',
  extends: [],
  operators: {
    AssertEq: binary(assertEqual),
    AssertError: {
      ...refused('AssertError', [0, 0], "it compares TLC's error messages"),
      isDeferred: true,
    },
    Trace: { ...constant(() => trace(false)), applyNext: () => trace(true) },
    CounterExample: constant(counterexample),
    ToTrace: unary(toTrace),
    TLCFP: refused('TLCFP', [0], 'states have no fingerprints here'),
    TLCEvalDefinition: refused('TLCEvalDefinition', [0], 'use the definition itself'),
    TLCModelValue: unary(toModelValue),
    TLCCache: binary((value) => value),
    TLCNoOp: unary((value) => value),
    PickSuccessor: unary(pickSuccessor),
    TLCDefer: { arity: 1, isDeferred: true, apply: defer },
    TLCGetOrDefault: binary(
      (k, otherwise) => host().get(register(k, 'TLCGetOrDefault')) ?? otherwise,
    ),
    TLCGetAndSet: higherOrder([0, 2, 0, 0], getAndSet),
  },
};
