/** Automatic mutants that change no behaviour, each with the reason. The keys are those of `mutants --automatic`. */

const unknownPeak = 'no window is smaller than 1, and a peak below the window is ignored';

export const equivalents: Readonly<Record<string, string>> = {
  'client.ts clientProgram.start: 0 => 1': 'only differences of times are used',
  'cubic.ts grow: 0 => 1': unknownPeak,
  'congestion-control.ts congestionControl: [gateway, gatewayProgram(server, setting)], [server, serverProgram(setting)] => [server, serverProgram(setting)], [gateway, gatewayProgram(server, setting)]':
    'the order of the nodes has no meaning',
  'queue.ts pushOut: 0 => 1': 'all counts grow by one, and they are only compared with each other',
  'queue.ts pushOut: 1 => 2': 'all counts double, and they are only compared with each other',
  'client.ts transmit: false => true': 'the gateway overwrites the mark',
};
