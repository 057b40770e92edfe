// A picture in a page: the SVG that Go drew, with what a mouse can do. It says
// what is under the mouse, lights up what can have caused it and what it can
// have caused, and zooms.
//
// The SVG may come from a notebook that nobody trusts, so only shapes and texts
// are taken from it.

import { html, svg as createShape } from "../../dom.js";
import { keepLegible } from "./legible.js";

/** @typedef {{ process: number, order: number }} Moment a moment in a process; order grows with time over all of them */
/** @typedef {{ shape: SVGElement, text: string, from?: Moment, to?: Moment }} Tip a shape, its description, and the moments that it stands for: a message's ends, or an event */
/** @typedef {{ label: string, left: number, top: number, width: number, height: number }} Field a box for the text control with this label, in percent of the picture's size */

/**
 * Shows an SVG document in an element, in place of what is there, and returns its fields.
 * `narrow` is the same picture laid out for a phone, if there is one.
 * @type {(place: Element, source: string, narrow?: string) => Field[]}
 */
export const showPicture = (place, source, narrow) => {
  const fields = drawPicture(place, source);
  const redraw = (/** @type {boolean} */ isNarrow) => void drawPicture(place, (isNarrow && narrow) || source);
  // Fields lie over a picture that fills its box, and so does a picture in a cluster's panel.
  if (fields.length === 0 && !place.matches(".fc-picture")) keepLegible(place, narrow ? redraw : undefined);
  return fields;
};

