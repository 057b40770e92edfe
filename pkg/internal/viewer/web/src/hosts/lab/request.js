// Sends Faultline's own messages to a kernel.

import { KernelMessage } from "@jupyterlab/services";

/** @import { Kernel } from "@jupyterlab/services" */

/**
 * Reports whether a kernel is one of ours. Any other would never answer our messages.
 * @param {Kernel.IKernelConnection} kernel
 */
export const isOurs = async (kernel) => /faultline|in this page/i.test((await kernel.info).banner);

/**
 * Returns the content of the reply. Its status is "missing" if the kernel has restarted meanwhile.
 * @type {(kernel: Kernel.IKernelConnection, msgType: string, content: Content) => Promise<Content>}
 */
export const ask = async (kernel, msgType, content) => {
  // JupyterLab's types know only Jupyter's own messages, so ours takes the type of one of those.
  const request = KernelMessage.createMessage(
    /** @type {KernelMessage.IOptions<KernelMessage.IInfoRequestMsg>} */ (
      /** @type {unknown} */ ({ msgType, channel: "shell", session: kernel.clientId, content })
    ),
  );
  const future = kernel.sendShellMessage(request, true);
  /** @type {Content} */
  const reply = await new Promise((resolve) => {
    future.onReply = ({ content }) => resolve(content);
    future.done.catch(() => resolve({ status: "missing" }));
  });
  future.dispose(); // it would wait for a status message, which a quick request of ours does not cause
  return reply;
};
