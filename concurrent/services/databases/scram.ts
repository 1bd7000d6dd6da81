/**
 * Logs in with SCRAM (RFC 5802) on behalf of a client, which gives its password over the simulated
 * connection. A driver's own exchange takes many steps, and thousands of hashes for each connection
 * of each run. The server still decides.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { encode, stringsOf } from './postgres-messages.ts';

export const mechanism = 'SCRAM-SHA-256';
/** AuthenticationCleartextPassword. */
export const passwordRequest = encode('R', '\0\0\0\x03');

const hmac = (key: Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

export class Scram {
  readonly #keys: Map<string, Buffer>;
  #greeting = '';
  #password = '';

  constructor(keys: Map<string, Buffer>) {
    this.#keys = keys;
  }

  begin(passwordMessage: Buffer): Buffer {
    this.#password = stringsOf(passwordMessage)[0]!.normalize('NFKC');
    this.#greeting = `n=,r=${randomBytes(18).toString('base64')}`;
    const first = `n,,${this.#greeting}`;
    return encode('p', `${mechanism}\0\0\0\0${String.fromCharCode(first.length)}${first}`);
  }

  answer(message: Buffer): Buffer {
    const challenge = message.toString('latin1', 9);
    const [nonce, salt = '', rounds] = challenge.split(',').map((field) => field.slice(2));
    const id = `${salt} ${rounds} ${this.#password}`;
    if (!this.#keys.has(id))
      this.#keys.set(
        id,
        pbkdf2Sync(this.#password, Buffer.from(salt, 'base64'), Number(rounds), 32, 'sha256'),
      );
    const key = hmac(this.#keys.get(id)!, 'Client Key');
    const last = `c=biws,r=${nonce}`;
    const signature = hmac(
      createHash('sha256').update(key).digest(),
      `${this.#greeting},${challenge},${last}`,
    );
    const proof = Buffer.from(key.map((byte, at) => byte ^ signature[at]!));
    return encode('p', `${last},p=${proof.toString('base64')}`);
  }
}
