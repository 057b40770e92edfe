// Hosts match a cell's new outputs with the old ones by their positions, and JupyterLab cannot
// insert an output before another. So the outputs are arranged here, for all hosts.

import { parse, sceneType } from "../../outputs.js";

/** @import { Bundle, Output } from "../../host.js" */

const filler = { output_type: "display_data", data: { "text/plain": "" }, metadata: {} };

/** Returns the question of a scene, which identifies it, or undefined for other outputs. @param {Bundle} data */
const questionOf = (data) => {
  const scene = sceneType in data ? parse(data[sceneType]) : undefined;
  return scene && !("bet" in scene) ? scene.question : undefined;
};

/**
 * Returns the new outputs with the scene at the position that it has now, so that it keeps its
 * elements, and with them the focus and a drag. It shows the cell's controls itself, so nobody
 * sees where their outputs go. Empty texts, which its style sheet hides, fill a gap before it.
 * It returns undefined if the old and the new outputs have no scene in common.
 * @type {(shown: Bundle[], outputs: Output[]) => Output[] | undefined}
 */
export const withSceneInPlace = (shown, outputs) => {
  const questions = shown.map(questionOf),
    place = questions.findIndex((question) => question !== undefined),
    scene = place >= 0 && outputs.find(({ data = {} }) => questionOf(data) === questions[place]);
  if (!scene) return undefined;
  const arranged = outputs.filter((output) => output !== scene);
  for (let i = outputs.indexOf(scene); i < place; i++) arranged.splice(i, 0, filler);
  return [...arranged.slice(0, place), scene, ...arranged.slice(place)];
};
