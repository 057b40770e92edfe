// Exports a PDF without leaving the lab. JupyterLab opens an export in a new tab, where a failure is a bare error page.

import { Notification, showErrorMessage } from "@jupyterlab/apputils";
import { PageConfig, PathExt } from "@jupyterlab/coreutils";
import { ServerConnection } from "@jupyterlab/services";
import { html } from "../../dom.js";
import { messageOf } from "../../errors.js";

/** @type {(path: string) => Promise<Blob>} */
const fetchPDF = async (path) => {
  const address = PageConfig.getNBConvertURL({ path, format: "pdf", download: true }),
    response = await ServerConnection.makeRequest(address, {}, ServerConnection.makeSettings()).catch((cause) => {
      throw new Error("The lab does not answer. Start it again, and repeat the export.", { cause });
    });
  if (response.ok) return response.blob();
  const page = new DOMParser().parseFromString(await response.text(), "text/html"),
    reason = page.querySelector(".traceback")?.textContent?.replace(/^nbconvert failed: /, "");
  throw new Error(reason || `The server answered with status ${response.status}. Reload the page, and try again.`);
};

/** @param {string} path of a saved notebook */
export const exportPDF = async (path) => {
  const name = `${PathExt.basename(path, ".ipynb")}.pdf`,
    notice = Notification.emit(`Printing ${name}…`, "in-progress", { autoClose: false });
  try {
    const href = URL.createObjectURL(await fetchPDF(path).finally(() => Notification.dismiss(notice)));
    html("a", { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 600_000); // the browser may first ask where to save it
  } catch (error) {
    await showErrorMessage(`${name} was not made`, messageOf(error));
  }
};
