// Asks the kernel of an open notebook what a sessiontest.Request says.
/** @type {(kernel: any, request: Content) => Promise<Content>} */
const answer = async (kernel, request) => {
  /** @type {(code: string, metadata?: object) => Promise<{status: string, outputs: string[]}>} */
  const execute = async (code, metadata) => {
    /** @type {string[]} */
    const outputs = [];
    const future = kernel.requestExecute({ code, stop_on_error: true }, true, metadata);
    future.onIOPub = (/** @type {Content} */ { content: { name, text, traceback, data } }) => {
      if (text) outputs.push(`${name}: ${text}`);
      if (traceback) outputs.push("error: " + traceback.join("\n").replace(/\p{Cc}\[[\d;]*m/gu, ""));
      if (data) outputs.push(`shown: ${Object.keys(data).sort().join(" ")}\n${data["text/plain"]}`);
    };
    return { status: (await future.done).content.status, outputs };
  };
  const cursor = { code: request.code.replace("‸", ""), cursor_pos: [...request.code.split("‸")[0]].length };
  // A session's cells are not those of the open notebook, whose text would be sent if it had the focus.
  if (request.do === "complete" || request.do === "inspect")
    /** @type {HTMLElement | null} */ (document.activeElement)?.blur();
  switch (request.do) {
    case "execute":
      return execute(request.code, {
        cellId: request.cell,
        deletedCells: request.deleted,
        faultlineNotebook: request.notebook,
      });
    case "complete":
      return (await kernel.requestComplete(cursor)).content;
    case "inspect": {
      const { found, data } = (await kernel.requestInspect(cursor)).content;
      return { text: found ? JSON.stringify(data) : "" };
    }
  }
  const all = await Promise.all(request.code.split("\n---\n").map((/** @type {string} */ code) => execute(code)));
  return { outputs: all.map((a, i) => `${i + 1}: ${a.status}\n${a.outputs.join("\n")}`) };
};
Object.assign(globalThis, { sessionAnswer: answer });
