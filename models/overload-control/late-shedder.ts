/** For a chart: a service that parses every request before its load shedder sees it. */
import type { Program, Protocol } from 'lockstep/model';
import { setTimer } from '../../impl/lib/effects.ts';
import type { LoadShedder, ShedderProgram } from '../../impl/overload-control/load-shedder.ts';
import type { Message, OverloadEffect, Setting } from '../../impl/overload-control/message.ts';
import { overloadControl } from '../../impl/overload-control/overload-control.ts';
import { withProgram } from '../lib/programs.ts';

interface Gateway {
  readonly shedder: LoadShedder;
  readonly unparsed: readonly Message[];
}

export function shedsLate(setting: Setting, parseTicks: number): Protocol {
  const protocol = overloadControl(setting);
  const inner = protocol.program(setting.door) as ShedderProgram;
  const parse = setTimer('parse', parseTicks);
  const program: Program<Gateway, Message, never, never, never, OverloadEffect> = {
    start(self, records, files) {
      const { state: shedder, effects } = inner.start(self, records, files);
      return { state: { shedder, unparsed: [] }, effects };
    },
    receive({ shedder, unparsed }, message) {
      if (message.type === 'Call') {
        const effects = unparsed.length === 0 ? [parse] : [];
        return { state: { shedder, unparsed: [...unparsed, message] }, effects };
      }
      const step = inner.receive(shedder, message);
      return step && { ...step, state: { shedder: step.state, unparsed } };
    },
    timeout({ shedder, unparsed }, timer) {
      const [call, ...rest] = unparsed;
      if (timer !== 'parse' || call === undefined) {
        const step = inner.timeout?.(shedder, timer);
        return step && { ...step, state: { shedder: step.state, unparsed } };
      }
      const { state = shedder, effects = [] } = inner.receive(shedder, call) ?? {};
      const next = rest.length > 0 ? [parse] : [];
      return { state: { shedder: state, unparsed: rest }, effects: [...effects, ...next] };
    },
  };
  return withProgram(protocol, setting.door, program);
}
