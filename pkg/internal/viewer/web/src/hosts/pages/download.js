// Downloads the files that pkg/internal/site/reader has compressed.

import { decompressor } from "../../browser/gzip.js";

/**
 * Returns the decompressed content of a file. It can be read while the file is still arriving.
 * @type {(address: string, type?: string) => Promise<Response>}
 */
export const download = async (address, type = "application/json") => {
  const response = await fetch(address);
  if (!response.ok || !response.body) throw new Error(`the server answered with status ${response.status}`);
  return new Response(response.body.pipeThrough(await decompressor()), {
    headers: { "Content-Type": type },
  });
};
