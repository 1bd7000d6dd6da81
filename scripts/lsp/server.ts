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

export function serve(connection: Connection, libraries: readonly string[]): void {
  const workspace = new Workspace(libraries);
  connection.onInitialize(({ workspaceFolders, rootUri }) => {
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

/** A file that cannot be read has no answer. Its diagnostics say why. */
function answer<Result>(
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
  connection.onDidCloseTextDocument(({ textDocument }) => update(textDocument.uri));
}
