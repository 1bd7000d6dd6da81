/**
 * Certificate rotation in random histories. TlsRotation.tla has an operator who renews on schedule.
 * This one installs certificates at any time: twice on one day, the same one again, or before its
 * validity begins.
 */
import { type Event, type NodeStep, nodeInvariant, stepProperty, type World } from 'lockstep/model';
import type { Credential } from '../../impl/tls/connection.ts';
import type { Host } from '../../impl/tls/host.ts';
import type { Message } from '../../impl/tls/message.ts';
import type { HostInput } from '../../impl/tls/tls.ts';
import { certificate, partsOfRecord } from './symbolic.ts';
import { install, today } from './workload.ts';

/**
 * The server `shop` keeps its certificate, so that clients with a slow clock still get sessions.
 */
const server = 'shop2';
const key = '<key of shop>';
const skewDays = 1;
const validDays = 10;

/**
 * The operator's inputs: the next day, or a certificate whose validity begins yesterday, today or
 * the day after tomorrow.
 */
export function rotations(world: World): readonly Event[] {
  const day = (world.nodes.get(server)?.state as Host | undefined)?.today;
  if (day === undefined || world.time % 7 !== 1) return [];
  const renewals = [day - 1, day, day + 2].map((from) => {
    const chain = [certificate('shop', key, [from, from + validDays])];
    return install(server, { name: 'shop', chain, key, from });
  });
  return [today(server, day + 1), ...renewals];
}

/**
 * The certificate that is due on this day: the last one installed that is valid by every clock, or
 * else the first.
 */
function dueOn(day: number, installed: readonly Credential[]): string | undefined {
  const valid = installed.filter(({ from }) => day - from >= skewDays);
  return (valid.at(-1) ?? installed[0])?.chain.join();
}

function installedIn({ event }: NodeStep): Credential | undefined {
  const given = event.type === 'input' ? (event.input as HostInput) : undefined;
  return given?.type === 'install' ? given.credential : undefined;
}

function presentedIn({ effects }: NodeStep): string | undefined {
  const message = effects.find((effect) => effect.kind === 'send')?.message as Message | undefined;
  const flight = message?.type === 'ServerHello' ? message.records[1] : undefined;
  const contents = flight?.type === 'sealed' ? partsOfRecord(flight.sealed).contents : [];
  return contents.find((content) => content.type === 'Certificate')?.chain.join();
}

export const rotationProperties = [
  stepProperty<Host>(
    'an installation discards only certificates that are never due again',
    (step) => step.before !== null && installedIn(step) !== undefined,
    (step) => {
      const all = [...step.before.credentials, installedIn(step) as Credential];
      const { today: first, credentials: kept } = step.after;
      const days = [first, ...all.map(({ from }) => Math.max(first, from + skewDays))];
      const wrong = days.find((day) => dueOn(day, kept) !== dueOn(day, all));
      return wrong === undefined || `the certificate for day ${wrong} is lost`;
    },
  ),
  stepProperty<Host>(
    'a server presents the certificate that is due',
    (step) => step.before !== null && presentedIn(step) !== undefined,
    (step) => presentedIn(step) === dueOn(step.before.today, step.before.credentials),
  ),
];

export const rotationInvariant = nodeInvariant<Host>(
  'a server has at most two certificates, besides those whose validity begins on later days',
  (state) => state !== null,
  ({ credentials }) =>
    credentials.slice(2).every(({ from }, at) => from > (credentials[at + 1]?.from ?? from)),
);
