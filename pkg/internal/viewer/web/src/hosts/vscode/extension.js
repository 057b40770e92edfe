// The entry of the extension for VS Code, which runs in its extension host.

import { addExerciseCommands } from "./exercises.js";
import { keepAnswersFolded } from "./folds.js";
import { serveRenderer } from "./notebook.js";
import { markOutdated } from "./outdated.js";
import { shareText } from "./share.js";

/** @param {import("vscode").ExtensionContext} context */
export const activate = ({ subscriptions, extensionUri }) => {
  subscriptions.push(...shareText(), ...markOutdated());
  subscriptions.push(...serveRenderer(), ...keepAnswersFolded(), ...addExerciseCommands(extensionUri));
};
