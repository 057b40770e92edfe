// The script of a lesson's page: outputs, guesses, questions and the table of contents. The page
// can be read without it.

import { html, set } from "../../dom.js";
import { storedUnder } from "../site/record.js";
import { linesOf, PageCell } from "./cell.js";
import { keptProgress, showBetsPlaced, showEarlierBets, showProgress } from "./progress.js";
import { shareDesigns } from "./share.js";
import { followStory } from "./story.js";

/** @type {(selector: string, parent?: ParentNode) => any[]} */
const all = (selector, parent = document) => [...parent.querySelectorAll(selector)];

/** @type {HTMLElement[]} */
const areas = all(".faultline-outputs");

/**
 * Disables the controls of a cell that has no program on this page, and links to the lab instead.
 * @param {HTMLElement} area
 */
const offerLab = (area) => {
  for (const input of all(".faultline-control :is(input, select, textarea, button)", area)) input.disabled = true;
  const link = html("a", { href: all("#lab")[0].href }, "Open this lesson in the lab");
  area.after(html("p", { class: "note" }, "This is a saved result. ", link, " to experiment with it."));
};

/** The data of this page's scenes and bets, which replace these elements, and the outputs that they stand in. */
const scripts = all(".faultline-output > script").map((data) => ({ data, area: data.closest(".faultline-outputs") }));

/** Lets the browser draw the first output before it makes the others, which together take long. */
const showOutputs = async () => {
  for (const area of areas) {
    if (area === areas[1] && !document.hidden)
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const cell = new PageCell(area, keptProgress);
    if (cell.isLive)
      new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting && cell.wake(false), {
        threshold: 0.3,
      }).observe(area);
    else if (area.querySelector(".faultline-control, .faultline-scene, .fc-still") && !area.querySelector(".start"))
      offerLab(area);
  }
};

/** @param {string} cell */
const guessKey = (cell) => `faultline-guess ${location.pathname} ${cell}`;

/**
 * Stores a guess in the browser, and repeats it above the result that it is about.
 * @param {HTMLInputElement} field
 */
const keepGuess = (field) => {
  const key = guessKey(field.name);
  const area = areas.find((area) => field.compareDocumentPosition(area) & Node.DOCUMENT_POSITION_FOLLOWING);
  const repeat = () =>
    field.value
      ? area?.setAttribute("data-faultline-guess", field.value)
      : area?.removeAttribute("data-faultline-guess");
  field.addEventListener("input", repeat);
  field.addEventListener("keydown", (event) => {
    const result = area?.closest("details");
    if (event.key !== "Enter" || event.isComposing || !result) return;
    event.preventDefault(); // otherwise the key's character reaches the summary, and closes the result again
    result.open = true;
    result.querySelector("summary")?.focus({ preventScroll: true });
    result.scrollIntoView({ block: "nearest" });
  });
  try {
    field.value = localStorage.getItem(key) ?? "";
  } catch {
    return; // storage is turned off, so the guess lasts as long as the page
  }
  repeat();
  field.addEventListener("input", () =>
    field.value ? localStorage.setItem(key, field.value) : localStorage.removeItem(key),
  );
};

/**
 * Shows a guess that was typed when this text still had a field for it.
 * @param {HTMLElement} text
 */
const showEarlierGuess = (text) => {
  const name = text.id.replace(/^cell-/, "");
  try {
    if (!localStorage.getItem(guessKey(name))) return;
  } catch {
    return; // storage is turned off
  }
  const field = html("input", { type: "text", name, maxlength: 500 });
  text.append(html("label", { class: "faultline-guess" }, "Your earlier guess ", field));
  keepGuess(field);
};

/** Lists, at the end of the page, the guesses that were typed below texts that it no longer has. */
const showLostGuesses = () => {
  const items = storedUnder(guessKey(""))
    .filter(([cell]) => !document.getElementById(`cell-${cell}`))
    .map(([cell, guess]) => html("li", {}, html("i", {}, cell), ` You guessed “${guess}”.`));
  if (items.length === 0) return;
  const summary = html("summary", {}, `Your guesses below texts that have been removed (${items.length})`);
  all(".neighbours")[0]?.before(html("div", { class: "text" }, html("details", {}, summary, html("ul", {}, ...items))));
};

/** Opens the table of contents where it has a column of its own, and marks the section that is being read. */
const followContents = () => {
  const [contents] = all(".contents"),
    wide = matchMedia("(width >= 1100px)");
  if (!contents) return;
  contents.open = wide.matches;
  wide.addEventListener("change", () => {
    contents.open = wide.matches;
  });
  const links = all("a", contents),
    headings = links.map(({ hash }) => document.getElementById(decodeURIComponent(hash.slice(1))));
  addEventListener(
    "scroll",
    () => {
      const current = headings.findLastIndex(
        (heading) => heading && heading.getBoundingClientRect().top < innerHeight / 3,
      );
      links.forEach((link, i) => {
        set(link, { "aria-current": i === current && "location" });
      });
    },
    { passive: true },
  );
};

/** @type {string | undefined} */
const chartLibrary = all("[data-library]")[0]?.dataset.library;
/** @type {Promise<typeof import("./echarts.js")> | undefined} is kept, so that a new chart appears within the same frame */
let charts;

/** Replaces a still picture by its chart. If that fails, the picture stays. @param {HTMLElement} output */
const drawChart = (output) => {
  if (!chartLibrary) return;
  charts ??= import("./echarts.js");
  charts.then(({ drawCharts }) => drawCharts(output, chartLibrary)).catch(() => {});
};

/** Downloads ECharts only when a chart of go-echarts comes into view. @param {HTMLElement} output */
const watchChart = (output) => {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    drawChart(output);
  });
  observer.observe(output);
};

/** Replaces the link to a scene's code by the code, when its fold is opened. @param {HTMLAnchorElement} link */
const watchCode = (link) =>
  link.parentElement?.addEventListener("toggle", async () => {
    const response = link.isConnected && (await fetch(link.href).catch(() => undefined));
    if (response && response.ok)
      link.replaceWith(
        html("pre", { class: "code", tabindex: 0 }, html("code", {}, ...linesOf(await response.text()))),
      );
  });

followContents();
const shown = showOutputs();
if (document.querySelector(".lesson.tour")) followStory(shown);
shown.then(() => {
  showProgress(all(".contents a"));
  const places = new Map(scripts.map(({ data, area }) => [JSON.parse(data.textContent).question, area]));
  showBetsPlaced(places);
  showEarlierBets([...places.keys()]);
  showLostGuesses();
  shareDesigns();
});
all(".code-file").forEach(watchCode);
all("[data-echarts]").forEach(watchChart);
addEventListener("faultline-chart", ({ target }) => drawChart(/** @type {HTMLElement} */ (target)));
all(".faultline-guess input").forEach(keepGuess);
for (const text of all("main > .text")) if (!text.querySelector(".faultline-guess")) showEarlierGuess(text);
for (const fold of all(".questions"))
  fold.addEventListener(
    "toggle",
    () => fold.open && import("./quiz.js").then(({ fillFold }) => fillFold(fold)).catch(() => {}),
  ); // its link to the quiz stays
for (const result of all("#result[data-notebook]")) import("./quiz.js").then(({ startQuiz }) => startQuiz(result));
for (const result of all(".result")) {
  result.addEventListener("toggle", () => {
    result.firstElementChild.textContent = result.open ? "Hide the result" : "Show the result";
  });
}
addEventListener("beforeprint", () =>
  all("main details:not(.source, .questions, .faultline-quiz *)").forEach((details) => {
    details.open = true;
  }),
);
