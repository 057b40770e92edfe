// Lists what a reader cannot read in a scene. It knows nothing of how the stage places its labels.
(scene) => {
  const picture = scene.querySelector(".fs-picture"),
    found = [];
  const shown = (e) => e.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const common = (a, b) => [
    Math.min(a.right, b.right) - Math.max(a.left, b.left),
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
  ];
  const beyond = (a, b) => Math.max(b.left - a.left, a.right - b.right, b.top - a.top, a.bottom - b.bottom);
  const coversAQuarter = (element, drawing) => {
    const box = drawing.getBoundingClientRect(),
      [width, height] = common(element.getBoundingClientRect(), box);
    return width > 0 && height > 0 && width * height > (box.width * box.height) / 4;
  };
  const nameOf = (drawing) => {
    const { actor, kind } = drawing.closest(".fs-actor").dataset;
    return actor || kind || "computer";
  };

  const texts = [],
    walker = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode,
      element = node.parentElement,
      text = node.data.trim();
    if (!text || element.closest(".fs-caption, .fs-description, .fs-slip, svg")) continue;
    if (element.closest(".fs-actor[data-covered], .fs-actor [data-covered]")) found.push(`“${text}” is hidden`);
    if (!shown(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const { left, right, top, bottom, width, height } of range.getClientRects()) {
      const air = height * 0.2; // a line is higher than its letters
      if (width > 1) texts.push({ node, element, text, left, right, top: top + air, bottom: bottom - air });
    }
  }
  texts.forEach((a, i) => {
    for (const b of texts.slice(i + 1))
      if (a.node !== b.node && Math.min(...common(a, b)) > 2) found.push(`“${a.text}” overlaps “${b.text}”`);
    const block = a.element.closest(".fs-block"),
      frame = a.element.closest(".fs-floor") ?? picture;
    if (beyond(a, frame.getBoundingClientRect()) > 2) found.push(`“${a.text}” leaves the stage`);
    else if (block && beyond(a, block.getBoundingClientRect()) > 2) found.push(`“${a.text}” leaves its block`);
  });

  const drawings = [...picture.querySelectorAll(".fs-actor:not([data-sized], [data-scaled]) .fs-figure")].filter(shown);
  for (const label of [...picture.querySelectorAll(".fs-says, .fs-sign")].filter(shown))
    for (const drawing of drawings)
      if (!drawing.closest(".fs-actor").contains(label) && coversAQuarter(label, drawing))
        found.push(`“${label.textContent}” covers ${nameOf(drawing)}`);
  // An author who places drawings by hand may put one on top of another.
  for (const a of picture.querySelector("[data-arranged]") ? drawings : [])
    for (const b of drawings)
      if (a !== b && coversAQuarter(a, b)) found.push(`the drawing of ${nameOf(a)} covers ${nameOf(b)}`);
  return found;
}
