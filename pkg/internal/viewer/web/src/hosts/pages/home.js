// The script of the root page. It offers the tour's first bet, or else plays a recorded run,
// and shows how far the reader has come on the short path.

import { html, setText } from "../../dom.js";
import { PageCell } from "./cell.js";
import { download } from "./download.js";
import { progressOf } from "./progress.js";
import { isStepDone } from "./steps.js";

/** Ticks the steps that are done, and offers the first that is not. */
const showSteps = async () => {
  /** @type {import("./steps.js").Step[]} */
  const steps = JSON.parse(document.getElementById("steps")?.textContent ?? "[]");
  const isDone = await Promise.all(steps.map((step) => isStepDone(step).catch(() => false))), // storage may be turned off
    done = steps.filter((_, i) => isDone[i]),
    next = steps[isDone.indexOf(false)];
  for (const link of document.querySelectorAll(".lessons a"))
    link.classList.toggle(
      "done",
      done.some(({ address }) => address === link.getAttribute("href")),
    );
  if (done.length === 0) return;
  const label = next
    ? `Continue the short path: ${next.title}`
    : "You have completed the short path: see the full course";
  document
    .querySelector(".hero .primary")
    ?.replaceWith(html("a", { class: "button primary", href: next?.address ?? "#course" }, label));
};
addEventListener("pageshow", showSteps); // also after Back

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
