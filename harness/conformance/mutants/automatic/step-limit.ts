/**
 * Detects mutants that loop forever. Every loop of the mutated code is instrumented with a counter,
 * which throws at a limit. Counting iterations, not seconds, makes the same mutants time out on
 * every machine.
 */
import type { ts } from 'ts-morph';
import type { NodeId, Protocol } from '../../../../impl/protocol.ts';
import type { Compiler } from '../patch.ts';

/** The name under which compiled code finds the counter. */
export const stepName = '__lockstepStep';

class StepLimit extends Error {
  override readonly name = 'StepLimit';
}

export interface StepMeter {
  /** Called on every iteration of every loop. */
  readonly step: () => void;
  readonly reset: () => void;
  /**
   * Runs with a higher limit, as for a soak, where a node may start from thousands of records.
   * `least` raises it further.
   */
  readonly withLongSteps: <T>(run: () => T, least?: number) => T;
  /** Whether the limit was ever reached. */
  readonly exceeded: () => boolean;
  /** The most iterations of one handler call since this was last asked. */
  readonly takePeak: () => number;
}

/**
 * The first limit for one handler call. Most code needs a few dozen iterations, but a checksum
 * needs one for each byte.
 */
export const usualStepsMax = 10_000;
const longStepsMax = 20_000_000;
/** Where the unmutated code needs many iterations, a mutant may take so many times as many. */
export const stepsMargin = 10;

export function createStepMeter(limit = usualStepsMax): StepMeter {
  let steps = 0;
  let peak = 0;
  let stepsMax = limit;
  let exceeded = false;
  return {
    step() {
      steps += 1;
      if (steps > peak) peak = steps;
      // After the first time, fail at once. Otherwise every later call would run up to the limit.
      if (steps <= stepsMax && !exceeded) return;
      exceeded = true;
      throw new StepLimit(
        `more than ${stepsMax} loop iterations in one step: the mutant does not terminate`,
      );
    },
    reset() {
      steps = 0;
    },
    withLongSteps(run, least = 0) {
      steps = 0;
      stepsMax = Math.max(limit, longStepsMax, least);
      try {
        return run();
      } finally {
        steps = 0;
        stepsMax = limit;
      }
    },
    exceeded: () => exceeded,
    takePeak() {
      const most = peak;
      peak = 0;
      return most;
    },
  };
}

/** Wraps a protocol so that the counter is reset before each handler call. */
export function metered(protocol: Protocol, meter: StepMeter): Protocol {
  const programs = new Map<NodeId, ReturnType<Protocol['program']>>();
  const wrap = (program: object): object =>
    new Proxy(program, {
      get(target, name) {
        const member: unknown = Reflect.get(target, name);
        if (typeof member !== 'function') return member;
        return (...args: unknown[]) => {
          meter.reset();
          return member.apply(target, args) as unknown;
        };
      },
    });
  return {
    ...protocol,
    name: protocol.name,
    nodes: protocol.nodes,
    clients: protocol.clients,
    program(node) {
      let program = programs.get(node);
      if (program === undefined) {
        program = wrap(protocol.program(node)) as ReturnType<Protocol['program']>;
        programs.set(node, program);
      }
      return program;
    },
  };
}

/** Puts a call of the counter at the beginning of every loop. */
export function countLoops(compiler: Compiler): ts.TransformerFactory<ts.SourceFile> {
  return (context) => {
    const { factory } = context;
    const counted = (body: ts.Statement): ts.Statement => {
      const name = factory.createIdentifier(stepName);
      const call = factory.createExpressionStatement(
        factory.createCallExpression(name, undefined, []),
      );
      return factory.createBlock([call, body], true);
    };
    const visit = (node: ts.Node): ts.Node => {
      const done = compiler.visitEachChild(node, visit, context);
      if (compiler.isWhileStatement(done))
        return factory.updateWhileStatement(done, done.expression, counted(done.statement));
      if (compiler.isDoStatement(done))
        return factory.updateDoStatement(done, counted(done.statement), done.expression);
      if (compiler.isForStatement(done)) {
        const { initializer, condition, incrementor, statement } = done;
        const body = counted(statement);
        return factory.updateForStatement(done, initializer, condition, incrementor, body);
      }
      if (!compiler.isForOfStatement(done)) return done;
      const { awaitModifier, initializer, expression, statement } = done;
      const body = counted(statement);
      return factory.updateForOfStatement(done, awaitModifier, initializer, expression, body);
    };
    return (source) => compiler.visitEachChild(source, visit, context);
  };
}
