/** Scenarios: calls at the limits of a host. */
import { type Scenario, scenario } from 'lockstep/model';
import { three } from '../scopes.ts';
import { scriptedPeer } from './scripted-peer.ts';

const isPort = (port: number): boolean =>
  three.validateOperation?.({ type: 'connect', peer: 'bob', port }, 'alice') === undefined;

export const callScenarios: readonly Scenario[] = [
  scenario('a write may fill the send buffer, but not exceed it')
    .from('the documentation of the options')
    .expect(() => {
      const peer = scriptedPeer({ queueBytes: 3 });
      return ['ab', 'cd', 'c'].map(peer.write).join('; ');
    }, 'a b; the send buffer is full; c'),
  scenario('a FIN that waits for the window is sent once all data is acknowledged')
    .from('RFC 9293, section 3.10.4')
    .expect(() => {
      const peer = scriptedPeer({ initialWindow: 2 });
      return [peer.write('ab'), peer.call('close'), peer.ack(2)].join('; ');
    }, 'a b; -; Fin'),
  scenario('an abort sends no reset if the peer has already reset the connection')
    .from('RFC 9293, section 3.10.5')
    .expect(() => {
      const peer = scriptedPeer({});
      return [peer.reset(), peer.call('abort')].join('; ');
    }, '-; -'),
  scenario('a port has 16 bits')
    .from('RFC 9293, section 3.1')
    .expect(() => [-1, 0, 65_535, 65_536].filter(isPort).join(' '), '0 65535'),
];
