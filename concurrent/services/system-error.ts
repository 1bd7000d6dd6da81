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
