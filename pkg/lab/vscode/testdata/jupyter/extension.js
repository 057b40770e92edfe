// A stand-in for Microsoft's Jupyter extension. It runs cells in Faultline's real kernel, and offers
// kernels.getKernel(uri).executeCode as that extension's src/api.d.ts describes it.
// FAULTLINE_PYTHON names the Python of a lab that has been set up.

const { spawn } = require("node:child_process");
const { dirname, join } = require("node:path");
const { createInterface } = require("node:readline");
const { commands, NotebookCellOutput, NotebookCellOutputItem: Item, notebooks } = require("vscode");

/** Converts a message of the kernel, or returns undefined if it is not an output. */
const outputOf = ({ type, content }) => {
  if (type === "stream") return new NotebookCellOutput([Item[content.name](content.text)], { outputType: type });
  if (type === "error") {
    const error = { name: content.ename, message: content.evalue, stack: content.traceback.join("\n") };
    return new NotebookCellOutput([Item.error(error)], { outputType: type, originalError: content });
  }
  const items = Object.entries(content.data ?? {}).map(([mime, value]) =>
    Item.text(typeof value === "string" ? value : JSON.stringify(value), mime),
  );
  return content.data && new NotebookCellOutput(items, { outputType: type, metadata: {} });
};

class Kernel {
  #queue = Promise.resolve();

  constructor(uri) {
    const options = { cwd: dirname(uri.fsPath), stdio: ["pipe", "pipe", "inherit"] };
    this.process = spawn(process.env.FAULTLINE_PYTHON, [join(__dirname, "kernel.py")], options);
    this.lines = createInterface({ input: this.process.stdout })[Symbol.asyncIterator]();
  }

  /** Executes code after all earlier requests, and returns the content of the reply. */
  execute(request, show) {
    return (this.#queue = this.#queue.then(async () => {
      this.process.stdin.write(JSON.stringify(request) + "\n");
      for (;;) {
        const message = JSON.parse((await this.lines.next()).value);
        if (message.type === "execute_reply") return message.content;
        const output = outputOf(message);
        if (output) await show(output);
      }
    }));
  }

  language = "go";

  async *executeCode(code) {
    const outputs = [];
    const { status, evalue } = await this.execute({ code }, (output) => outputs.push(output));
    yield* outputs;
    if (status === "error") throw new Error(evalue);
  }
}

exports.activate = ({ subscriptions }) => {
  const kernels = new Map();
  const controller = notebooks.createNotebookController("gonb", "jupyter-notebook", "Go (gonb)", async (cells, { uri }) => {
    if (!kernels.has(uri.toString())) kernels.set(uri.toString(), new Kernel(uri));
    for (const cell of cells) {
      const execution = controller.createNotebookCellExecution(cell);
      execution.start(Date.now());
      await execution.clearOutput();
      const request = { code: cell.document.getText(), cellId: cell.document.uri.toString() };
      const reply = await kernels.get(uri.toString()).execute(request, (output) => execution.appendOutput(output));
      execution.executionOrder = reply.execution_count;
      execution.end(reply.status === "ok", Date.now());
      if (reply.status !== "ok") return;
    }
  });
  const restart = () => {
    for (const [uri, kernel] of kernels) {
      kernel.process.stdin.end();
      kernels.delete(uri);
    }
  };
  subscriptions.push(controller, commands.registerCommand("jupyter.restartkernel", restart), { dispose: restart });
  return { kernels: { getKernel: async (uri) => kernels.get(uri.toString()) } };
};
