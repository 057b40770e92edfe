// The editor beside an exercise in which its verdict and its hints appear. page/panel.js draws them.

import { Uri, ViewColumn, window } from "vscode";
import { messageOf } from "../../errors.js";
import { reveal } from "./reveal.js";

/** @import { NotebookDocument, WebviewPanel } from "vscode" */
/** @import { PanelContent } from "./types.js" */

export class Panel {
  /** @type {WebviewPanel | undefined} */
  #panel;
  /** @type {PanelContent | undefined} */
  #content;
  /** @type {AbortController | undefined} */
  #running;
  /** @type {NotebookDocument | undefined} the notebook that the content is about */
  notebook;
  /** @type {NotebookDocument | undefined} the notebook whose verdict the panel is waiting for */
  judged;
  #folder;

  /** @param {Uri} extension is the folder of the extension */
  constructor(extension) {
    this.#folder = Uri.joinPath(extension, "page");
  }

  /**
   * Shows the result of some work, or the message of its error. Earlier work is stopped.
   * @type {(notebook: NotebookDocument, title: string, meanwhile: string, work: (signal: AbortSignal) => Promise<PanelContent>, judged?: NotebookDocument) => Promise<void>}
   */
  async fill(notebook, title, meanwhile, work, judged) {
    this.#running?.abort();
    const { signal } = (this.#running = new AbortController());
    this.notebook = notebook;
    this.judged = judged;
    this.#panel ??= this.#open();
    this.#panel.title = title;
    this.#panel.reveal(undefined, true);
    this.say(meanwhile);
    const content = await work(signal).catch((error) => ({ message: messageOf(error), isProblem: true }));
    if (signal.aborted) return;
    this.judged = undefined;
    this.#show(content);
  }

  /** @param {string} message is shown in place of the content, while the work goes on */
  say(message) {
    this.#show({ message });
  }

  /** @param {PanelContent | undefined} content */
  #show(content) {
    this.#content = content;
    this.#panel?.webview.postMessage(content);
  }

  #open() {
    const panel = window.createWebviewPanel(
      "faultline",
      "Faultline",
      { viewColumn: ViewColumn.Beside, preserveFocus: true },
      { enableScripts: true, enableForms: false, retainContextWhenHidden: true, localResourceRoots: [this.#folder] },
    );
    const { webview } = panel,
      own = webview.cspSource;
    // A message without a place says that the page has loaded.
    webview.onDidReceiveMessage(({ place }) =>
      place && this.notebook ? reveal(this.notebook, place) : this.#show(this.#content),
    );
    webview.html = `<!doctype html><html lang="en"><meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${own}; style-src ${own} 'unsafe-inline'; img-src data:">
      <script type="module" src="${webview.asWebviewUri(Uri.joinPath(this.#folder, "panel.js"))}"></script></html>`;
    panel.onDidDispose(() => {
      this.#running?.abort();
      this.judged = undefined;
      this.#panel = undefined;
    });
    return panel;
  }

  dispose() {
    this.#panel?.dispose();
  }
}
