// Keeps the reader's place on a page whose scenes appear after it has loaded. The browser would
// restore a distance from the top while the page is still short, and could land at its end.

const key = `faultline-place ${location.pathname}`;

const blocks = () => [...document.querySelectorAll("main > :is(.text[id], .faultline-outputs)")];

const remember = () => {
  const index = blocks().findIndex((block) => block.getBoundingClientRect().bottom > 0);
  try {
    if (index < 0 || scrollY === 0) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify([index, blocks()[index].getBoundingClientRect().top]));
  } catch {
    // Storage is turned off or full, so the browser chooses the place.
  }
};

const restore = () => {
  try {
    const [index, top] = JSON.parse(sessionStorage.getItem(key) ?? "[]"),
      block = blocks()[index];
    if (block) scrollBy(0, block.getBoundingClientRect().top - top);
  } catch {
    // Storage is turned off.
  }
};

/** Goes to the target of a link, or back to where the reader was. Call it when the scenes have been made. */
export const keepPlace = async () => {
  // A stage is measured in one frame, and gets its height in the next.
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (visit?.type === "navigate") document.querySelector(":target")?.scrollIntoView();
  else restore();
  addEventListener("pagehide", remember);
};
