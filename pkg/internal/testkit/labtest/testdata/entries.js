// Functions that list what the page offers, one entry on a line. menus_test.go calls them.

/** Submenus that list recent files, or every language that the editor knows. */
const unlisted = ["Open Recent", "Text Editor Syntax Highlighting"];

/** The size of the offline copy changes with the course. */
const withoutSize = (label) => label.replace(/\d+ MB/, "… MB");

const entriesOf = (menu) =>
  menu.items
    .filter((item) => item.type !== "separator" && item.isVisible)
    .flatMap(({ label, submenu }) =>
      submenu?.items.length && !unlisted.includes(label)
        ? entriesOf(submenu).map((entry) => `${label} > ${entry}`)
        : [withoutSize(label)],
    );

const all = (selector) => [...document.querySelectorAll(selector)];

window.entries = {
  menu: (name) => {
    const bar = [...jupyterapp.shell.widgets("menu")].find((widget) => widget.menus);
    return name ? entriesOf(bar.menus.find(({ title }) => title.label === name)) : bar.menus.map(({ title }) => title.label);
  },
  context: () => entriesOf(jupyterapp.contextMenu.menu),
  toolbar: () => [...jupyterapp.shell.currentWidget.toolbar.names()],
  panels: () => ["left", "right"].flatMap((side) => [...jupyterapp.shell.widgets(side)].map(({ id }) => id)),
  palette: () => all(".lm-CommandPalette-itemLabel").map(({ textContent }) => withoutSize(textContent)),
};
