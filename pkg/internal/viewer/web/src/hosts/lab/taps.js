// Before @lumino/widgets 2.10, a menu chooses the item that a pointer has moved over, so it ignores a still finger.
// Remove this file with JupyterLab 4.7.

/** @param {Event} event */
const menuOf = ({ target }) => (target instanceof Element ? target.closest(".lm-Menu") : null);

/** Hides fingers and pens from all menus, and repeats their clicks as a mouse that moves and is released. */
export const acceptTaps = () => {
  /** @param {PointerEvent} event */
  const hide = (event) => {
    if (["touch", "pen"].includes(event.pointerType) && menuOf(event)) event.stopPropagation();
  };
  for (const type of /** @type {const} */ (["pointerdown", "pointermove", "pointerup", "pointerleave"]))
    addEventListener(type, hide, true);
  // A menu that closed before the click would pass it on to whatever lies beneath.
  addEventListener("click", (event) => {
    const { clientX, clientY } = event;
    for (const type of ["pointermove", "pointerup"])
      menuOf(event)?.dispatchEvent(new PointerEvent(type, { clientX, clientY }));
  });
};
