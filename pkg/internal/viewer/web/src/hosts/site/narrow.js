// Gives a document the whole width of a narrow screen. style.css hides the side bars there
// while their panels are closed.

const narrow = matchMedia("(width < 700px)");

/** @param {import("@jupyterlab/application").ILabShell} shell */
export const fitNarrowScreens = (shell) => {
  // JupyterLab reads the bars' widths only when it is asked to.
  const fit = () => [...shell.children()].forEach((part) => part.fit());
  narrow.addEventListener("change", fit);
  shell.restored.then(fit);
  shell.currentChanged.connect(() => {
    if (!narrow.matches) return;
    shell.collapseLeft();
    shell.collapseRight();
  });
};
