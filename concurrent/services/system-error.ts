/** The errors of system calls, as Node reports them. */
import { getSystemErrorMap } from 'node:util';

const errnos = new Map([...getSystemErrorMap()].map(([errno, [code]]) => [code, errno]));

export const errnoOf = (code: string): number => errnos.get(code)!;

export function systemError(syscall: string, code: string, detail = ''): Error {
  return Object.assign(new Error(`${syscall} ${code} ${detail}`.trim()), {
    errno: errnoOf(code),
    code,
    syscall,
  });
}

/** The port of a Unix socket is -1. */
export function listenError(code: string, address: string, port: number): Error {
  const [, description] = getSystemErrorMap().get(errnoOf(code))!;
  const message = `listen ${code}: ${description} ${address}${port < 0 ? '' : `:${port}`}`;
  return Object.assign(systemError('listen', code), { message, address, port });
}
