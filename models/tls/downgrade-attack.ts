/**
 * What FREAK and Logjam did in 2015. Mallory has changed a hello so that the server takes a group
 * that she can break. She puts the server's certificate and signature into an answer to the real
 * hello, and makes the last message herself.
 */
import { finishedKey, handshakeTraffic } from '../../impl/tls/key-schedule.ts';
import type { ClientHello, Handshake, Message } from '../../impl/tls/message.ts';
import { keyOfRecord, secretIn, symbolic } from './symbolic.ts';

/**
 * What she learns of a handshake in a group that she can break. Undefined: it is another group, or
 * a ticket protects it.
 */
function broken(answer: Message, hello: ClientHello) {
  const [first, second] = answer.records;
  if (first?.type !== 'ServerHello' || second?.type !== 'sealed' || first.isResumed)
    return undefined;
  const { group, share } = first.share;
  const said = hello.shares.find((one) => one.group === group);
  if (said === undefined || group !== 'Weak') return undefined;
  const agreed = symbolic.agree(group, secretIn(group, said.share), share) ?? '';
  const transcript = [hello, first];
  const keys = { ticketKey: symbolic.zeros, agreed };
  const contents = symbolic.open(keyOfRecord(second.sealed), 0, second.sealed) ?? [];
  const proofs = contents.filter((one) => one.type !== 'data' && one.type !== 'alert');
  return { first, proofs, ...handshakeTraffic(symbolic, keys, transcript) };
}

const finished = (traffic: string, transcript: readonly Handshake[]) => {
  const mac = symbolic.mac(finishedKey(symbolic, traffic), symbolic.hash(transcript));
  return { type: 'Finished', mac } as const;
};

/** The same proofs, for a client that has sent another hello. */
export function transplanted(answer: Message, hello: ClientHello): Message | undefined {
  const known = broken(answer, hello);
  if (known === undefined) return undefined;
  const { first, server } = known;
  const proofs = known.proofs.slice(0, -1);
  const last = finished(server, [hello, first, ...proofs]);
  const sealed = symbolic.seal(server, 0, [...proofs, last]);
  return { ...answer, records: [first, { type: 'sealed', sealed }] };
}

/** Mallory's Finished for the server. */
export function finishedBy(answer: Message, hello: ClientHello): Message | undefined {
  const known = broken(answer, hello);
  if (known === undefined) return undefined;
  const { first, proofs, client } = known;
  const sealed = symbolic.seal(client, 0, [finished(client, [hello, first, ...proofs])]);
  const { source: dest, dest: source } = answer;
  return { ...answer, type: 'Finished', source, dest, records: [{ type: 'sealed', sealed }] };
}

/** Mallory answers for herself, and leaves out certificate and signature. */
export function withoutProofs(message: Message): Message | undefined {
  const [hello] = message.records;
  const said = hello?.type === 'ClientHello' ? hello.shares[0] : undefined;
  if (hello?.type !== 'ClientHello' || said === undefined) return undefined;
  const { group } = said;
  const secret = `<mallory 1 ${group}>`;
  const share = { group, share: symbolic.shareOf(group, secret) };
  const answer = { type: 'ServerHello', share, isResumed: false } as const;
  const agreed = symbolic.agree(group, secret, said.share) ?? '';
  const keys = { ticketKey: symbolic.zeros, agreed };
  const { server } = handshakeTraffic(symbolic, keys, [hello, answer]);
  const extensions = { type: 'EncryptedExtensions', takesEarlyData: false } as const;
  const last = finished(server, [hello, answer, extensions]);
  const sealed = symbolic.seal(server, 0, [extensions, last]);
  const { source: dest, dest: source } = message;
  const records = [answer, { type: 'sealed', sealed }] as const;
  return { ...message, type: 'ServerHello', source, dest, records };
}
