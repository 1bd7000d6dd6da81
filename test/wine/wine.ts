/**
 * Runs command lines of cmd.exe with Node for Windows, under Wine. CONTRIBUTING.md says how to
 * install both. Each workaround here is for a gap in Wine 8, and changes no file of Lockstep.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { randomLibrary } from './random-library.ts';

/** A conda environment for Windows, with Node and perhaps Java. */
const programs = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'lockstep/windows');
const javaHome = join(programs, 'Library/lib/jvm');

export const hasWindowsJava = existsSync(javaHome);

/** What is missing, if the tests cannot run here. */
export function missingForWine(): string | undefined {
  if (spawnSync('wine', ['--version']).status !== 0) return 'Wine';
  return existsSync(join(programs, 'node.exe')) ? undefined : 'Node for Windows';
}

/** Wine shows the root of the file system as the drive Z. */
export const windowsPath = (path: string): string => `Z:${path.replaceAll('/', '\\')}`;

/** Wine would quote the line as one argument. Node gives it to cmd.exe as it was typed. */
const startShell =
  "process.exitCode = child_process.spawnSync(process.env.LINE, { shell: true, stdio: 'inherit' }).status";

export interface Answer {
  readonly status: number | null;
  /** Standard output and standard error, with line feeds. */
  readonly output: string;
}

export class Windows {
  /** `WINE_FOLDER` names a folder that is kept, so that single tests can be repeated. */
  readonly #prefix = process.env.WINE_FOLDER ?? mkdtempSync(join(tmpdir(), 'lockstep-wine-'));
  readonly #drive = join(this.#prefix, 'drive_c');
  readonly #env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ofThisRun.test(name))),
    WINEPREFIX: this.#prefix,
    WINEDEBUG: '-all',
    // No browser or menu entry of the real desktop is opened or written.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe,winebrowser.exe=',
    WINEPATH: windowsPath(programs),
    JAVA_HOME: windowsPath(javaHome),
    NODE_OPTIONS: '--no-deprecation --require C:/sockets.cjs',
    NO_COLOR: '1',
    LC_ALL: 'C.UTF-8',
    npm_config_cache: windowsPath(join(homedir(), '.npm')),
    npm_config_prefer_offline: 'true',
    // Lockstep is not on a registry, so npx must never install a package of that name.
    npm_config_yes: 'false',
  };

  open(): void {
    this.#wine('wine', 'wineboot', '--init');
    this.#wine('wine', 'reg', 'add', 'HKCU\\Software\\Wine', '/v', 'Version', '/d', 'win10', '/f');
    const library = 'windows/system32/bcryptprimitives.dll';
    if (!existsSync(this.path(library))) writeFileSync(this.path(library), randomLibrary());
    // Wine refuses the socket option that `fetch` sets.
    this.write('sockets.cjs', "process.binding('tcp_wrap').TCP.prototype.setKeepAlive = () => 0;");
  }

  close(): void {
    // This ends only the processes of this prefix.
    this.#wine('wineserver', '--kill');
    if (process.env.WINE_FOLDER === undefined)
      rmSync(this.#prefix, { recursive: true, maxRetries: 5 });
  }

  /** Where a path of the drive C is on this machine. */
  path(path: string): string {
    return join(this.#drive, path);
  }

  /** Writes a text with CRLF, as an editor on Windows does. */
  write(path: string, text: string): void {
    mkdirSync(dirname(this.path(path)), { recursive: true });
    writeFileSync(this.path(path), text.replace(/\r?\n/g, '\r\n'));
  }

  /** Wine's cmd.exe ends npm's scripts for programs at their `goto`, silently and with success. */
  repairShims(project: string): void {
    const folder = join(project, 'node_modules/.bin');
    for (const name of readdirSync(this.path(folder)).filter((each) => each.endsWith('.cmd'))) {
      const text = readFileSync(this.path(join(folder, name)), 'utf8');
      this.write(join(folder, name), text.replace(/^endLocal & goto .*%COMSPEC% & /m, ''));
    }
  }

  /** Runs one line in a folder of the drive C. Node for Windows cannot write to a pipe of Linux. */
  async run(folder: string, line: string, env: NodeJS.ProcessEnv = {}): Promise<Answer> {
    const file = openSync(this.path('output.txt'), 'w');
    const child = spawn('wine', [join(programs, 'node.exe'), '-e', startShell], {
      cwd: this.path(folder),
      env: { ...this.#env, ...env, LINE: line },
      stdio: ['ignore', file, file],
    });
    closeSync(file);
    const [status] = await once(child, 'exit');
    return { status, output: readFileSync(this.path('output.txt'), 'utf8').replaceAll('\r', '') };
  }

  #wine(program: string, ...words: readonly string[]): void {
    spawnSync(program, words, { env: this.#env, stdio: 'ignore' });
  }
}

/** The variables with which npm and Vitest describe the run on Linux. */
const ofThisRun =
  /^(npm_(?!config_registry)|VITEST|XDG_|(CI|NIGHTLY|WHOLE|ONLY|VERIFY|RESULTS|BASE|NODE|NODE_ENV|FORCE_COLOR)$)/;
