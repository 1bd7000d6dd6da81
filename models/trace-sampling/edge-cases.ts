/** Checks of the gateway and the store on more inputs than a history has room for. They call the programs of a finished run. */
import { type FinishedRun, sameData } from 'lockstep/model';
import {
  gatewayNode,
  type Message,
  type Span,
  storeNode,
  type Trace,
} from '../../impl/trace-sampling/message.ts';
import { carriedBy, edgeCases, passedOn } from './headers.ts';
import { isInShare, workOf } from './requests.ts';
import { fixed } from './settings.ts';

/** The messages that a node sends in the last of these steps. */
function sentAfter(
  { world }: FinishedRun,
  dest: string,
  ...messages: readonly object[]
): readonly Message[] {
  const program = world.protocol.program(dest);
  const last = messages.reduce<ReturnType<typeof program.receive>>(
    (step, message) =>
      program.receive(
        step?.state,
        { ...message, source: 'alice', dest },
        { monotonic: 0, wall: 0 },
      ),
    { state: world.nodes.get(dest)?.state, effects: [] },
  );
  return (last?.effects ?? []).flatMap((effect) => effect.message ?? []);
}

export function headerProblem(run: FinishedRun): string | undefined {
  const work = workOf({ tree: [1, 2], serviceOf: () => 's1' });
  const wrong = edgeCases.find((headers, number) => {
    const [call] = sentAfter(run, gatewayNode, {
      type: 'Request',
      number,
      operation: { type: 'request', headers, work },
    });
    const given = carriedBy(headers);
    const passed = call?.type === 'Call' ? carriedBy(call.job.headers) : undefined;
    const [own = ''] = passed?.members ?? [];
    if (passed === undefined || !/^lockstep=c\d$/.test(own)) return true;
    if (given === undefined) {
      const flags = isInShare('head', passed.traceId, fixed.headPercent) ? 3 : 2;
      return (
        passed.flags !== flags ||
        passed.members.length > 1 ||
        JSON.stringify(headers).includes(passed.traceId)
      );
    }
    return !sameData(
      { ...passed, parentId: given.parentId },
      { ...given, members: passedOn(own, given.members) },
    );
  });
  return wrong && `the gateway mishandles the headers ${JSON.stringify(wrong)}`;
}

/** Where a child is shown: where it was, if that is possible. Otherwise a job starts with its parent, and a call in its middle. */
function expectedStart({ start, ticks, via }: Span, parent: Span): number {
  const endsInTime = start + ticks <= parent.start + parent.ticks || start === parent.start;
  if (start >= parent.start && (via === 'queue' || endsInTime)) return start;
  return via === 'queue' || ticks > parent.ticks
    ? parent.start
    : parent.start + ((parent.ticks - ticks) >> 1);
}

export function skewProblem(run: FinishedRun): string | undefined {
  const common = { traceId: 't', service: 's1', name: '', log: '', isError: false };
  const root: Span = {
    ...common,
    id: 'a',
    parentId: null,
    via: 'root',
    children: 1,
    start: 10,
    ticks: 7,
  };
  const children = [0, 9, 10, 11, 14, 15, 16, 40].flatMap((start) =>
    [0, 2, 7, 9].flatMap((ticks) =>
      (['rpc', 'queue'] as const).map(
        (via): Span => ({ ...root, id: 'b', parentId: 'a', via, start, ticks }),
      ),
    ),
  );
  const wrong = children.find((child) => {
    const leaf: Span = { ...child, id: 'c', parentId: 'b', children: 0, ticks: 0 };
    const query = { type: 'Request', number: 1, operation: { type: 'trace', traceId: 't' } };
    const [reply] = sentAfter(
      run,
      storeNode,
      { type: 'Export', items: [leaf, child, root] },
      query,
    );
    const trace =
      reply?.type === 'Reply' && reply.outcome.type === 'ok'
        ? (reply.outcome.output as Trace)
        : undefined;
    const start = expectedStart(child, root);
    return !sameData(
      trace?.spans.map((span) => span.start),
      [root.start, start, expectedStart(leaf, { ...child, start })],
    );
  });
  return (
    wrong && `the store misplaces a ${wrong.via} span of ${wrong.ticks} ticks at ${wrong.start}`
  );
}
