// Firefox lacks :has() before version 121. The bundler gives each rule with :has(X) a copy that selects
// [data-has~="X"] instead, with X percent-encoded, and this module keeps that attribute up to date.
// X may begin with > or +, but not with ~. See check.js for the syntax of this module.

/** Returns the encoded selectors that the page's style sheets ask for. */
var wanted = () => {
  /** @type {Set<string>} */
  var found = new Set();
  Array.from(document.styleSheets).forEach((sheet) => {
    if (sheet.href && new URL(sheet.href).origin !== location.origin) return; // its rules cannot be read
    Array.from(sheet.cssRules).forEach((rule) =>
      Array.from(rule.cssText.matchAll(/data-has~="([^"]+)"/g), (match) => found.add(match[1])),
    );
  });
  return Array.from(found);
};

/** Reports whether a relative selector finds something from an element. @type {(element: Element, selector: string) => boolean} */
var has = (element, selector) => {
  if (selector[0] !== "+") return Boolean(element.querySelector(`:scope ${selector}`));
  var parent = element.parentElement,
    place = Array.from(parent?.children ?? []).indexOf(element) + 1;
  return Boolean(parent?.querySelector(`:scope > :nth-child(${place}) ${selector}`));
};

/** Returns the elements from which a relative selector finds something. @param {string} selector */
var anchorsOf = (selector) => {
  /** @type {Set<Element>} */
  var candidates = new Set(),
    target = selector.replace(/^[>+]/, "");
  if (!CSS.supports(`selector(${target})`)) return [];
  document.querySelectorAll(target).forEach((found) => {
    for (var step = found; step.parentElement; step = step.parentElement) {
      var candidate = selector[0] === "+" ? step.previousElementSibling : step.parentElement;
      if (candidate) candidates.add(candidate);
    }
  });
  return Array.from(candidates).filter((candidate) => has(candidate, selector));
};

/** @param {string[]} selectors */
var mark = (selectors) => {
  /** @type {Map<Element, string>} */
  var marks = new Map();
  document.querySelectorAll("[data-has]").forEach((element) => marks.set(element, ""));
  selectors.forEach((encoded) =>
    anchorsOf(decodeURIComponent(encoded)).forEach((anchor) =>
      marks.set(anchor, `${marks.get(anchor) ?? ""} ${encoded}`),
    ),
  );
  marks.forEach((value, element) => {
    if (value === "") element.removeAttribute("data-has");
    else if (element.getAttribute("data-has") !== value) element.setAttribute("data-has", value);
  });
};

export var emulateHas = () => {
  /** @type {string[]} */
  var selectors = [];
  /** @type {Set<string | null>} the words of the selectors, which include all attributes that matter */
  var words = new Set();
  var sheets = -1,
    isDue = false;
  var update = () => {
    isDue = false;
    if (sheets !== document.styleSheets.length) {
      sheets = document.styleSheets.length;
      selectors = wanted();
      words = new Set(decodeURIComponent(selectors.join(" ")).split(/[^\w-]+/)).add("class");
    }
    mark(selectors);
  };
  var schedule = () => {
    if (!isDue) requestAnimationFrame(update);
    isDue = true;
  };
  new MutationObserver((changes) => {
    if (changes.some((change) => change.type === "childList" || words.has(change.attributeName))) schedule();
  }).observe(document, { subtree: true, childList: true, attributes: true });
  ["change", "focusin", "focusout", "hashchange"].forEach((type) => addEventListener(type, schedule, true));
  document.addEventListener("load", schedule, true); // of a style sheet
  update();
};
