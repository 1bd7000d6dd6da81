/**
 * What the specifications leave out: limits, the idle timeout, data in records, tickets, dates and
 * refusals.
 */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Connection } from '../../impl/tls/connection.ts';
import type { Host } from '../../impl/tls/host.ts';
import { finishedKey } from '../../impl/tls/key-schedule.ts';
import type { Content, Handshake, Message } from '../../impl/tls/message.ts';
import type { Operation } from '../../impl/tls/tls.ts';
import { messagesIn, operationIn, outcomeIn } from '../lib/step-io.ts';
import { illegalVariants, isGenuine } from './attacker.ts';
import { partsOfRecord, symbolic } from './symbolic.ts';

/** The attacker is a node too, and has no state. */
const isHost = (state: Host | null): boolean => state !== null;

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Host>('connections and tickets are within the capacity', isHost, (host) =>
    [host.connections, host.tickets, host.issued].every(
      ({ size }) => size <= host.setting.capacity,
    ),
  ),
  nodeInvariant<Host>('unread data is within its limit', isHost, ({ connections, setting }) =>
    [...connections.values()].every(({ arrived }) => arrived.length <= setting.unreadBytes),
  ),
];

/** The connections that a step has used: it has replaced their state. */
function used({ before, after }: TimedStep<Host>): readonly string[] {
  return [...(after?.connections ?? [])].flatMap(([id, connection]) =>
    before?.connections.get(id) === connection ? [] : [id],
  );
}

const idleTicks = ({ setting }: Host): number => setting.idleTicks ?? Number.POSITIVE_INFINITY;

/** A message that leaves the state as it is counts as activity too. */
const active = (step: TimedStep<Host>): readonly string[] => [
  ...used(step),
  ...(step.event.type === 'deliver' ? [(step.event.message as Message).connection] : []),
];

export const timed: readonly TimedProperty[] = [
  within<Host>('an idle connection is dropped', {
    appliesTo: isHost,
    pending: ({ connections }) => connections.keys(),
    closes: active,
    ticks: idleTicks,
  }),
  notBefore<Host>('a connection in use does not time out', {
    appliesTo: isHost,
    opens: used,
    cancels: ({ event, before, after }) =>
      event.type === 'timer'
        ? []
        : [...(before?.connections.keys() ?? [])].filter((id) => !after?.connections.has(id)),
    forbids: ({ event }) => event.type === 'timer' && event.timer,
    ticks: idleTicks,
  }),
];

type Step = NodeStep<Host>;

const sent = ({ effects }: Step, ...types: readonly Message['type'][]): readonly Message[] =>
  messagesIn<Message>(effects).filter(({ type }) => types.includes(type));

const messageIn = ({ event, before }: Step) =>
  event.type === 'deliver' && before !== null ? (event.message as Message) : undefined;

function callIn<Type extends Operation['type']>({ event }: Step, type: Type) {
  const operation = operationIn<Operation>(event);
  return operation?.type === type ? (operation as Extract<Operation, { type: Type }>) : undefined;
}

const opened = (messages: readonly Message[]) =>
  messages.flatMap(({ records }) =>
    records.flatMap((record) => (record.type === 'sealed' ? partsOfRecord(record.sealed) : [])),
  );
const dataIn = (contents: readonly Content[]): string =>
  contents.map((content) => (content.type === 'data' ? content.bytes : '')).join('');

/** The connection that a message is for, before and after the step. */
function endsOf(step: Step): readonly (Connection | undefined)[] {
  const id = messageIn(step)?.connection ?? '';
  return [step.before?.connections.get(id), step.after?.connections.get(id)];
}

/** Whether a message begins with the very record that its connection expects. */
function isNextRecord(step: Step): boolean {
  const message = messageIn(step);
  const [record] = message?.records ?? [];
  if (message === undefined || record?.type !== 'sealed') return false;
  const { traffic, number } = partsOfRecord(record.sealed);
  return sameData(endsOf(step)[0]?.reads ?? null, { traffic, number });
}

