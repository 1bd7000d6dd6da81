/** `lockstep list`: the protocols that the other commands accept by name, grouped by topic. */
import { resolve } from 'node:path';
import { byTopic } from '../harness/conformance/api.ts';
import { printable } from '../harness/printable.ts';
import { exitCodes } from './command/exit-codes.ts';
import { print, printJson, table } from './command/output.ts';
import { allModels, locateModel } from './models/located-model.ts';
import { protocolNames, specFolder } from './repository.ts';

interface ListedProtocol {
  /** The argument that selects the protocol: the name of a bundled one, or a folder. */
  readonly name: string;
  readonly topic?: string;
  readonly book: readonly string[];
  /** The folder of the specification. */
  readonly specs: string;
  readonly bundled: boolean;
}

/**
 * Lists the models in the working folder and its subfolders, and the bundled ones. Returns the exit
 * code.
 */
export async function list({ json }: { readonly json?: boolean }): Promise<number> {
  const names = [...new Set([...allModels(), ...protocolNames()])];
  const protocols = byTopic(await Promise.all(names.map(describe)));
  if (json === true) printJson({ verdict: 'ok', exitCode: exitCodes.ok, protocols });
  else print(listTable(protocols));
  return exitCodes.ok;
}

async function describe(name: string): Promise<ListedProtocol> {
  const { topic, book = [], project } = await locateModel(name);
  // A local model hides a bundled one of the same name.
  const bundled = resolve(project.specs) === specFolder(name);
  return { name, ...(topic === undefined ? {} : { topic }), book, specs: project.specs, bundled };
}

function listTable(protocols: readonly ListedProtocol[]): string {
  const groupOf = ({ bundled, topic }: ListedProtocol): string =>
    bundled ? (topic ?? 'Others') : 'In this folder';
  const ordered = protocols.toSorted((one, other) => Number(one.bundled) - Number(other.bundled));
  const rows = [...new Set(ordered.map(groupOf))].flatMap((group) => [
    printable(group),
    ...ordered
      .filter((protocol) => groupOf(protocol) === group)
      .map(({ name, book }) => [`  ${printable(name)}`, printable(book.join(', '))]),
  ]);
  return table([{ title: 'protocol' }, { title: 'book sections' }], rows);
}
