/** A module with its configuration, as the playground edits it and as a link carries it. */
import { type ProtocolData, withoutCode } from './data.ts';

export interface SharedSpecification {
  /** The root module, and after it any modules that it uses. */
  readonly module: string;
  readonly config: string;
}

export const emptySpecification: SharedSpecification = {
  module: `---- MODULE Playground ----
EXTENDS Naturals, Sequences, FiniteSets

\\* Declare the VARIABLES, and define Init and Next.

====
`,
  config: `INIT Init
NEXT Next
`,
};

/** Undefined for anything but the JSON of a specification: links are untrusted. */
export function readShared(json: unknown): SharedSpecification | undefined {
  const { module, config } = (json ?? {}) as Partial<SharedSpecification>;
  return typeof module === 'string' && typeof config === 'string' ? { module, config } : undefined;
}

/** The files are named after the first module. */
export function dataOf({ module, config }: SharedSpecification): ProtocolData {
  const name = /----\s*MODULE\s+(\w+)/.exec(module)?.[1] ?? 'Playground';
  const root = `${name}.tla`;
  const path = `${name}.cfg`;
  return {
    ...withoutCode,
    name,
    texts: [
      [root, module],
      [path, config],
    ],
    configs: [{ name: path, path, root }],
    properties: [],
  };
}
