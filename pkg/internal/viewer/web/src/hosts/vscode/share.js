// Shows the kernel the present text of each open notebook. The Jupyter extension lets nobody add to
// its requests, so the text goes into a file that the kernel finds by the address of the cell
// (pkg/lab/jupyter/gonb/notebook.go.txt). The file is written before the next cell can be sent.

import { createHash } from "node:crypto";
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { pid } from "node:process";
import { NotebookCellKind, window, workspace } from "vscode";
import { carriedKey } from "../../components/exercise/carried.js";
import { mayBeAnswer } from "../../components/exercise/recognise.js";
import { messageOf } from "../../errors.js";
import { exerciseOf, isGo, metadataOf } from "./cells.js";

/** @import { NotebookDocument } from "vscode" */

const folder = join(homedir(), ".cache", "faultline", "open");

/** @param {NotebookDocument} notebook */
const textOf = (notebook) => ({
  cells: notebook.getCells().map((cell) => {
    const { nbgrader, [carriedKey]: carried } = metadataOf(cell),
      source = cell.document.getText(),
      isCode = cell.kind === NotebookCellKind.Code;
    return {
      id: cell.document.uri.toString(),
      cell_type: isCode ? "code" : "markdown",
      source: isCode || mayBeAnswer(source) ? source : "",
      execution_count: "*",
      metadata: { nbgrader, [carriedKey]: carried },
    };
  }),
  metadata: { faultline: { exercise: exerciseOf(notebook) } },
  folder: notebook.isUntitled ? undefined : join(notebook.uri.fsPath, ".."), // has the project's earlier parts
});

export const shareText = () => {
  /** @type {Map<NotebookDocument, {path: string, text: string}>} */
  const written = new Map();
  let hasWarned = false;

  /** @param {NotebookDocument} notebook */
  const withdraw = (notebook) => {
    const path = written.get(notebook)?.path;
    written.delete(notebook);
    if (path) rmSync(path, { force: true });
  };

  /** @param {NotebookDocument} notebook */
  const share = (notebook) => {
    if (!workspace.isTrusted || notebook.isClosed || !isGo(notebook)) return withdraw(notebook);
    const [address] = notebook.cellAt(0).document.uri.toString().split("#"),
      path = join(folder, `${createHash("sha256").update(address).digest("hex")}.json`),
      text = JSON.stringify({ writer: pid, notebook: textOf(notebook) });
    if (written.get(notebook)?.text === text) return;
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      writeFileSync(`${path}.${pid}`, text, { mode: 0o600 });
      renameSync(`${path}.${pid}`, path);
      written.set(notebook, { path, text });
    } catch (error) {
      if (!hasWarned)
        window.showWarningMessage(
          `Faultline cannot show the kernel this notebook's text (${messageOf(error)}). Until ${folder} can be written, a cell sees only the cells that have been run.`,
        );
      hasWarned = true;
      withdraw(notebook);
    }
  };

  const shareAll = () => workspace.notebookDocuments.forEach(share);
  shareAll();
  return [
    workspace.onDidOpenNotebookDocument(share),
    workspace.onDidChangeNotebookDocument(({ notebook }) => share(notebook)),
    workspace.onDidChangeTextDocument(({ document }) => document.uri.scheme === "vscode-notebook-cell" && shareAll()),
    workspace.onDidGrantWorkspaceTrust(shareAll),
    workspace.onDidCloseNotebookDocument(withdraw),
    { dispose: () => [...written.keys()].forEach(withdraw) },
  ];
};
