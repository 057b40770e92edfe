// Reverses byColumns of pkg/internal/site/archive.go, which makes compiled packages compress better.

/**
 * Returns the original file, in the memory of the one given.
 * @param {Bytes} stored
 * @returns {Bytes}
 */
export const byRows = (stored) => {
  const lineEnd = stored.indexOf(10),
    data = stored.subarray(lineEnd + 1);
  for (const { Start, Rows, Width } of JSON.parse(new TextDecoder().decode(stored.subarray(0, lineEnd)))) {
    const columns = data.slice(Start, Start + Rows * Width);
    for (let column = 0, next = 0; column < Width; column++) {
      for (let row = 0, byte = 0; row < Rows; row++) {
        data[Start + row * Width + column] = byte = (byte + columns[next++]) & 255;
      }
    }
  }
  return data;
};
