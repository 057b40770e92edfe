// Finds the declarations of a cell without a kernel. It reads only tokens and brackets, so it also
// works on code that does not compile, and it takes a local variable for a use of that name.

/**
 * @typedef {object} Declaration
 * @property {string} kind is "func", "method", "type", "var", "const", "import", "init", or "main" for the rest
 * @property {string[]} names that it declares; a method's is "Type.Method"
 * @property {string[]} tokens without comments and spaces
 */

const token =
  /^[ \t]*(?:\/\/gonb:)?[!%].*|\/\/.*|\/\*[^]*?\*\/|`[^`]*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[\p{L}\p{N}_]+|\n|\S/gmu;
const keywords = ["func", "type", "var", "const", "import"];

/** @type {(text: string) => number} */
const nesting = (text) => Number(/^[([{]$/.test(text)) - Number(/^[)\]}]$/.test(text));

/** @type {(text: string) => boolean} */
const isOperator = (text) => /^[-+*/&|=,.<>]$/.test(text);

/** @type {(text: string) => boolean} */
const beginsMain = (text) => /^\s*(\/\/gonb:)?%(%|main)/.test(text);

/**
 * Splits a cell into the texts of its declarations, or the body of a struct into those of its fields.
 * Each text has the comments and blank lines above it. The statements below %% are one text.
 * @param {string} source
 */
export const textsOf = (source) => {
  const ends = [0];
  let depth = 0,
    last = "";
  for (const { 0: text, index } of source.matchAll(token)) {
    if (beginsMain(text)) break;
    depth = Math.max(depth + nesting(text), 0);
    if (text === "\n" && /^\n(func|type) /.test(source.slice(index, index + 6))) depth = 0; // a bracket was left open
    if (text !== "\n" && text !== ";") last = /^\/[/*]/.test(text) ? last : text;
    else if (depth === 0 && last && !isOperator(last)) {
      ends.push(index + 1);
      last = "";
    }
  }
  return ends.map((start, i) => source.slice(start, ends[i + 1])).filter((text) => text.trim());
};

/**
 * Splits tokens at the ends of lines that are outside all brackets and do not end in an operator.
 * @param {string[]} tokens
 */
const statements = (tokens) => {
  /** @type {string[][]} */
  const found = [[]];
  let depth = 0;
  for (const text of tokens) {
    const last = found[found.length - 1];
    depth = Math.max(depth + nesting(text), 0);
    if (depth > 0 || (text !== "\n" && text !== ";")) last.push(text);
    else if (last.length > 0 && !isOperator(last[last.length - 1])) found.push([]);
  }
  return found.filter(({ length }) => length > 0);
};

/** @type {(kind: string, spec: string[]) => string[]} Returns the names that one line of a declaration has. */
const namesIn = (kind, spec) => {
  if (kind === "import") return [spec[0].replace(/(\/v\d+)?["`]$/, "").replace(/^.*["`/]/, "")];
  const end = spec.findIndex((text, i) => i % 2 === 1 && text !== ",");
  return spec.slice(0, end < 0 ? undefined : end).filter((text) => text !== ",");
};

/** @type {(tokens: string[]) => Declaration} */
const functionOf = (tokens) => {
  const name = tokens[1] ?? "";
  if (name === "main") return { kind: "main", names: [], tokens };
  if (/^init(_|$)/.test(name)) return { kind: "init", names: [], tokens };
  if (name !== "(") return { kind: "func", names: [name], tokens };
  const end = tokens.indexOf(")"),
    type = tokens.slice(0, end + 1).findIndex((text) => text === "[" || text === ")") - 1;
  return { kind: "method", names: [`${tokens[type]}.${tokens[end + 1]}`], tokens };
};

/** @type {(tokens: string[]) => Declaration[]} */
const declarationsOf = (tokens) => {
  const [kind] = tokens;
  if (!keywords.includes(kind) || tokens.length < 2) return [{ kind: "main", names: [], tokens }];
  if (kind === "func") return [functionOf(tokens)];
  const specs = tokens[1] === "(" ? statements(tokens.slice(2, -1)) : [tokens.slice(1)];
  if (kind === "const") return [{ kind, names: specs.flatMap((spec) => namesIn(kind, spec)), tokens }]; // iota ties them together
  return specs.map((spec) => ({ kind, names: namesIn(kind, spec), tokens: spec }));
};

/** @type {(source: string) => Declaration[]} */
export const declarations = (source) => {
  if (/^\s*%%[a-z]/.test(source)) return [{ kind: "main", names: [], tokens: [source] }]; // a script, such as %%bash
  const tokens = (source.match(token) ?? [])
    .filter((text) => !/^\/[/*](?!go)/.test(text))
    .map((text) => text.trim() || "\n");
  const at = tokens.findIndex(beginsMain);
  return [
    ...statements(at < 0 ? tokens : tokens.slice(0, at)).flatMap(declarationsOf),
    ...(at < 0 ? [] : [{ kind: "main", names: [], tokens: tokens.slice(at) }]),
  ].map((found) => ({ ...found, tokens: found.tokens.filter((text) => text !== "\n" && text !== ";") }));
};
