// Tells the home pages, in this tab and in all others, that the student's progress may have changed.

const name = "faultline-progress";

export const announceProgress = () => {
  const channel = new BroadcastChannel(name);
  channel.postMessage("");
  channel.close();
};

/**
 * Calls the listener after each burst of changes, and when the student returns, since a terminal announces nothing.
 * @param {() => unknown} listener
 */
export const onProgress = (listener) => {
  let timer = 0;
  const soon = () => {
    clearTimeout(timer);
    timer = window.setTimeout(listener, 100);
  };
  new BroadcastChannel(name).addEventListener("message", soon);
  for (const type of ["focus", "pageshow"]) addEventListener(type, soon);
};
