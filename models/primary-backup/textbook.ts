/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  callsOf,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  type Mutant,
  patch,
  usualFaults,
  type World,
} from 'lockstep/model';
import {
  type Operation,
  type Server,
  textbookPrimaryBackup,
} from '../../impl/primary-backup/textbook.ts';
import { nodesWith } from '../lib/picture.ts';
import { answers, lesson, lessonScenarios, promotion } from './textbook-lesson.ts';

const servers = ['n1', 'n2', 'n3'];
const clients = ['alice', 'bob'];

/** Each write has a value of its own. The operator promotes one backup, once there is a write. */
function workload(world: World): readonly Event[] {
  const writes = freeClients(world, 2).map((client) =>
    call(client, { value: `${client} ${callsOf(world, client) + 1}` }),
  );
  const all = nodesWith<Server>(world, 'epoch');
  const backups = all.filter(({ up, state }) => up && state.role === 'backup');
  const mayPromote =
    all.every(({ state }) => state.epoch === 1) &&
    backups.some(({ state }) => state.log.length > 0);
  return mayPromote ? [...writes, ...backups.map(({ name }) => promotion(name))] : writes;
}

const condition = {
  name: 'each answer has its write, and all are prefixes of one log',
  judge(finished: FinishedRun) {
    for (const { process, operation, outcome } of finished.world.history) {
      const { value } = operation as Operation;
      if (outcome?.type === 'ok' && !(outcome.output as string[]).includes(value))
        return `${process} wrote "${value}", and was told of a log without it`;
    }
    const logs = answers(finished).toSorted((one, other) => one.length - other.length);
    const agree = logs.every((log) => log.every((value, index) => logs.at(-1)?.[index] === value));
    return agree || `two clients were told of different logs: ${logs.join(' | ')}`;
  },
};

const file = 'impl/primary-backup/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the primary waits for no backup',
    source: 'the naive design: asynchronous replication',
    harm: 'A failover loses an acknowledged write.',
    code: [patch(file, 'acknowledge', 'server.held.get(backup)! >= place', 'true')],
    spec: brokenSpec('MCTextbookPrimaryBackupBrokenAsynchronous.cfg', 'NoAckedLossInv'),
    demonstration: 'the primary fails before it has shipped a write',
  },
  {
    name: 'the primary waits for only one backup',
    source: 'semi-synchronous replication, with a failover that does not compare the logs',
    harm: 'The promoted backup lacks an acknowledged write.',
    code: [patch(file, 'acknowledge', 'backups.every', 'backups.some')],
    spec: brokenSpec('MCTextbookPrimaryBackupBrokenOneBackup.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'the servers still answer a deposed primary',
    source: 'Oki and Liskov 1988: a message of an earlier view is discarded',
    harm: 'Two primaries acknowledge different writes for the same place.',
    code: [patch(file, 'confirm', 'if (body.epoch !== server.epoch) return undefined;', '')],
    spec: brokenSpec('MCTextbookPrimaryBackupBrokenUnfenced.cfg', 'OneHistoryInv'),
    demonstration: 'a deposed primary accepts a write',
  },
];

export const model = defineModel({
  name: 'primary-backup/textbook',
  replay: {
    config: 'MCTextbookPrimaryBackup.cfg',
    constants: {
      Client: new Set(clients),
      Value: new Set(clients.flatMap((client) => [`${client} 1`, `${client} 2`])),
    },
    protocol: textbookPrimaryBackup(servers, clients),
    workload,
    faults: usualFaults,
    crashable: servers,
    histories: 60,
    eventsMax: 80,
  },
  condition,
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
