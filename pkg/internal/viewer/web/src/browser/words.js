// Finds matches at the start of a word. A pattern could do that with lookbehind, which Safari lacks before 16.4.

/**
 * Splits a text at the matches that do not follow a letter or a digit. The matches are the pieces with an odd index.
 * @type {(text: string, pattern: RegExp) => string[]}
 */
export const splitAtWords = (text, pattern) => {
  const finder = new RegExp(pattern, `${pattern.flags}g`),
    pieces = [];
  let end = 0;
  for (let match; (match = finder.exec(text));) {
    const { index, 0: word } = match;
    // A pattern that ends in $ would do, but Node 26's engine misses a letter of two code units there.
    const before = [...text.slice(Math.max(0, index - 2), index)].pop() ?? "";
    if (word === "" || /[\p{L}\p{N}]/u.test(before)) {
      finder.lastIndex = index + ((text.codePointAt(index) ?? 0) > 0xffff ? 2 : 1);
      continue;
    }
    pieces.push(text.slice(end, index), word);
    end = index + word.length;
  }
  return [...pieces, text.slice(end)];
};
