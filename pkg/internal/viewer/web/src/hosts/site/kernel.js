// A kernel as JupyterLite wants it: Jupyter's messages in, and out again.

import { KernelMessage } from "@jupyterlab/services";
import { ObservableDisposableDelegate } from "@lumino/disposable";
import { course } from "./course.js";
import { Session } from "./session.js";

/** @import { IKernel } from "@jupyterlite/services" */
/** @typedef {KernelMessage.IMessage} Message */

const longRun = 1000; // milliseconds, as in pkg/lab/jupyter/gonb

/** @implements {IKernel} */
export class Kernel extends ObservableDisposableDelegate {
  session = new Session();
  ready = Promise.resolve();
  #sendMessage;
  #queue = Promise.resolve();
  /** @type {Message["header"] | undefined} of the request from the queue that is being answered */
  #running;
  #failed = 0; // when a cell failed last: what was sent before that is not run

  /** @param {IKernel.IOptions} options */
  constructor({ id, name, location, sendMessage }) {
    super(() => this.session.close());
    this.id = id;
    this.name = name;
    this.location = location;
    this.#sendMessage = sendMessage;
  }

  /** @type {(parentHeader: Message["header"], msgType: string, content: Content, channel: string) => void} */
  #send = (parentHeader, msgType, content, channel) => {
    const options = { msgType, content, channel, parentHeader, session: parentHeader.session };
    if (!this.isDisposed) this.#sendMessage(KernelMessage.createMessage(/** @type {any} */ (options))); // it has a signature for each of Jupyter's own messages
  };

  /**
   * Returns at once. JupyterLite's own queue would drop the cells that wait behind
   * a failure without a reply.
   * @param {Message} message
   */
  async handleMessage(message) {
    const type = String(message.header.msg_type);
    if (type === "faultline_repeat_request") this.#beside(message, { repeat: message.content }).catch(reportError);
    else if (type === "faultline_format_request") this.#beside(message, message.content).catch(reportError);
    else this.#queue = this.#queue.then(() => this.#answer(message)).catch(reportError);
  }

  /**
   * Answers one of our own requests, beside the queue. It makes the kernel busy only if it takes
   * long, and then repeats that status, because any other request that ends meanwhile sends "idle".
   * @param {Message} message
   * @param {Content} request
   */
  async #beside({ header }, request) {
    let isLong = false;
    const timer = setInterval(() => {
      isLong = true;
      this.#send(header, "status", { execution_state: "busy" }, "iopub");
      if (this.isDisposed) clearInterval(timer);
    }, longRun);
    const content = await this.session.ask({ ...request, msg_type: header.msg_type }, () => {});
    clearInterval(timer);
    this.#send(header, header.msg_type.replace(/request$/, "reply"), content, "shell");
    if (!isLong) return;
    this.#send(header, "status", { execution_state: "idle" }, "iopub");
    if (this.#running) this.#send(this.#running, "status", { execution_state: "busy" }, "iopub");
  }

  /**
   * @param {{id: string, source: string}[]} given the cells that will probably run next
   * @param {Content} faultlineNotebook the notebook that they are in
   */
  expect(given, faultlineNotebook) {
    const last = (this.#queue = this.#queue.then(async () => {
      if (last === this.#queue && !this.isDisposed)
        await this.session.ask({ msg_type: "expect", given, faultlineNotebook }, () => {});
    }));
  }

  /** @param {Message} message */
  async #answer(message) {
    if (this.isDisposed) return;
    const { header } = message;
    /** @type {(msgType: string, content: Content, channel?: string) => void} */
    const send = (msgType, content, channel = "iopub") => this.#send(header, msgType, content, channel);
    this.#running = header;
    send("status", { execution_state: "busy" });
    if (header.msg_type.endsWith("_request"))
      send(header.msg_type.replace(/request$/, "reply"), await this.#reply(message, send), "shell");
    this.#running = undefined;
    send("status", { execution_state: "idle" });
  }

  /** @type {(message: Message, publish: import("./session.js").Publish) => Promise<Content>} */
  async #reply({ header: { msg_type, date }, content, metadata }, publish) {
    const ask = () => this.session.ask({ ...metadata, ...content, msg_type }, publish);
    switch (msg_type) {
      case "execute_request": {
        if (Date.parse(date) < this.#failed) return { status: "aborted" };
        const reply = await ask();
        if (reply.status === "error" && /** @type {Content} */ (content).stop_on_error !== false)
          this.#failed = Date.now();
        return reply;
      }
      case "complete_request":
      case "inspect_request":
        return ask();
      case "kernel_info_request":
        return {
          status: "ok",
          protocol_version: "5.3",
          implementation: "faultline",
          implementation_version: "1",
          banner: "Go, in this page",
          language_info: course.language,
          help_links: [],
        };
      case "is_complete_request":
        return { status: "unknown" };
    }
    return { status: "ok", comms: {}, history: [] };
  }
}