const isHello = (step: Step): boolean =>
  messageIn(step)?.records[0]?.type === 'ClientHello' && endsOf(step)[0] === undefined;

const isConnected = (step: Step): boolean =>
  sent(step, 'Finished').length > 0 && step.before !== null;

/** The client accepts the ServerHello, and rejects a later record of the same message. */
function failsAfterServerHello(step: Step): boolean {
  const outcome = outcomeIn(step);
  if (outcome?.type !== 'fail' || messageIn(step)?.records[0]?.type !== 'ServerHello') return false;
  return outcome.reason !== 'illegal_parameter';
}

/** Whether the host would drop the connection if this message arrived. */
function aborts({ world, node }: Step, host: Host, message: Message): boolean {
  const { state = host } = world.protocol.program(node).receive(host, message) ?? {};
  return !(state as Host).connections.has(message.connection);
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Host>(
    'the next record is accepted, unless it is fatal or too much',
    (step) => isNextRecord(step) && isGenuine(messageIn(step) as Message),
    (step) => {
      const [was, is] = endsOf(step);
      const contents = opened([messageIn(step) as Message]).flatMap((record) => record.contents);
      const arrived = (was?.arrived ?? '') + dataIn(contents);
      const isFatal = contents.some((one) => one.type === 'alert' && one.alert !== 'close_notify');
      if (isFatal) return is === undefined && sent(step, 'Alert').length === 0;
      return arrived.length > step.before.setting.unreadBytes
        ? is === undefined
        : is?.arrived === arrived;
    },
  ),
  stepProperty<Host>(
    'records and keys stay within their limits',
    (step) => step.before !== null && sent(step, 'Data').length > 0,
    (step) => {
      const { recordBytes, recordsPerKey } = step.before.setting;
      return opened(sent(step, 'Data')).every(
        ({ number, contents }) =>
          contents[0]?.type === 'KeyUpdate' ||
          (number < recordsPerKey && dataIn(contents).length <= recordBytes),
      );
    },
  ),
  stepProperty<Host>(
    'a record that breaks the rules of the handshake would abort the connection',
    (step) => isNextRecord(step) || isConnected(step),
    (step) =>
      illegalVariants(messageIn(step) as Message).every((one) => aborts(step, step.before, one)),
  ),
  stepProperty<Host>(
    'a correct Finished under the 0-RTT key would abort the connection',
    (step) => isHello(step) && endsOf(step)[1]?.early === 'taken',
    (step) => {
      const { handshake, reads } = endsOf(step)[1] as Connection;
      if (handshake?.role !== 'server' || reads === undefined) return true;
      const mac = symbolic.mac(
        finishedKey(symbolic, handshake.traffic),
        symbolic.hash(handshake.transcript),
      );
      const sealed = symbolic.seal(reads.traffic, reads.number, [{ type: 'Finished', mac }]);
      const records = [{ type: 'sealed', sealed } as const];
      return aborts(step, step.after, {
        ...(messageIn(step) as Message),
        type: 'Finished',
        records,
      });
    },
  ),
  stepProperty<Host>(
    'a record that fails to decrypt aborts the connection, unless it may be rejected 0-RTT data',
    (step) => {
      const [was] = endsOf(step);
      const isOpen = was?.reads !== undefined && (!was.handshake || was.early !== 'ignored');
      return isOpen && messageIn(step)?.records[0]?.type === 'sealed' && !isNextRecord(step);
    },
    (step) => endsOf(step)[1] === undefined,
  ),
  stepProperty<Host>(
    'a local failure sends a fatal alert, and a truncation aborts',
    (step) => messageIn(step) !== undefined && endsOf(step)[0] !== undefined,
    (step) => {
      const [was, is] = endsOf(step);
      const message = messageIn(step) as Message;
      if (is !== undefined) return !message.isLast || (is.reads === undefined && !is.handshake);
      const mayBeFromPeer = message.isLast || message.type === 'Alert';
      const hasKeys = was?.writes !== undefined || failsAfterServerHello(step);
      return mayBeFromPeer || !hasKeys || sent(step, 'Alert').length === 1;
    },
  ),

  stepProperty<Host>(
    'a server with room answers, and resumes exactly if it knows the ticket',
    isHello,
    (step) => {
      const { connections, setting, credentials, issued, count } = step.before;
      const [hello] = messageIn(step)?.records ?? [];
      const [reply] = sent(step, 'ServerHello', 'Alert');
      const isFull = connections.size >= setting.capacity || count === setting.handshakesMax;
      if (credentials.length === 0) return reply?.type !== 'ServerHello';
      if (isFull && reply?.type !== 'ServerHello') return true;
      const [answer] = reply?.records ?? [];
      if (hello?.type !== 'ClientHello' || answer?.type !== 'ServerHello')
        return reply !== undefined;
      const identity = hello.identities[0] ?? '';
      const altered = {
        ...(messageIn(step) as Message),
        records: [{ ...hello, hasEarlyData: !hello.hasEarlyData }],
      };
      if (answer.isResumed && !aborts(step, step.before, altered))
        return 'the binder does not protect the hello';
      return answer.isResumed === issued.has(identity) && !step.after.issued.has(identity);
    },
  ),
  stepProperty<Host>("a server's signature covers the whole transcript", isHello, (step) => {
    const replies = sent(step, 'ServerHello');
    const flight = opened(replies)[0]?.contents ?? [];
    const hellos = [messageIn(step)?.records[0], replies[0]?.records[0]];
    return flight.every(
      (content, at) =>
        content.type !== 'CertificateVerify' ||
        content.signature.includes(
          symbolic.hash([...hellos, ...flight.slice(0, at)] as Handshake[]),
        ),
    );
  }),
  stepProperty<Host>(
    'a client offers a ticket once, and only before it expires',
    (step) => callIn(step, 'connect') !== undefined && sent(step, 'ClientHello').length > 0,
    (step) => {
      const { name = '', early = '' } = callIn(step, 'connect') ?? {};
      const ticket = step.before.tickets.get(name);
      const identities =
        ticket !== undefined && step.before.today <= ticket.until ? [ticket.identity] : [];
      const later = { ...step.before, today: (ticket?.until ?? 0) + 0.125 };
      const late =
        ticket && step.world.protocol.program(step.node).call?.(later, callIn(step, 'connect'));
      const [offer] =
        sent({ ...step, effects: late?.effects ?? [] }, 'ClientHello')[0]?.records ?? [];
      if (offer?.type === 'ClientHello' && offer.identities.length > 0)
        return 'it would be offered after its expiry';
      const hellos = sent(step, 'ClientHello');
      const [hello] = hellos[0]?.records ?? [];
      const data = dataIn(opened(hellos).flatMap(({ contents }) => contents));
      return (
        hello?.type === 'ClientHello' &&
        sameData(hello.identities, identities) &&
        data === (identities.length > 0 ? early : '') &&
        !step.after.tickets.has(name)
      );
    },
  ),
  stepProperty<Host>(
    'tickets expire with the certificate, within a week, and resuming adds no time',
    isConnected,
    (step) => {
      const [was, is] = endsOf(step);
      const { today } = step.before;
      const contents = opened([messageIn(step) as Message]).flatMap((record) => record.contents);
      const { chain } = contents.find((content) => content.type === 'Certificate') ?? {};
      const { from = today, until = was?.ticketsUntil ?? 0 } =
        (chain && symbolic.inspect(chain, '')) ?? {};
      const isValid = chain === undefined || (from <= today && today <= until);
      return isValid && (is?.ticketsUntil ?? 0) <= Math.min(until, today + 7);
    },
  ),
  stepProperty<Host>(
    'a new ticket is stored, and evicts a valid one only from a full table',
    (step) => step.before !== null && sent(step, 'Ticket').length > 0,
    ({ before: { issued, today, setting }, after }) => {
      const valid = [...issued.values()].filter(({ until }) => today <= until);
      const isNew = [...after.issued.keys()].some((identity) => !issued.has(identity));
      return isNew && after.issued.size >= Math.min(valid.length + 1, setting.capacity);
    },
  ),
];
