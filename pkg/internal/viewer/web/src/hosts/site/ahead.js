// Has the next program built while the student reads the text above it.

import { NotebookPanel } from "@jupyterlab/notebook";
import { textOf } from "../lab/cells.js";

const pause = 200; // milliseconds on one cell, so that passing over cells builds nothing
const reach = 8; // so many code cells are searched for a program

/**
 * @param {import("@jupyterlab/application").JupyterFrontEnd.IShell} shell
 * @param {(id: string) => Promise<import("./kernel.js").Kernel | undefined>} kernelOf
 */
export const buildAhead = (shell, kernelOf) => {
  let timer = 0;
  const panel = () => {
    const widget = shell.currentWidget ?? [...shell.widgets("main")].find(({ isVisible }) => isVisible);
    return widget instanceof NotebookPanel ? widget : undefined;
  };
  const build = async () => {
    const current = panel(),
      id = current?.sessionContext?.session?.kernel?.id,
      notebook = current?.content;
    if (!id || !notebook?.model?.cells) return;
    const cells = [...notebook.model.cells]
      .slice(notebook.activeCellIndex)
      .filter((cell) => cell.type === "code")
      .slice(0, reach);
    const given = cells.map((cell) => ({ id: cell.id, source: cell.sharedModel.getSource() })),
      coming = given.map(({ id }) => id),
      text = textOf(current, coming);
    (await kernelOf(id))?.expect(given, text);
  };
  const moved = () => {
    clearTimeout(timer);
    timer = window.setTimeout(build, pause);
    panel()?.content?.activeCellChanged?.connect(moved); // a second connection is ignored
  };
  shell.currentChanged?.connect(moved);
  moved();
};
