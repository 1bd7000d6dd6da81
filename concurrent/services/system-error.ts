/** The errors of system calls, as Node reports them. */
import util from 'node:util';

/** Bun lacks this function. The module must load there, so that a check can say why it fails. */
export const systemErrors = util.getSystemErrorMap?.() ?? new Map<number, [string, string]>();

const errnos = new Map([...systemErrors].map(([errno, [code]]) => [code, errno]));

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
  const [, description] = systemErrors.get(errnoOf(code))!;
  const message = `listen ${code}: ${description} ${address}${port < 0 ? '' : `:${port}`}`;
  return Object.assign(systemError('listen', code), { message, address, port });
}
