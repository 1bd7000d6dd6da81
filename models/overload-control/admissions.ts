/** The load shedder as its messages show it: which requests arrive, are admitted and are refused. */
import type { Applied } from 'lockstep/model';
import type { Message, MessageOf } from '../../impl/overload-control/message.ts';

type Call = MessageOf<'Call'>;

interface AdmissionStep {
  /** The queue after the step, oldest first. */
  readonly waiting: readonly Call[];
  readonly admitted: readonly Call[];
  readonly refused: readonly Call[];
  /** With an arrival, a refusal is an overflow. Without one, it is an expiry. */
  readonly arrival: Call | undefined;
}

/** One entry for each step of the load shedder. */
export function admissionSteps(steps: readonly Applied[]): readonly AdmissionStep[] {
  const found: AdmissionStep[] = [];
  let waiting: readonly Call[] = [];
  for (const { event, node, effects, after } of steps) {
    if (node !== 'door') continue;
    const message = event.type === 'deliver' ? (event.message as Message) : undefined;
    const arrival = message?.type === 'Call' ? message : undefined;
    if (arrival !== undefined) waiting = [...waiting, arrival];
    const sent = effects.flatMap((effect) =>
      effect.kind === 'send' ? [effect.message as Message] : [],
    );
    const isOut = ({ source, number }: Call, type: 'Work' | 'Reply') =>
      sent.some((one) => {
        if (one.type !== type) return false;
        if (one.type === 'Reply') return one.dest === source && one.number === number;
        return one.job.client === source && one.job.number === number;
      });
    const admitted = waiting.filter((one) => isOut(one, 'Work'));
    const refused = waiting.filter((one) => isOut(one, 'Reply'));
    const isUp = after.nodes.get('door')?.up === true;
    waiting = isUp ? waiting.filter((one) => ![...admitted, ...refused].includes(one)) : [];
    found.push({ waiting, admitted, refused, arrival });
  }
  return found;
}
