/**
 * Bytes as text that needs no escaping in a string literal: five characters for four bytes, 6 % less
 * than base64. The digits are the 85 characters from `(` on, with `~` for the backslash.
 */

const zero = 40;

export function toBase85(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 4) {
    const group = [0, 1, 2, 3].reduce((sum, index) => sum * 256 + (bytes[at + index] ?? 0), 0);
    const digits = [4, 3, 2, 1, 0].map((power) => zero + (Math.floor(group / 85 ** power) % 85));
    text += String.fromCharCode(...digits.slice(0, bytes.length - at + 1));
  }
  return text.replaceAll('\\', '~');
}

export function fromBase85(text: string): Uint8Array<ArrayBuffer> {
  // A short last group is padded with the highest digit, which rounds its bytes up to their values.
  const digits = `${text.replaceAll('~', '\\')}||||`;
  const view = new DataView(new ArrayBuffer(4 * Math.ceil(text.length / 5)));
  for (let at = 0; at < text.length; at += 5) {
    let group = 0;
    for (let index = 0; index < 5; index++)
      group = group * 85 + digits.charCodeAt(at + index) - zero;
    view.setUint32((at / 5) * 4, group);
  }
  return new Uint8Array(view.buffer, 0, Math.floor((text.length * 4) / 5));
}
