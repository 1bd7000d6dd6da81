/** Connects the messages of the Language Server Protocol to the workspace. */
import type { Connection, TextDocumentIdentifier } from 'vscode-languageserver';
import { InputError } from '../../harness/project-file-error.ts';
import { DiagnosticError } from '../../harness/tla/api.ts';
import { version } from '../repository.ts';
import { diagnosticsOf } from './diagnostics.ts';
import { definitions, hover, implementations, outline } from './requests.ts';
import { type Document, pathOf, Workspace } from './workspace.ts';

/** The editor sends the whole text after each change. A module is too short for that to matter. */
const fullText = 1;

/** The other open files may depend on a changed one. They wait for a pause in the typing. */
const pauseMillis = 400;

/** The protocol's error for a request after `shutdown`. */
const invalidRequest = -32600;

/** `failure` makes an error of the protocol's library, which only the caller has loaded. */
export function serve(
  connection: Connection,
  libraries: readonly string[],
  failure: (code: number, message: string) => Error,
): void {
  const workspace = new Workspace(libraries);
  let canWatch = false;
  let isShutDown = false;
  connection.onInitialize(({ workspaceFolders, rootUri, capabilities }) => {
    canWatch = capabilities.workspace?.didChangeWatchedFiles?.dynamicRegistration === true;
    const uris = workspaceFolders?.map(({ uri }) => uri) ?? [rootUri ?? ''];
    workspace.roots = uris.flatMap((uri) => pathOf(uri) ?? []);
    return {
      serverInfo: { name: 'lockstep', version: version() },
      capabilities: {
        textDocumentSync: { openClose: true, change: fullText },
        hoverProvider: true,
        definitionProvider: true,
        implementationProvider: true,
        documentSymbolProvider: true,
      },
    };
  });
  connection.onInitialized(() => {
    if (canWatch) watchFiles(connection);
  });
  connection.onShutdown(() => {
    isShutDown = true;
  });
  const answer: typeof answerFor = (document, compute) => {
    if (isShutDown) throw failure(invalidRequest, 'the server has been shut down');
    return answerFor(document, compute);
  };
  followDocuments(connection, workspace);
  connection.onHover(({ textDocument, position }) =>
    answer(textDocument, (file) => hover(workspace, file, position)),
  );
  connection.onDefinition(({ textDocument, position }) =>
    answer(textDocument, (file) => definitions(workspace, file, position)),
  );
  connection.onImplementation(({ textDocument, position }) =>
    answer(textDocument, (file) => implementations(workspace, file, position)),
  );
  connection.onDocumentSymbol(({ textDocument }) =>
    answer(textDocument, (file) => outline(workspace, file)),
  );
  connection.listen();
}

/** Asks the editor to report changes on disk, such as those of `git checkout`. */
function watchFiles(connection: Connection): void {
  const method = 'workspace/didChangeWatchedFiles';
  const registerOptions = { watchers: [{ globPattern: '**/*.{tla,cfg}' }] };
  connection
    .sendRequest('client/registerCapability', {
      registrations: [{ id: method, method, registerOptions }],
    })
    .catch((error: Error) => connection.console.warn(`files are not watched: ${error.message}`));
}

/** A file that cannot be read has no answer. Its diagnostics say why. */
function answerFor<Result>(
  { uri }: TextDocumentIdentifier,
  compute: (file: string) => Result,
): Result | null {
  const file = pathOf(uri);
  try {
    return file === undefined ? null : compute(file);
  } catch (error) {
    if (error instanceof InputError || error instanceof DiagnosticError) return null;
    throw error;
  }
}

function isChecked(file: string): boolean {
  return /\.(?:tla|cfg)$/.test(file);
}

function followDocuments(connection: Connection, workspace: Workspace): void {
  const timers = new Map<string, NodeJS.Timeout>();
  const publish = (file: string): void => {
    const document = workspace.documents.get(file);
    if (document === undefined) return;
    try {
      const diagnostics = diagnosticsOf(workspace, file);
      void connection.sendDiagnostics({
        uri: document.uri,
        version: document.version,
        diagnostics,
      });
    } catch (error) {
      // One text that hits a bug must not end the server for all other files.
      connection.console.error(`internal error in ${file}: ${(error as Error).stack}`);
    }
  };
  const update = (uri: string, document?: Document): void => {
    const changed = pathOf(uri);
    if (changed === undefined) return;
    workspace.update(changed, document);
    if (!isChecked(changed)) return;
    if (document === undefined) void connection.sendDiagnostics({ uri, diagnostics: [] });
    publishAll(changed);
  };
  const publishAll = (changed?: string): void => {
    for (const file of [...workspace.documents.keys()].filter(isChecked)) {
      clearTimeout(timers.get(file));
      // Even the changed file waits for a timer, so that keys which queued up are analysed once.
      timers.set(file, setTimeout(publish, file === changed ? 2 : pauseMillis, file));
    }
  };
  connection.onDidOpenTextDocument(({ textDocument }) => update(textDocument.uri, textDocument));
  connection.onDidChangeTextDocument(({ textDocument, contentChanges }) => {
    const text = contentChanges.at(-1)?.text;
    if (text !== undefined) update(textDocument.uri, { ...textDocument, text });
  });
  connection.onDidChangeWatchedFiles(() => {
    workspace.forgetAnalyses();
    publishAll();
  });
  connection.onDidCloseTextDocument(({ textDocument }) => update(textDocument.uri));
}
