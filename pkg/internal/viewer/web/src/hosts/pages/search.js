// The script of the search page. It lists the sections that contain all words of the query.

import { NoDecompressorError } from "../../browser/gzip.js";
import { splitAtWords } from "../../browser/words.js";
import { html } from "../../dom.js";
import { plural } from "../../plural.js";
import { download } from "./download.js";

/** @typedef {{lesson: string, heading: string, address: string, text: string}} Section see search.go */

const mostResults = 40;
const excerptLength = 220;

const field = /** @type {HTMLInputElement} */ (document.querySelector("input[type=search]"));
const status = /** @type {HTMLElement} */ (document.querySelector("main [role=status]"));
const list = /** @type {HTMLElement} */ (document.querySelector("main ol"));

/**
 * Returns a pattern for the words that start like this one. It ignores a plural
 * ending, and accepts both spellings of words such as "linearizable".
 * @param {string} word has only letters and digits
 */
const patternOf = (word) => `${word.replace(/(...)(ies|[sy])$/, "$1").replace(/(?!^)i[sz]/g, "i[sz]")}\\p{L}*`;

/** @type {(text: string, words: RegExp) => string[]} */
const matches = (text, words) => splitAtWords(text, words).filter((_, i) => i % 2);

/**
 * Returns how well a section matches, or 0 if it lacks a word. Words in the heading count most.
 * @type {(section: Section, patterns: RegExp[]) => number}
 */
const score = ({ heading, text }, patterns) =>
  patterns.reduce((product, pattern) => {
    const inHeading = matches(heading, pattern).join("").length / (heading.length || 1);
    return product * (20 * inHeading + Math.log1p(matches(text, pattern).length));
  }, 1);

/** @type {(text: string, words: RegExp) => (Node | string)[]} */
const marked = (text, words) => splitAtWords(text, words).map((piece, i) => (i % 2 ? html("mark", {}, piece) : piece));

/** @type {(section: Section, words: RegExp) => HTMLElement} */
const result = ({ lesson, heading, address, text }, words) => {
  const [before] = splitAtWords(text, words);
  const start = matches(heading, words).length > 0 ? 0 : text.lastIndexOf(" ", before.length - excerptLength / 3) + 1;
  const end = text.indexOf(" ", start + excerptLength);
  const excerpt = (start > 0 ? "… " : "") + (end < 0 ? text.slice(start) : text.slice(start, end) + " …");
  const link = html("a", { href: address }, ...marked(heading, words));
  return html("li", {}, link, html("small", {}, lesson), html("p", {}, ...marked(excerpt, words)));
};

/** @param {Section[]} sections */
const search = (sections) => {
  const patterns = (field.value.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map(patternOf);
  const each = patterns.map((pattern) => new RegExp(pattern, "iu")),
    any = new RegExp(patterns.join("|"), "iu");
  const found = sections
    .map((section) => ({ section, score: each.length && score(section, each) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  list.replaceChildren(...found.slice(0, mostResults).map(({ section }) => result(section, any)));
  if (each.length === 0) status.textContent = "";
  else if (found.length === 0)
    status.textContent = "No section contains all of these words. Try fewer words, or check the spelling.";
  else
    status.textContent =
      found.length > mostResults
        ? `The best ${mostResults} of ${found.length} sections:`
        : `${plural(found.length, "section")}:`;
};

field.value ||= new URLSearchParams(location.search).get("q") ?? "";
field.form?.addEventListener("submit", (event) => event.preventDefault());
download(field.dataset.index ?? "")
  .then((response) => response.json())
  .then(
    (sections) => {
      field.addEventListener("input", () => search(sections));
      list.addEventListener("click", () =>
        history.replaceState(null, "", `?${new URLSearchParams({ q: field.value })}`),
      ); // for the Back button
      search(sections);
    },
    (error) => {
      if (error instanceof NoDecompressorError) status.textContent = error.message;
      else status.textContent = "The index could not be loaded. Check the network and reload the page.";
    },
  );
