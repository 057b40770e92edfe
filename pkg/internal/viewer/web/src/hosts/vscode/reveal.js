// Moves the editor to a line that the debugger shows.

import { commands, NotebookCellKind, Range, window } from "vscode";
import { locate } from "../../components/cluster/locate.js";

/** @import { NotebookDocument } from "vscode" */
/** @import { Place } from "../../host.js" */

/** @type {(notebook: NotebookDocument, place: Place) => Promise<void>} */
export const reveal = async (notebook, place) => {
  const cells = notebook.getCells().filter(({ kind }) => kind === NotebookCellKind.Code);
  const found = locate(
    cells.map(({ document, executionSummary }) => ({
      source: document.getText(),
      count: executionSummary?.executionOrder,
    })),
    place,
  );
  if (!found || notebook.isClosed) {
    window.showInformationMessage("The open notebook no longer has this line.");
    return;
  }
  const { document, index } = cells[found.index],
    line = found.line - 1,
    column = document.lineAt(line).firstNonWhitespaceCharacterIndex;
  await commands.executeCommand("notebook.cell.expandCellInput", {
    ranges: [{ start: index, end: index + 1 }],
    document: notebook.uri,
  });
  await commands.executeCommand("vscode.open", document.uri, {
    selection: new Range(line, column, line, column),
    viewColumn: window.visibleNotebookEditors.find((editor) => editor.notebook === notebook)?.viewColumn,
  });
};