/** @type {(place: Element, source: string) => Field[]} */
const drawPicture = (place, source) => {
  const elements = new Set(["svg", "g", "path", "rect", "circle", "line", "text", "image", "title", "desc"]);
  const attributes = new Set([
    "viewBox",
    "width",
    "height",
    "role",
    "d",
    "x",
    "y",
    "cx",
    "cy",
    "r",
    "transform",
    "style",
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-opacity",
    "stroke-width",
    "stroke-dasharray",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "text-rendering",
    "textLength",
    "lengthAdjust",
    "preserveAspectRatio",
    "data-from",
    "data-to",
    "data-colors",
    "data-field",
  ]);
  const plain = /^[\w\s:;#.,%+-]*$/,
    turned = /^[\w\s.,()+-]*$/; // no way to write an address
  const painting = /^\s*((fill|stroke|font)(-[a-z]+)?|white-space|max-width)\s*:|^\s*height\s*:\s*auto\s*$/; // what our charts and gonum's write; none of it moves a box
  const png = /^data:image\/(png|jpg);base64,[\w+/=]*$/;

  /** @type {(from: Element) => SVGElement} */
  const copy = (from) => {
    const to = createShape(/** @type {keyof SVGElementTagNameMap} */ (from.localName));
    for (const { localName, name, value } of from.attributes) {
      const allowed = attributes.has(name) && (name === "transform" ? turned : plain).test(value);
      if (allowed && name === "style")
        to.setAttribute(
          name,
          value
            .split(";")
            .filter((property) => painting.test(property))
            .join(";"),
        );
      else if (allowed || (localName === "href" && png.test(value))) to.setAttribute(localName, value);
    }
    for (const child of from.childNodes) {
      if (child.nodeType === Node.TEXT_NODE) to.append(child.nodeValue ?? "");
      else if (child instanceof Element && elements.has(child.localName)) to.append(copy(child));
    }
    return to;
  };

  const read = new DOMParser().parseFromString(source, "image/svg+xml").documentElement;
  if (read.localName !== "svg") throw new Error("the picture is damaged");
  const svg = /** @type {SVGSVGElement} */ (copy(read));
  svg.removeAttribute("transform"); // on the outermost element, it would move the picture over the page
  const whole = svg.viewBox.baseVal,
    [left, top, width, height] = [whole.x, whole.y, whole.width, whole.height];
  const name =
    svg.querySelector(":scope > title")?.textContent || svg.querySelector(":scope > desc")?.textContent || "Picture";
  svg.querySelector(":scope > title")?.remove(); // or it would be said wherever the mouse is
  svg.setAttribute("aria-label", name);
  svg.setAttribute("tabindex", "0");

  const said = html("div", { class: "said", role: "status", hidden: true });
  const root = html("div", { class: "faultline-picture" }, svg, said);
  const earlier = place.querySelector(":scope > .faultline-picture");
  if (earlier)
    earlier.replaceWith(root); // inputs beside it keep the focus
  else place.replaceChildren(root);

  /** @type {Field[]} */
  const fields = [...svg.querySelectorAll("[data-field]")].map((shape) => {
    shape.remove();
    const numbers = (shape.getAttribute("d")?.match(/[\d.]+/g) ?? []).map(Number);
    const xs = numbers.filter((_, i) => i % 2 === 0).map((x) => (100 * x) / width),
      ys = numbers.filter((_, i) => i % 2 === 1).map((y) => (100 * y) / height);
    const [x, y] = [Math.min(...xs), Math.min(...ys)];
    return { label: shape.textContent ?? "", left: x, top: y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
  });

  // What can be pointed at. Its title becomes text of our own, which comes at once.
  /** @type {Tip[]} */
  const tips = [...svg.querySelectorAll("title")].map((title) => {
    const shape = /** @type {SVGElement} */ (title.parentNode);
    /** @type {(name: string) => Moment | undefined} */
    const moment = (name) => {
      const [process, order] = (shape.getAttribute(name) ?? "").split(" ").map(Number);
      return order > 0 ? { process, order } : undefined;
    };
    title.remove();
    return { shape, text: title.textContent ?? "", from: moment("data-from"), to: moment("data-to") };
  });
  Object.assign(root, { tips }); // for tests
  const tipOf = new Map(tips.map((tip) => [/** @type {EventTarget | null} */ (tip.shape), tip]));
  const end = (/** @type {Tip} */ tip) => (tip.to ?? tip.from)?.order ?? 0;
  const start = (/** @type {Tip} */ tip) => (tip.from ?? tip.to)?.order ?? 0;

  // causes are what can have led to a moment: all that its process did before,
  // and all that led to a message which arrived there before.
  /** @type {(of: Moment) => Tip[]} */
  const causes = (of) => {
    const last = new Map([[of.process, of.order]]);
    return tips
      .filter((tip) => end(tip) > 0)
      .sort((a, b) => end(b) - end(a))
      .filter(({ from, to = from }) => {
        if (!to || to.order >= of.order || to.order > (last.get(to.process) ?? 0)) return false;
        if (from) last.set(from.process, Math.max(last.get(from.process) ?? 0, from.order));
        return true;
      });
  };
  // effects are what a moment can have led to.
  /** @type {(of: Moment) => Tip[]} */
  const effects = (of) => {
    const first = new Map([[of.process, of.order]]);
    return tips
      .filter((tip) => start(tip) > 0)
      .sort((a, b) => start(a) - start(b))
      .filter(({ from, to }) => {
        if (!from || from.order <= of.order || from.order < (first.get(from.process) ?? Infinity)) return false;
        if (to) first.set(to.process, Math.min(first.get(to.process) ?? Infinity, to.order));
        return true;
      });
  };

  let /** @type {Tip | undefined} */ shown,
    pinned = false;
  /** @type {(tip?: Tip, x?: number, y?: number) => void} */
  const show = (tip, x = 0, y = 0) => {
    if (tip !== shown) {
      for (const { shape } of tips) shape.removeAttribute("class");
      shown = tip;
      if (tip) {
        const { from = tip.to, to = tip.from } = tip;
        const before = from ? causes(from) : [],
          after = to ? effects(to) : [];
        for (const { shape } of before) shape.setAttribute("class", "cause");
        for (const { shape } of after) shape.setAttribute("class", "effect");
        tip.shape.setAttribute("class", "shown");
        const colors = tip.shape.getAttribute("data-colors")?.split(",") ?? [];
        said.replaceChildren(
          ...tip.text.split("\n").map((line, i) => {
            const row = html("div", {}, line);
            if (colors[i]) {
              const swatch = html("span", { class: "swatch" });
              swatch.style.backgroundColor = colors[i];
              row.prepend(swatch);
            }
            return row;
          }),
        );
        if (from)
          said.append(
            html(
              "div",
              {},
              html("span", { class: "cause" }, `${before.length} possible causes`),
              " ",
              html("span", { class: "effect" }, `${after.length} possible effects`),
            ),
          );
      }
    }
    said.hidden = !tip;
    if (!tip) return;
    const box = root.getBoundingClientRect();
    const scale = box.width / root.offsetWidth || 1; // a slide scales its pictures
    const across = (x - box.left) / scale,
      down = (y - box.top) / scale;
    const right = across + 14,
      below = down + 16,
      edge = Math.max(box.width, root.matches(".scrolls") ? 0 : svg.getBoundingClientRect().width) / scale;
    said.style.left = `${root.scrollLeft + Math.max(Math.min(right, edge - said.offsetWidth - 4), 0)}px`;
    said.style.top = `${below + said.offsetHeight < box.height / scale ? below : Math.max(down - said.offsetHeight - 10, 0)}px`;
  };
  // The arrow keys go through events by time. Tips without a moment keep their order, after the events.
  const inOrder = [
    ...tips.filter((tip) => start(tip) > 0).sort((a, b) => start(a) - start(b)),
    ...tips.filter((tip) => start(tip) === 0),
  ];
  /** @type {(by: number) => void} */
  const step = (by) => {
    const tip = inOrder.at((shown ? inOrder.indexOf(shown) + by : by > 0 ? 0 : -1) % tips.length);
    if (root.matches(".scrolls")) tip?.shape.scrollIntoView({ block: "nearest", inline: "nearest" });
    const box = tip?.shape.getBoundingClientRect();
    if (tip && box) show(tip, box.x + box.width / 2, box.y + box.height / 2);
    pinned = Boolean(tip);
  };

  // look shows a part of the picture that has its proportions.
  /** @type {(x: number, y: number, part: number) => void} */
  const look = (x, y, part) => {
    part = Math.min(Math.max(part, 1 / 32), 1);
    x = Math.min(Math.max(x, left), left + width * (1 - part));
    y = Math.min(Math.max(y, top), top + height * (1 - part));
    svg.setAttribute("viewBox", `${x} ${y} ${width * part} ${height * part}`);
    root.classList.toggle("zoomed", part < 1);
  };
  const view = () => svg.viewBox.baseVal;
  /** @type {(by: number, event?: MouseEvent) => void} */
  const zoom = (by, event) => {
    const box = svg.getBoundingClientRect(),
      v = view(),
      part = Math.min(Math.max((v.width / width) * by, 1 / 32), 1);
    const [px, py] = event
      ? [(event.clientX - box.left) / box.width, (event.clientY - box.top) / box.height]
      : [0.5, 0.5];
    look(v.x + px * (v.width - width * part), v.y + py * (v.height - height * part), part);
  };
  /** @type {(x: number, y: number) => void} */
  const pan = (x, y) => look(view().x + x * view().width, view().y + y * view().height, view().width / width);

  /** @type {(label: string, title: string, act: () => void) => HTMLButtonElement} */
  const button = (label, title, act) => {
    const onkeydown = (/** @type {KeyboardEvent} */ e) => {
      if (e.key === "Enter" && !e.shiftKey && !e.ctrlKey && !e.metaKey && !e.altKey) e.stopPropagation(); // or JupyterLab would edit the cell
    };
    return html("button", { type: "button", title, "aria-label": title, onclick: act, onkeydown }, label);
  };
  root.append(
    html(
      "div",
      { class: "buttons" },
      button("+", "Zoom in (+, or a double click)", () => zoom(0.5)),
      button("−", "Zoom out (−)", () => zoom(2)),
      button("⤢", "Show the whole picture (0)", () => look(left, top, 1)),
    ),
  );

  let /** @type {{ x: number, y: number, moved: boolean } | undefined} */ grip;
  svg.addEventListener("pointerdown", (e) => {
    if (e.button === 0) grip = { x: e.clientX, y: e.clientY, moved: false };
  });
  svg.addEventListener("pointermove", (e) => {
    if (!grip) {
      if (!pinned) show(tipOf.get(e.target), e.clientX, e.clientY);
      return;
    }
    const x = grip.x - e.clientX,
      y = grip.y - e.clientY;
    if (!grip.moved && Math.hypot(x, y) < 4) return;
    if (!grip.moved) svg.setPointerCapture(e.pointerId);
    pan(x / svg.clientWidth, y / svg.clientHeight);
    grip = { x: e.clientX, y: e.clientY, moved: true };
  });
  svg.addEventListener("pointerup", (e) => {
    if (grip && !grip.moved) {
      const tip = tipOf.get(e.target);
      pinned = Boolean(tip) && !(pinned && tip === shown);
      show(tip, e.clientX, e.clientY);
    }
    grip = undefined;
  });
  svg.addEventListener("pointercancel", () => {
    grip = undefined; // the finger scrolls
  });
  svg.addEventListener("pointerleave", () => {
    if (!pinned) show();
  });
  svg.addEventListener("dblclick", (e) => zoom(0.5, e));
  svg.addEventListener(
    "wheel",
    (e) => {
      if (!e.ctrlKey && !e.metaKey) return; // the page scrolls
      e.preventDefault();
      zoom(Math.exp(Math.min(Math.max(e.deltaY / 300, -1), 1)), e);
    },
    { passive: false },
  );
  /** @type {Record<string, () => void>} */
  const keys = {
    "+": () => zoom(0.5),
    "=": () => zoom(0.5),
    "-": () => zoom(2),
    0: () => look(left, top, 1),
    Escape: () => {
      pinned = false;
      show();
    },
    ArrowRight: () => step(1),
    ArrowLeft: () => step(-1),
  };
  svg.addEventListener("keydown", (e) => {
    if (!Object.hasOwn(keys, e.key) || e.ctrlKey || e.metaKey || e.altKey) return;
    if (tips.length === 0 && e.key.startsWith("Arrow") && root.matches(".scrolls")) return; // it scrolls instead
    keys[e.key]();
    if (e.key === "Escape") {
      // the keyboard goes back to what is around the picture, such as its cell
      /** @type {HTMLElement | null} */ (place.closest("[tabindex]"))?.focus({ preventScroll: true });
      return;
    }
    e.preventDefault();
    e.stopPropagation();
  });
  return fields;
};
