// The script of the root page. It offers the tour's first bet, or else plays a recorded run.

import { setText } from "../../dom.js";
import { PageCell } from "./cell.js";
import { download } from "./download.js";
import { progressOf } from "./progress.js";

const place = /** @type {HTMLElement} */ (document.getElementById("cluster"));
const area = /** @type {HTMLElement | null} */ (place.querySelector(".faultline-outputs"));
if (area) {
  const tour = /** @type {HTMLAnchorElement} */ (document.getElementById("tour"));
  const offerToContinue = () => {
    if (!area.querySelector("[data-played]")) return;
    setText(tour, "Continue the tour: can Bob stop her?");
    tour.hash = place.dataset.sequel ?? "";
  };
  new PageCell(area, progressOf(tour.pathname)); // the bet counts in the tour
  area.addEventListener("faultline-progress", offerToContinue);
  offerToContinue();
} else {
  Promise.all([
    import("../../components/cluster/viewer.js"),
    download(place.dataset.recording ?? "").then((response) => response.json()),
  ]).then(
    ([{ showCluster }, recording]) => showCluster(place, { data: { recording } }),
    () => {},
  ); // without the recording, the still picture stays
}
