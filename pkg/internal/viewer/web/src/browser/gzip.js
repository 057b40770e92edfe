// Decompresses gzip. Safari before 16.4 and Firefox before 113 have no DecompressionStream, so they load pako.
// Callers rely on gzip's checksum to notice a damaged download, so the library must verify it.

/** The browser needs pako, but npm could not be reached when the page was built. Trying again does not help. */
export class NoDecompressorError extends Error {}

/**
 * Returns a stream that decompresses gzip. Every browser that has module workers also has import() in them.
 * @returns {Promise<ReadableWritablePair<Uint8Array, Uint8Array<ArrayBuffer>>>}
 */
export const decompressor = async () => {
  // eslint-disable-next-line browsers/supported -- the fallback follows
  if (typeof DecompressionStream === "function") return new DecompressionStream("gzip");
  const { ungzip } = await import("pako/browser/inflate");
  if (!ungzip)
    throw new NoDecompressorError(
      "This browser is too old to decompress this page’s files. Use Safari 16.4, Firefox 114 or a later version.",
    );
  /** @type {Uint8Array<ArrayBuffer>[]} */
  const chunks = [];
  return new TransformStream({
    transform: (chunk) => void chunks.push(chunk),
    flush: async (out) => out.enqueue(ungzip(new Uint8Array(await new Blob(chunks).arrayBuffer()))),
  });
};
