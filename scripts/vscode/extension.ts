/**
 * The extension for VS Code. It starts `lockstep lsp`, and runs `lockstep check` on the open
 * module. Both come from the copy of the command line that bin/build-extension.js packs with it,
 * and run on the editor's own Node, so the user installs nothing else.
 */
import { spawn } from 'node:child_process';
import { basename, dirname, resolve } from 'node:path';
import {
  type CancellationToken,
  commands,
  type ExtensionContext,
  type OutputChannel,
  ProgressLocation,
  window,
  workspace,
} from 'vscode';
import { LanguageClient } from 'vscode-languageclient/node';

/** In the desktop editor, `process.execPath` is Electron, which this variable turns into Node. */
const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1', NO_COLOR: '1' };

export async function activate(context: ExtensionContext): Promise<void> {
  const lockstep = context.asAbsolutePath('lockstep/bin/lockstep.js');
  const output = window.createOutputChannel('Lockstep check');
  const args = [lockstep, 'lsp', ...libraryFlags()];
  const client = new LanguageClient(
    'lockstep',
    'Lockstep',
    { command: process.execPath, args, options: { env } },
    {
      documentSelector: [
        { scheme: 'file', pattern: '**/*.{tla,cfg,ts,mts,cts,tsx,js,mjs,cjs,jsx}' },
      ],
    },
  );
  context.subscriptions.push(
    output,
    client,
    commands.registerCommand('lockstep.check', () => checkOpenModule(lockstep, output)),
    workspace.onDidChangeConfiguration((change) => {
      if (!change.affectsConfiguration('lockstep.libraries')) return;
      args.splice(2, args.length, ...libraryFlags());
      void client.restart();
    }),
  );
  await client.start();
}

function libraryFlags(): string[] {
  const root = workspace.workspaceFolders?.[0]?.uri.fsPath ?? '';
  const folders = workspace.getConfiguration('lockstep').get<string[]>('libraries', []);
  return folders.flatMap((folder) => ['--library', resolve(root, folder)]);
}

async function checkOpenModule(lockstep: string, output: OutputChannel): Promise<void> {
  const uri = window.activeTextEditor?.document.uri;
  if (uri?.scheme !== 'file' || !uri.fsPath.endsWith('.tla')) {
    void window.showErrorMessage('Open a saved .tla file to check it.');
    return;
  }
  // The check reads from disk, and may read any other module or configuration too.
  const unsaved = workspace.textDocuments.filter(
    ({ isDirty, fileName }) => isDirty && /\.(tla|cfg)$/.test(fileName),
  );
  const saved = await Promise.all(unsaved.map((document) => document.save()));
  if (saved.includes(false)) {
    void window.showErrorMessage('A file could not be saved, so the check would see its old text.');
    return;
  }
  output.clear();
  output.show(true);
  const title = `Checking ${basename(uri.fsPath)}`;
  await window.withProgress(
    { location: ProgressLocation.Notification, title, cancellable: true },
    (_, cancellation) => runCheck(lockstep, uri.fsPath, output, cancellation),
  );
}

function runCheck(
  lockstep: string,
  file: string,
  output: OutputChannel,
  cancellation: CancellationToken,
): Promise<void> {
  const args = [lockstep, 'check', file, ...libraryFlags()];
  const child = spawn(process.execPath, args, { cwd: dirname(file), env });
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => output.append(text));
  // At SIGINT, the check reports how far it got.
  const stop = (): boolean => child.kill('SIGINT');
  cancellation.onCancellationRequested(stop);
  // A search may never end by itself, and must not outlive the editor.
  process.once('exit', stop);
  child.on('error', (error) => output.appendLine(`cannot run Lockstep: ${error.message}`));
  return new Promise((done) => {
    child.on('close', () => {
      process.off('exit', stop);
      done();
    });
  });
}
