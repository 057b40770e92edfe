import { html } from "../../dom.js";

/** Opens the browser's dialog for choosing files. @param {(files: File[]) => unknown} use */
export const chooseFiles = (use) => {
  document.querySelector(".faultline-chooser")?.remove();
  const input = html("input", { type: "file", hidden: true, multiple: true, class: "faultline-chooser" });
  input.addEventListener("change", () => use([...(input.files ?? [])]));
  document.body.append(input);
  input.click();
};
