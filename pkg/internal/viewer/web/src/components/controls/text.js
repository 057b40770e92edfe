// The input of nb.Text, and the fields through which a picture lets the reader edit it.

import { button, html } from "../../dom.js";

/** @import { Field } from "../picture/picture.js" */
/** @typedef {HTMLInputElement | HTMLTextAreaElement} TextInput */

const mostCharacters = 110_000;

/**
 * Counts code points, as Go counts runes. A string's length counts an emoji twice.
 * @param {string} text
 */
const isTooLong = (text) => text.length > 2 * mostCharacters || [...text].length > mostCharacters;

/**
 * Makes an element in which the reader can type without triggering JupyterLab's commands.
 * @type {(label: string, multiline: boolean, changed: (text: string) => void) => TextInput}
 */
const textInput = (label, multiline, changed) => {
  const attributes = { "aria-label": label, autocomplete: "off", autocapitalize: "off", spellcheck: "false" };
  /** @type {TextInput} */
  const input = multiline
    ? html("textarea", { ...attributes, rows: 5, wrap: "off" })
    : html("input", { ...attributes, type: "text" });
  input.oninput = () => changed(input.value);
  input.onkeydown = (event) => {
    if (event.key === "Escape")
      /** @type {HTMLElement | null} */ (input.closest("[tabindex]"))?.focus({ preventScroll: true });
    if (!event.ctrlKey && !event.metaKey && !(event.shiftKey && event.key === "Enter")) event.stopPropagation();
  };
  return input;
};

/**
 * Returns the text of a file in UTF-8 or UTF-16, with or without a byte order mark.
 * @param {File} file
 */
const textOf = async (file) => {
  const bytes = new Uint8Array(await file.arrayBuffer()),
    [a, b] = bytes;
  const encoding =
    (a === 0xfe && b === 0xff) || (a === 0 && b > 0)
      ? "utf-16be"
      : (a === 0xff && b === 0xfe) || (a > 0 && b === 0)
        ? "utf-16le"
        : "utf-8";
  return new TextDecoder(encoding).decode(bytes);
};

/**
 * Makes the elements of a text control. One with several lines can also be filled from a file.
 * @param {import("./live.js").Control} control
 * @param {(text: string) => void} choose
 * @param {(problem: string) => void} refuse
 */
export const textControl = ({ label, multiline = false }, choose, refuse) => {
  const tooLong = `This field takes at most ${mostCharacters.toLocaleString("en")} characters, so the result below has not changed. Use a part of the text.`;
  const input = textInput(label, multiline, (text) => (isTooLong(text) ? refuse(tooLong) : choose(text)));
  const set = (/** @type {string} */ text) => {
    if (input.value !== text) input.value = text; // assigning would move the caret
  };
  if (!multiline) return { nodes: [input], set };
  const picker = html("input", { type: "file", hidden: true });
  picker.onchange = async () => {
    const [file] = picker.files ?? [];
    if (!file) return;
    try {
      const text = file.size <= 4 * mostCharacters + 3 ? await textOf(file) : undefined;
      if (text === undefined || isTooLong(text)) return refuse(tooLong);
      set(text);
      choose(input.value);
    } catch (error) {
      refuse(`${file.name} cannot be read: ${error instanceof Error ? error.message : error}`);
    } finally {
      picker.value = ""; // so that the same file can be opened again
    }
  };
  return { nodes: [button("Open a file…", () => picker.click()), picker, input], set };
};

/**
 * Lays an input over each field of a picture, and hides the text control that it stands
 * for. The inputs outlive the picture, which is replaced after every keystroke.
 * @param {HTMLElement} place holds the picture
 * @param {Field[]} fields
 */
export const placeFields = (place, fields) => {
  /** @type {(within: Element | null, selector: string, label: string) => TextInput | undefined} */
  const find = (within, selector, label) =>
    /** @type {TextInput[]} */ ([...(within?.querySelectorAll(selector) ?? [])]).find(
      (input) => input.getAttribute("aria-label") === label,
    );
  const controlOf = (/** @type {string} */ label) =>
    find(place.closest(".faultline-outputs"), ".faultline-control > input[type=text]", label);
  const layer =
    /** @type {HTMLElement | null} */ (place.querySelector(".faultline-fields")) ??
    html("div", { class: "faultline-fields" });
  const inputs = fields.flatMap(({ label, left, top, width, height }) => {
    const control = controlOf(label);
    if (!control) return [];
    control.parentElement?.classList.add("faultline-placed");
    const input =
      find(layer, "input", label) ??
      layer.appendChild(
        textInput(label, false, (text) => {
          const current = controlOf(label);
          if (current) Object.assign(current, { value: text }).dispatchEvent(new Event("input"));
        }),
      );
    if (input.value !== control.value) input.value = control.value;
    Object.assign(input.style, { left: `${left}%`, top: `${top}%`, width: `${width}%`, height: `${height}%` });
    return [input];
  });
  for (const input of layer.querySelectorAll("input")) if (!inputs.includes(input)) input.remove();
  const svg = place.querySelector("svg");
  if (!svg || inputs.length === 0) return layer.remove();
  const [width, height] = ["width", "height"].map((name) => Number(svg.getAttribute(name)));
  layer.style.cssText = `--width: ${width}; --height: ${height}`;
  if (!layer.parentNode) place.append(layer);
};
