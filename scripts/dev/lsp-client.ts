/** Starts `lockstep lsp` and talks to it as an editor does, for the tests and the benchmark. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  createMessageConnection,
  type Diagnostic,
  type MessageConnection,
  type PublishDiagnosticsParams,
} from 'vscode-languageserver/node';
import { root } from '../repository.ts';

export class LspClient {
  /** The latest diagnostics of each file, by its URI. */
  readonly published = new Map<string, readonly Diagnostic[]>();
  readonly #server: ChildProcessWithoutNullStreams;
  readonly #connection: MessageConnection;
  readonly #versions = new Map<string, number>();
  #onPublished: (params: PublishDiagnosticsParams) => void = () => undefined;
  #onFailure: (error: Error) => void = () => undefined;

  /** `words`: the script and its arguments. */
  constructor(words: readonly string[] = [join(root, 'bin', 'lockstep.js'), 'lsp']) {
    this.#server = spawn(process.execPath, words);
    this.#server.stderr.pipe(process.stderr);
    this.#server.on('exit', (code) => this.#onFailure(new Error(`the server exited with ${code}`)));
    this.#connection = createMessageConnection(this.#server.stdout, this.#server.stdin);
    this.#connection.onNotification('window/logMessage', ({ message }: { message: string }) =>
      this.#onFailure(new Error(message)),
    );
    this.#connection.onNotification(
      'textDocument/publishDiagnostics',
      (params: PublishDiagnosticsParams) => {
        this.published.set(params.uri, params.diagnostics);
        this.#onPublished(params);
      },
    );
    this.#connection.listen();
  }

  async initialize(folder: string): Promise<void> {
    const rootUri = pathToFileURL(folder).href;
    await this.#connection.sendRequest('initialize', {
      processId: null,
      rootUri,
      capabilities: {},
    });
  }

  /** Opens or changes a .tla or .cfg file, and waits for the diagnostics of that text. */
  edit(file: string, text: string): Promise<readonly Diagnostic[]> {
    const uri = pathToFileURL(file).href;
    const version = (this.#versions.get(uri) ?? 0) + 1;
    this.#versions.set(uri, version);
    const method = version === 1 ? 'didOpen' : 'didChange';
    const textDocument = version === 1 ? { uri, version, text } : { uri, version };
    const params = { textDocument, contentChanges: [{ text }] };
    return new Promise((resolve, reject) => {
      this.#onFailure = reject;
      this.#onPublished = (answer) => {
        if (answer.uri === uri && answer.version === version) resolve(answer.diagnostics);
      };
      void this.#connection.sendNotification(`textDocument/${method}`, params);
    });
  }

  /** Reports that a file has changed on disk, and waits for the diagnostics of an open one. */
  changedOnDisk(changed: string, open: string): Promise<readonly Diagnostic[]> {
    return new Promise((resolve, reject) => {
      this.#onFailure = reject;
      this.#onPublished = (answer) => {
        if (answer.uri === pathToFileURL(open).href) resolve(answer.diagnostics);
      };
      const changes = [{ uri: pathToFileURL(changed).href, type: 2 }];
      void this.#connection.sendNotification('workspace/didChangeWatchedFiles', { changes });
    });
  }

  async close(file: string): Promise<void> {
    const uri = pathToFileURL(file).href;
    this.#versions.delete(uri);
    await this.#connection.sendNotification('textDocument/didClose', { textDocument: { uri } });
  }

  /** `method` is a request about a file, such as `hover`. Lines and characters count from 0. */
  ask<Answer>(method: string, file: string, line = 0, character = 0): Promise<Answer> {
    const textDocument = { uri: pathToFileURL(file).href };
    const params = { textDocument, position: { line, character } };
    return this.#connection.sendRequest(`textDocument/${method}`, params);
  }

  /** Returns the exit code of the server. */
  async stop(): Promise<number> {
    await this.#connection.sendRequest('shutdown');
    const exited = once(this.#server, 'exit');
    await this.#connection.sendNotification('exit');
    const [code] = await exited;
    this.#connection.dispose();
    return code;
  }
}
