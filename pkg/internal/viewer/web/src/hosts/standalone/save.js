// Saves a scene that has a block explorer as one page, which needs no kernel and no network.

import check from "es5:../../browser/check.js";
import script from "script:./race.js";
import style from "style:./race.css";
import { html } from "../../dom.js";

/** @import { SceneData, Script } from "../../components/scene/types.js" */

const policy = "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:";

/** @param {SceneData} data */
const outcomeOf = ({ recording }) => {
  if (!recording) throw new Error("the scene has no run");
  return /** @type {Script} */ (recording.scene).outcome;
};

/** Leaves out the controls and the goals, which need the cell's program. @param {SceneData} data */
const playable = (data) => {
  const copy = structuredClone(data);
  delete copy.key;
  delete copy.controls;
  delete outcomeOf(copy).goals;
  return copy;
};

/** @type {(data: SceneData, author: string) => string} */
const pageOf = (data, author) => {
  const title = author ? `${author}’s blockchain` : "My blockchain",
    { text, why = "" } = outcomeOf(data),
    isStandIn = data.explorer?.standIn;
  const page = html(
    "html",
    { lang: "en" },
    html(
      "head",
      {},
      html("meta", { charset: "utf-8" }),
      html("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }),
      html("meta", { "http-equiv": "Content-Security-Policy", content: policy }),
      html("title", {}, title),
      html("style", {}, style),
    ),
    html(
      "body",
      {},
      html(
        "main",
        {},
        html("h1", {}, title),
        html(
          "p",
          { class: "lead" },
          "I built a blockchain, and then I tried to rob it. ",
          isStandIn
            ? "The miners, the wallets and Eve, the thief, run my code. The ledger is a stand-in that verifies nothing."
            : "The ledger, the miners, the wallets and Eve, the thief, all run my code.",
        ),
        // This text stays where scripts do not run, as in a preview of the file.
        html(
          "div",
          { id: "race" },
          html("p", {}, `${data.title} ${text} ${why} Open this file in a browser to watch.`),
        ),
        html(
          "p",
          { class: "small" },
          "Miners follow the chain with the most work. A payment has one confirmation for its block, and one for each " +
            "block on top of that. If Eve’s secret branch outgrows the public chain, she can replace that chain, and " +
            "her payment with it. Click any block to look inside.",
        ),
        html(
          "p",
          { class: "small" },
          "This is a recording of a simulation in Faultline. A lottery chose who found each block, and the code " +
            "then searched for its nonce. The coins are worth nothing.",
        ),
      ),
      html(
        "script",
        { type: "application/json", id: "data" },
        JSON.stringify(playable(data)).replaceAll("<", "\\u003c"),
      ),
      html("script", {}, check),
      html("script", {}, script),
    ),
  );
  return `<!DOCTYPE html>\n${page.outerHTML}\n`;
};

/** @type {(data: SceneData, author: string) => void} */
export const savePage = (data, author) => {
  const href = URL.createObjectURL(new Blob([pageOf(data, author)], { type: "text/html" }));
  html("a", { href, download: "my-blockchain.html" }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
};
