// Marks the outputs and errors whose code has changed since they were made.

import { isCodeCellModel } from "@jupyterlab/cells";
import { NotebookActions } from "@jupyterlab/notebook";
import { checksIn } from "../../components/exercise/verdict.js";
import { carriedKey, copyIn } from "../../components/exercise/carried.js";
import { hasCheck } from "../../components/exercise/recognise.js";
import { advice, markKey, Origins } from "../../components/outdated/origins.js";
import { outputsOf } from "./cells.js";

/** @import { NotebookPanel } from "@jupyterlab/notebook" */

const pause = 250; // milliseconds after the last change

/** @type {WeakMap<NotebookPanel["context"], Origins>} the views of a notebook share its context */
const notebooks = new WeakMap();

/** @param {NotebookPanel} panel */
export const markOutdated = (panel) => {
  const { context, content, sessionContext } = panel,
    { model } = context,
    origins = notebooks.get(context) ?? new Origins();
  notebooks.set(context, origins);
  panel.node.style.setProperty("--faultline-out-of-date", JSON.stringify(`Out of date. ${advice}`));

  const code = () =>
    [...model.cells].flatMap((cell) => [
      ...(isCodeCellModel(cell)
        ? [
            {
              id: cell.id,
              source: cell.sharedModel.getSource(),
              isCheck: hasCheck(cell.sharedModel.getSource()),
            },
          ]
        : []),
      ...(copyIn(cell.getMetadata(carriedKey))?.cells ?? []).map((source, i) => ({ id: `${cell.id} ${i}`, source })),
    ]);

  const refresh = () => {
    if (panel.isDisposed || !context.isReady || model.defaultKernelLanguage !== "go") return;
    const cells = code();
    for (const widget of content.widgets) {
      const cell = widget.model;
      if (!isCodeCellModel(cell)) continue;
      const outputs = outputsOf(cell),
        saved = cell.getMetadata(markKey),
        hasFailed = outputs.some(({ type }) => type === "error");
      const mark = outputs.length
        ? origins.mark(cells, { id: cell.id, count: cell.executionCount, saved, hasFailed })
        : undefined;
      widget.toggleClass("faultline-out-of-date", Boolean(mark));
      if (mark && (mark.code !== saved?.code || mark.count !== saved.count)) cell.setMetadata(markKey, mark);
      if (!mark && saved) cell.deleteMetadata(markKey);
    }
  };

  // A check has compiled the present text, so the errors of an earlier text would contradict its card.
  const clearOldErrors = () => {
    refresh();
    for (const cell of [...model.cells].filter(isCodeCellModel)) {
      const onlyDeclares = !/^\s*[%!]/m.test(cell.sharedModel.getSource());
      if (onlyDeclares && cell.getMetadata(markKey) && outputsOf(cell).some(({ type }) => type === "error"))
        cell.outputs.clear();
    }
  };
  NotebookActions.executed.connect((_, { notebook, cell }) => {
    if (notebook !== content || !isCodeCellModel(cell.model)) return;
    if (checksIn(outputsOf(cell.model).map(({ data }) => data)).length > 0) clearOldErrors();
  }, panel);

  let timer = 0;
  const refreshSoon = () => {
    clearTimeout(timer);
    timer = window.setTimeout(refresh, pause);
  };
  const listen = () =>
    sessionContext.session?.kernel?.anyMessage.connect((_, { msg: { header, metadata } }) => {
      if (header.msg_type === "execute_request" && metadata.cellId) origins.run(code(), String(metadata.cellId));
    }, panel);

  listen();
  sessionContext.kernelChanged.connect(listen, panel);
  model.contentChanged.connect(refreshSoon, panel);
  context.saveState.connect((_, state) => state === "started" && refresh(), panel);
  context.ready.then(refresh);
};
