// The notebook renderer. VS Code hands it one form of one output, so it asks the extension host for the rest.

import { clusterType, controlType, parse, sceneType } from "../../../outputs.js";
import { NotebookCell } from "./cell.js";
import { byVSCode } from "./others.js";
import { Slot } from "./slot.js";
import { applyStyles } from "./theme.js";

/** @import { Output } from "../../../host.js" */
/** @import { Call, Response, ToPage } from "../types.js" */

/** Reports whether an output can make its cell's program run again. @param {Output} output */
const isLive = ({ data = {} }) => {
  try {
    return controlType in data || sceneType in data || Boolean(parse(data[clusterType])?.key);
  } catch {
    return false;
  }
};

/** An error of this name makes VS Code show the next form of the output. */
const declined = () =>
  Object.assign(new Error("The output is in no notebook."), { name: "vscode.fallbackToNextRenderer" });

/** @type {import("vscode-notebook-renderer").ActivationFunction} */
export const activate = async (context) => {
  /** @type {Map<string, NotebookCell>} the live cells, by their addresses */
  const cells = new Map();
  /** @type {Map<string, () => void>} what removes each output, by its id */
  const removers = new Map();
  /** @type {Map<number, (response: Response) => void>} */
  const waiting = new Map();
  let requests = 0;

  /** @type {Call} */
  const call = (service, ...args) =>
    new Promise((resolve, reject) => {
      waiting.set(++requests, ({ result, error }) =>
        error === undefined ? resolve(/** @type {any} */ (result)) : reject(new Error(error)),
      );
      context.postMessage?.({ id: requests, service, args });
    });
  context.onDidReceiveMessage?.((/** @type {ToPage} */ message) => {
    if ("changed" in message) return cells.get(message.changed.uri)?.follow(message.changed);
    waiting.get(message.id)?.(message);
    waiting.delete(message.id);
  });

  /** @type {import("./slot.js").Surroundings} */
  const surroundings = { showOther: byVSCode(context), reveal: (place) => void call("reveal", place) };
  await applyStyles(new URL("style.css", import.meta.url));
  return {
    async renderOutputItem({ id }, element, signal) {
      const state = context.postMessage && (await call("cellOf", id));
      if (signal.aborted) return;
      if (!state) throw declined();
      removers.get(id)?.();
      element.replaceChildren();
      const first = state.outputs.find(isLive);
      if (!first) {
        const slot = new Slot(surroundings);
        element.append(slot.node);
        slot.show(state.outputs.find((output) => output.id === id) ?? {});
        removers.set(id, () => slot.dispose());
      } else if (first.id === id) {
        const cell = cells.get(state.uri) ?? new NotebookCell(state, call, surroundings);
        cells.set(state.uri, cell);
        element.append(cell.area);
        cell.follow(state);
        // By then, a newer execution may have moved the area to another element.
        removers.set(id, () => element.contains(cell.area) && cell.follow({ ...state, outputs: [] }));
      }
    },
    disposeOutputItem(id) {
      for (const key of id === undefined ? [...removers.keys()] : [id]) {
        removers.get(key)?.();
        removers.delete(key);
      }
    },
  };
};
