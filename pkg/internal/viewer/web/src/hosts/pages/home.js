// The script of the root page. It offers the tour's first bet, or else plays a recorded run,
// and shows how far the reader has come.

import { betsText, cellToContinue, countPlaced, isLessonDone, tickRule } from "../../components/home/lessons.js";
import { hasTour, isDone, shortPath, standing, tour } from "../../components/home/progress.js";
import { html, set, setText } from "../../dom.js";
import { onProgress } from "../changes.js";
import { progress } from "../site/record.js";
import { betsOf, takeInStored } from "../site/recorded.js";
import { PageCell } from "./cell.js";
import { download } from "./download.js";
import { files, hasFiles } from "./files.js";
import { offerWorkFile } from "./work.js";

/** @import { Cell, Exercise, Inventory, Lesson } from "../../host.js" */

/** @type {(id: string) => HTMLElement} */
const byID = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {{notebooks: Lesson[], exercises: Exercise[], addresses: Record<string, string>}} see listing in pkg/internal/site/reader */
const listing = JSON.parse(byID("listing").textContent);

/** @returns {Inventory} This page does not know what exercises are worth, so their points are shares. */
const takeInventory = () => ({
  notebooks: listing.notebooks.map((lesson) => ({ ...lesson, record: betsOf(lesson.path)?.all() })),
  exercises: listing.exercises.map((exercise) => ({ ...exercise, points: 1, best: progress(exercise).share })),
  next: "",
});

/** @param {Lesson} step */
const addressToContinue = (step) => {
  const address = listing.addresses[step.path],
    cell = encodeURIComponent(cellToContinue(step));
  if (!cell) return address;
  return address.includes("?") ? `${address}&cell=${cell}` : `${address}#cell-${cell}`; // a site may have only the lab
};

/** @type {(path: string, isTicked: boolean, bets?: string) => void} */
const mark = (path, isTicked, bets = "") => {
  const link = document.querySelector(`.lessons a[href="${CSS.escape(listing.addresses[path])}"]`);
  if (!link) return;
  link.classList.toggle("done", isTicked);
  set(link, { "data-bets": bets || undefined });
};

/** @type {(inventory: Inventory) => [label: string, address: string] | undefined} */
const mainOffer = (inventory) => {
  const next = shortPath(inventory).find((step) => !step.isDone);
  if (!hasTour(inventory)) return undefined;
  if (!next) return ["See the full course", "#course"];
  if (next.path !== tour) return [`Continue the short path: ${next.title}`, addressToContinue(next)];
  return [countPlaced(next) > 0 ? "Continue the tour" : "Start the tour", addressToContinue(next)];
};

const showProgress = () => {
  const inventory = takeInventory();
  for (const lesson of inventory.notebooks) mark(lesson.path, isLessonDone(lesson), betsText(lesson));
  for (const exercise of inventory.exercises) mark(exercise.path, isDone(exercise));
  setText(byID("standing"), standing(inventory));
  const [label, href] = mainOffer(inventory) ?? [];
  if (!label) return;
  setText(byID("tour"), label);
  set(byID("tour"), { href });
};

byID("work").append(html("p", { class: "note" }, tickRule));
offerWorkFile(byID("work"));
showProgress();
onProgress(showProgress);
hasFiles()
  .then((has) => (has ? takeInStored(files) : undefined))
  .catch(() => {}); // storage may be turned off

const place = byID("cluster");
const area = /** @type {HTMLElement | null} */ (place.querySelector(".faultline-outputs"));
if (area) {
  new PageCell(area, /** @type {Cell["progress"]} */ (betsOf(tour))); // the bet counts in the tour
} else {
  Promise.all([
    import("../../components/cluster/viewer.js"),
    download(place.dataset.recording ?? "").then((response) => response.json()),
  ]).then(
    ([{ showCluster }, recording]) => showCluster(place, { data: { recording } }),
    () => {},
  ); // without the recording, the still picture stays
}
