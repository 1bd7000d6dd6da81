/** Runs a program in a host and on real Node, and compares what it observes. */
import { once } from 'node:events';
import net from 'node:net';
import fc from 'fast-check';
import { expect } from 'vitest';
import { simulate } from './support.ts';

export const host = '127.0.0.1';

export async function expectSame(program: () => Promise<unknown>): Promise<void> {
  let simulated: unknown;
  const result = await simulate(async (env) => {
    simulated = (await env.host('a', program)).app;
  });
  expect(result).toBe('[ok]');
  expect(simulated).toEqual(await program());
}

export async function outcome(body: () => unknown): Promise<unknown> {
  try {
    return (await body()) ?? 'done';
  } catch (error) {
    const { code, errno } = Object(error).cause ?? error;
    return `${code} ${errno}`;
  }
}

type Operations<State> = Record<string, (state: State, a: number, b: number) => unknown>;

/**
 * Runs seeded random sequences of the operations, each on a new state, and compares every outcome.
 */
export function expectSamePrograms<State>(
  numRuns: number,
  open: (id: number) => State | Promise<State>,
  operations: Operations<State>,
  close: (state: State) => unknown,
): Promise<void> {
  const step = fc.noBias(
    fc.tuple(fc.constantFrom(...Object.keys(operations)), fc.nat(59), fc.nat(59)),
  );
  const programs = fc.sample(fc.array(step, { minLength: 20, maxLength: 20 }), {
    seed: 1,
    numRuns,
  });
  return expectSame(async () => {
    const lines = [];
    for (const [id, program] of programs.entries()) {
      const state = await open(id);
      for (const [name, a, b] of program)
        lines.push(
          `${id} ${name} ${a} ${b}: ${JSON.stringify(await outcome(() => operations[name]!(state, a, b)))}`,
        );
      lines.push(await outcome(() => close(state)));
    }
    return lines;
  });
}

export async function withServer<T>(
  accept: (socket: net.Socket) => unknown,
  body: (port: number, server: net.Server) => Promise<T>,
): Promise<T> {
  const server = net.createServer((socket) => accept(socket.on('error', () => {})));
  await once(server.listen(0, host), 'listening');
  return body((server.address() as net.AddressInfo).port, server).finally(() => server.close());
}
