/**
 * The extensions that we know, with the numbers of RFC 8446, section 4.2. Others are passed over,
 * where a peer may send them.
 */
import type { Bytes } from '../../protocol.ts';
import { type Format, fixed, list, opaque, readAll, struct, uint } from './format.ts';
import { refuse } from './refusal.ts';

export interface Extension {
  readonly type: number;
  readonly data: Bytes;
}

export const extension: Format<Extension> = struct({ type: uint(2), data: opaque(0, 2 ** 16 - 1) });

interface Kind<Value> {
  readonly type: number;
  readonly format: Format<Value>;
}

const keyShareEntry = struct({ group: uint(2), share: opaque(1, 2 ** 16 - 1) });

/** They stand last in a hello, and cover all that is before them. */
export const binders = list(opaque(32, 255), 33, 2 ** 16 - 1);

export const kinds = {
  serverName: {
    type: 0,
    format: list(struct({ type: uint(1), name: opaque(1, 2 ** 16 - 1) }), 1, 2 ** 16 - 1),
  },
  supportedGroups: { type: 10, format: list(uint(2), 2, 2 ** 16 - 1) },
  signatureAlgorithms: { type: 13, format: list(fixed(2), 2, 2 ** 16 - 2) },
  preSharedKeys: {
    type: 41,
    format: struct({
      identities: list(struct({ identity: opaque(1, 2 ** 16 - 1), age: uint(4) }), 7, 2 ** 16 - 1),
      binders,
    }),
  },
  selectedIdentity: { type: 41, format: uint(2) },
  earlyData: { type: 42, format: fixed(0) },
  supportedVersions: { type: 43, format: list(uint(2), 2, 254) },
  selectedVersion: { type: 43, format: uint(2) },
  pskModes: { type: 45, format: opaque(1, 255) },
  keyShares: { type: 51, format: list(keyShareEntry, 0, 2 ** 16 - 1) },
  /** Of another hello that is wanted. */
  wantedGroup: { type: 51, format: uint(2) },
  selectedShare: { type: 51, format: keyShareEntry },
} as const;

export function extend<Value>({ type, format }: Kind<Value>, value: Value): Extension {
  return { type, data: format.write(value) };
}

export function find<Value>(
  extensions: readonly Extension[],
  { type, format }: Kind<Value>,
): Value | undefined {
  const found = extensions.find((one) => one.type === type);
  return found && readAll(format, found.data);
}

/** An answer has only what was asked for, and nothing has an extension twice. */
export function check(
  extensions: readonly Extension[],
  allowed?: readonly { readonly type: number }[],
): void {
  const types = new Set(extensions.map(({ type }) => type));
  if (types.size < extensions.length) refuse('illegal_parameter');
  for (const type of types) {
    if (allowed?.every((kind) => kind.type !== type)) refuse('unsupported_extension');
  }
}
