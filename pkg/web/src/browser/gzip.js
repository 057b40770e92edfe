// Decompresses gzip. Safari before 16.4 and Firefox before 113 have no DecompressionStream, so they load pako.
// Callers rely on gzip's checksum to notice a damaged download, so the library must verify it.

/** Returns a stream that decompresses gzip. @returns {ReadableWritablePair<Uint8Array, Uint8Array<ArrayBuffer>>} */
export const decompressor = () => {
  // eslint-disable-next-line browsers/supported -- the fallback follows
  if (typeof DecompressionStream === "function") return new DecompressionStream("gzip");
  /** @type {Uint8Array<ArrayBuffer>[]} */
  const chunks = [];
  return new TransformStream({
    transform: (chunk) => void chunks.push(chunk),
    flush: async (out) => {
      const { ungzip } = await import("./pako.mjs");
      out.enqueue(ungzip(new Uint8Array(await new Blob(chunks).arrayBuffer())));
    },
  });
};
