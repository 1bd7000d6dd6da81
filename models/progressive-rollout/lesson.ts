/** The picture for the study site: the hosts by wave, and what each host knows of the flag. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Host } from '../../impl/progressive-rollout/host-state.ts';
import { blastRadius } from './charts.ts';
import { hostsOf, planOf } from './mapping.ts';
import { failsAt, fleetOf } from './scopes.ts';

const hostOf = ({ nodes }: World, host: string) => nodes.get(host)?.state as Host | undefined;

function versionCell(world: World, name: string): Cell {
  const { runs, told } = hostOf(world, name)?.memory ?? {};
  if (runs === undefined || told === undefined) return { text: `${name} down`, tone: 'faint' };
  const { number, build } = told.version;
  if (runs.number !== told.number)
    return { text: `${name} to v${number}`, group: number, tone: 'pending' };
  return {
    text: `${name} v${number}`,
    group: number,
    tone: failsAt(build).includes(name) ? 'bad' : 'solid',
  };
}

function waves(world: World): Widget {
  const { phase = 'steady', wave: current = 0 } = planOf(world) ?? {};
  const notes = {
    steady: '',
    install: 'installing',
    bake: 'baking',
    judge: 'at the gate',
    back: 'rolling back',
  };
  const rows = fleetOf(world).waves.map((hosts, index) => ({
    label: index === 0 ? 'canary' : `wave ${index + 1}`,
    note: index + 1 === current ? notes[phase] : '',
    cells: hosts.filter((host) => world.nodes.has(host)).map((host) => versionCell(world, host)),
  }));
  return { kind: 'queue', title: 'Versions by wave', rows };
}

function signals(world: World): Widget {
  const rows = hostsOf(world).map((label) => {
    const host = hostOf(world, label);
    if (host === undefined) return { label, note: 'down', cells: [] };
    const { share, switch: off } = host.memory;
    const cells: Cell[] = [
      { text: `${host.failed} of ${host.served}`, tone: host.failed > 0 ? 'bad' : 'solid' },
      off.has('cart') ? { text: 'killed', tone: 'faint' } : { text: `${share.get('cart') ?? 0} %` },
    ];
    return { label, cells };
  });
  return {
    kind: 'table',
    title: 'Health signals and flags',
    columns: ['errors', 'flag "cart"'],
    rows,
  };
}

export const lesson: Lesson = {
  picture: (world) => [waves(world), signals(world)],
  charts: [blastRadius],
};
