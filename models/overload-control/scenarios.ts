/**
 * Scenarios of overload control. The queue holds two requests, and each of two stages starts with a
 * limit of one.
 */
import {
  arrive,
  type FinishedRun,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Request } from '../../impl/overload-control/message.ts';
import { request } from './workload.ts';

/** The messages between the load shedder and the stages arrive. */
const inside = work('door', 's1', 's2');
const deliver = work('door', 's1', 's2', 'alice', 'bob', 'carol', 'dave', 'erin');
const arrives = (client: string, body: string): Moves => [request(client, body), ...arrive('Call')];
/** The first stage works on a request that has cost the only credit, so the next one must wait. */
const busy: Moves = [inside, ...arrives('erin', 'o1'), inside];
/** The oldest request of the first stage passes both stages. */
const passes: Moves = [timer('s1', 'work'), inside, timer('s2', 'work'), deliver];
const beat = timer('door', 'beat');

/** `o1 ok, o2 open` */
const summary = ({ world }: FinishedRun): string =>
  world.history
    .map(({ operation, outcome }) => `${(operation as Request).body} ${outcome?.type ?? 'open'}`)
    .join(', ');

/** `o fail, o ok, u ok`: a full queue may shed any request of the lowest priority. */
const byPriority = (run: FinishedRun): string =>
  summary(run).replace(/\d/g, '').split(', ').sort().join(', ');

export const scenarios: readonly Scenario[] = [
  scenario('a request passes two stages')
    .from('a run without faults')
    .play(inside, arrives('alice', 'o1'), inside, passes)
    .expect(summary, 'o1 ok'),
  scenario('a full queue sheds the lowest priority, and admits the highest first')
    .from('Zhou et al., Overload control for scaling WeChat microservices, SoCC 2018')
    .play(busy, arrives('alice', 'o2'), arrives('bob', 'o3'), arrives('carol', 'u1'), deliver)
    .play(passes, passes)
    .expect(byPriority, 'o fail, o ok, o open, u ok'),
  scenario('a standing queue drops its oldest request, and serves the newest first')
    .from('Maurer, Fail at scale, 2015')
    .play(busy, arrives('alice', 'o2'), beat, beat, arrives('bob', 'o3'), beat)
    .play(arrives('carol', 'o4'), passes, passes)
    .expect(summary, 'o1 ok, o2 fail, o3 open, o4 ok'),
  scenario('a stalled stage pushes back to the load shedder')
    .from('Welsh, Culler and Brewer, SEDA, 2001')
    .play(busy, timer('s1', 'work'), inside, arrives('alice', 'o2'), inside)
    .play(timer('s1', 'work'), inside, arrives('bob', 'o3'), arrives('carol', 'o4'))
    .play(arrives('dave', 'o5'), timer('erin', 'timeout'), arrives('erin', 'o6'), deliver)
    .expect(byPriority, 'o fail, o info, o open, o open, o open, o open'),
  scenario('a stage crashes, and its credits are renewed')
    .from('credits that are lost in a crash')
    .play(busy, reboot('s1'), arrives('alice', 'o2'), timer('door', 'renew'), inside, passes)
    .expect(summary, 'o1 open, o2 ok'),
];
