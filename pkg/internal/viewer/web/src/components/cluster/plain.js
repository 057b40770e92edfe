// Go values in plain words, for the stage. The tabs show them as they are.

/**
 * Removes the braces, the quotes and the names of inner types from a struct's text. A struct
 * with one field also loses that field's name. Any other text stays as it is.
 * @type {(text: string) => string}
 */
export const plain = (text) => {
  const [, name, body] = text.match(/^([\p{L}\d_.]*)\{(.*?)\}?$/su) ?? [];
  if (body === undefined) return text;
  const tokens = body.match(/"(?:[^"\\]|\\.)*"?|(?:[\p{L}\d_]+: ?)?[\p{L}\d_.]*\{|\p{L}[\p{L}\d_]*: ?|./gsu) ?? [],
    isField = (/** @type {string} */ token) => /^\p{L}.*: ?$/u.test(token),
    isSingle = Boolean(name) && tokens.filter(isField).length === 1 && !/: ?(true|false)$/.test(body);
  const words = tokens.map((token) => {
    if (token.startsWith('"')) return token.replace(/^"|"$/g, "");
    if (isField(token))
      return isSingle ? "" : `${token.split(":")[0].replace(/^.(?=\p{Ll})/u, (c) => c.toLowerCase())} `;
    return /[{}]$/.test(token) ? "" : token;
  });
  return [name, words.join("")].filter(Boolean).join(isSingle ? " " : ": ");
};

/** @type {(text: string, most: number) => string} As plain, but a longer struct keeps only its type and its first string. */
export const brief = (text, most) => {
  const words = plain(text),
    name = text.match(/^([\p{L}\d_.]+)\{/u)?.[1];
  return words.length <= most || !name ? words : `${name} ${text.match(/"((?:[^"\\]|\\.)*)"/)?.[1] ?? ""}`.trim();
};
