// The script of the root page. It plays a scene in which the visitor can make moves, or else a recorded run.

import { PageCell } from "./cell.js";
import { download } from "./download.js";

const place = /** @type {HTMLElement} */ (document.getElementById("cluster"));
const area = /** @type {HTMLElement | null} */ (place.querySelector(".faultline-outputs"));
if (area) {
  const cell = new PageCell(area);
  cell.replaceOutputs(cell.outputs().map((data) => ({ data }))); // a scene that gets a new run plays it without a bet
} else {
  Promise.all([
    import("../../components/cluster/viewer.js"),
    download(place.dataset.recording ?? "").then((response) => response.json()),
  ]).then(
    ([{ showCluster }, recording]) => showCluster(place, { data: { recording } }),
    () => {},
  ); // without the recording, the still picture stays
}
