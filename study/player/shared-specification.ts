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

/**
 * The version of the JSON in a link. Links are stored data, so every earlier version must stay
 * readable. A new field that an older page may ignore needs no new version.
 */
const linkVersion = 1;

/** Why a link cannot be shown. */
export type LinkProblem = 'damaged' | 'newer';

export interface Link extends SharedSpecification {
  /** The choices of a run by hand, or `check` for the counterexample, which is found again. */
  readonly run?: readonly string[] | 'check' | undefined;
}

/** The JSON that a link carries. */
export function writeShared(shared: Link): string {
  return JSON.stringify({ version: linkVersion, ...shared });
}

/** Reads the parsed JSON of a link, which is untrusted. The first links had no version. */
export function readShared(json: unknown): Link | LinkProblem {
  const { version = 1, module, config, run } = (json ?? {}) as Record<string, unknown>;
  if (typeof version !== 'number') return 'damaged';
  if (version > linkVersion) return 'newer';
  if (typeof module !== 'string' || typeof config !== 'string') return 'damaged';
  const isPath = Array.isArray(run) && run.every((key) => typeof key === 'string');
  return { module, config, ...((isPath || run === 'check') && { run }) };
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
