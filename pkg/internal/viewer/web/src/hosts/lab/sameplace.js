/**
 * Returns the offset in a formatted text that corresponds to an offset in the original. It counts the
 * characters that gofmt keeps, and stays in front of a word if the original offset was.
 * @type {(original: string, offset: number, formatted: string) => number}
 */
export const samePlace = (original, offset, formatted) => {
  const kept = /[^\s;]/g;
  const count = original.slice(0, offset).match(kept)?.length ?? 0;
  const places = [...formatted.matchAll(kept)].map(({ index }) => index);
  if (original.charAt(offset).match(kept)) return places[count] ?? formatted.length;
  return count === 0 ? 0 : (places[count - 1] ?? formatted.length - 1) + 1;
};
