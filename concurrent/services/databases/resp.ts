/**
 * The framing of Redis's protocol, RESP2 and RESP3. Clients' parsers do not say where a message
 * ends, which the bridge must know.
 */
import type { Backlog } from './server.ts';

export type Word = Buffer | string | number;

export interface Message {
  readonly bytes: Buffer;
  /** The strings and numbers in it, at any depth. */
  readonly words: readonly Buffer[];
}

const nil = Buffer.from('nil');

export function encode(words: readonly Word[]): Buffer {
  const parts = words.flatMap((word) => {
    const bytes = typeof word === 'object' ? word : Buffer.from(String(word));
    return [Buffer.from(`$${bytes.length}\r\n`), bytes, Buffer.from('\r\n')];
  });
  return Buffer.concat([Buffer.from(`*${words.length}\r\n`), ...parts]);
}

/** Reads one stream. It resumes an incomplete message where it stopped. */
export class Reader {
  #words: Buffer[] = [];
  #at = 0;
  #valuesLeft = 1;

  *messages(backlog: Backlog): Generator<Message> {
    while (this.#readValue(backlog.bytes)) {
      if (--this.#valuesLeft > 0) continue;
      const message = { bytes: backlog.take(this.#at), words: this.#words };
      [this.#words, this.#at, this.#valuesLeft] = [[], 0, 1];
      yield message;
    }
  }

  #readValue(bytes: Buffer): boolean {
    const end = bytes.indexOf('\r\n', this.#at);
    if (end < 0) return false;
    const type = String.fromCharCode(bytes[this.#at]!);
    const line = bytes.subarray(this.#at + 1, end);
    const count = Number(String(line)) || 0;
    let next = end + 2;
    if (type === '_' || ('$*'.includes(type) && count < 0)) this.#words.push(nil);
    else if ('$=!'.includes(type)) {
      next += count + 2;
      if (next > bytes.length) return false;
      this.#words.push(bytes.subarray(end + 2, next - 2));
    } else if ('*~>%'.includes(type)) this.#valuesLeft += type === '%' ? 2 * count : count;
    else this.#words.push(line);
    this.#at = next;
    return true;
  }
}
