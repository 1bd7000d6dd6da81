/** The command-line options of `lockstep check`. */
import type { TlcExtras } from './check-flags.ts';

export interface CheckOptions {
  readonly config?: string;
  readonly thorough?: boolean;
  readonly json?: boolean;
  /** The following options apply only to a .tla file. */
  readonly const?: readonly string[];
  readonly inv?: readonly string[];
  readonly inductive?: string;
  readonly library?: readonly string[];
  /** `--no-deadlock` makes it false; otherwise the configuration decides. */
  readonly deadlock?: boolean;
  /** A number or `auto`. It also applies to a protocol. */
  readonly workers?: string;
  readonly states?: number;
  readonly depth?: number;
  readonly seconds?: number;
  /** In MB. */
  readonly memory?: number;
  readonly dfs?: boolean;
  readonly simulate?: boolean;
  readonly count?: number;
  readonly seed?: number;
  readonly continue?: boolean;
  readonly unsound?: boolean;
  readonly keepTranslation?: boolean;
  readonly coverage?: boolean;
  readonly dumpTrace?: string;
  readonly html?: string;
  readonly dumpGraph?: string;
  readonly loadTrace?: string;
  /** Files and folders that the specification may read besides the working folder. */
  readonly allowRead?: readonly string[];
  readonly allowWrite?: boolean;
  /** Further settings from TLC's flags. */
  readonly tlc?: TlcExtras;
}
