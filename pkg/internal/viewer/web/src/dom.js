// The one place where elements are created. Strings always become text, never markup.

/** @typedef {Record<string, string | number | boolean | undefined>} Attributes */
/** @typedef {Record<string, Attributes[string] | ((event: any) => unknown)>} Options attributes, and listeners such as onclick */

/** @type {(element: Element, attributes: Attributes) => void} Sets the attributes that differ; false and undefined remove one. */
export const set = (element, attributes) => {
  for (const name in attributes) {
    const value = attributes[name];
    if (value === undefined || value === false) element.removeAttribute(name);
    else if (element.getAttribute(name) !== (value === true ? "" : String(value)))
      element.setAttribute(name, value === true ? "" : String(value));
  }
};

/** @type {(element: Element, text: string) => void} */
export const setText = (element, text) => {
  if (element.textContent !== text) element.textContent = text;
};

/** @type {<E extends Element>(element: E, options: Options, content: (Node | string)[]) => E} */
const fill = (element, options, content) => {
  for (const [name, value] of Object.entries(options)) {
    if (typeof value === "function") element.addEventListener(name.replace(/^on/, ""), value);
    else set(element, { [name]: value });
  }
  element.append(...content);
  return element;
};

/** @type {<K extends keyof HTMLElementTagNameMap>(tag: K, options?: Options, ...content: (Node | string)[]) => HTMLElementTagNameMap[K]} */
export const html = (tag, options = {}, ...content) => fill(document.createElement(tag), options, content);

/** @type {<K extends keyof SVGElementTagNameMap>(tag: K, options?: Options, ...content: (Node | string)[]) => SVGElementTagNameMap[K]} */
export const svg = (tag, options = {}, ...content) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), options, content);

/** @type {(content: Node | string, onclick: () => unknown, options?: Options) => HTMLButtonElement} */
export const button = (content, onclick, options = {}) =>
  html("button", { type: "button", onclick, ...options }, content);
