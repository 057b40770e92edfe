// Reads the answers of a quiz. This file is the twin of pkg/internal/course/quiz/answer.go, and
// both are tested with the cases in that package's testdata/answers.json.

/**
 * The metadata of an answer cell. Only the practice quiz has a key.
 * @typedef {object} Field
 * @property {string} question
 * @property {number} number
 * @property {string} version
 * @property {string[]} [options] absent if the answer is a number
 * @property {string[]} [units]
 * @property {{value: number, tolerance: number, solution: string, explanation: string}} [key]
 */

/** @typedef {{value: number, problem?: undefined} | {value?: undefined, problem: string}} Reading a number or an option's index, or why there is none */

export const fieldKey = "faultline_quiz",
  checkedKey = "faultline_quiz_checked";
export const blankAnswer = "**Your answer:** ";
export const longestAnswer = 200;

/**
 * Returns what a student has written in an answer cell, on one line.
 * @param {string} source
 */
export const answerIn = (source) =>
  [
    ...source
      .replaceAll("**", "")
      .replace(/^[\s*]*your answer\s*:?/i, "")
      .replace(/\s+/g, " ")
      .replace(/^[ *`]+|[ *`]+$/g, ""),
  ]
    .slice(0, longestAnswer)
    .join("");

/** @param {number} option */
export const letter = (option) => String.fromCharCode(65 + option);

/** @param {string} text */
const fold = (text) =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll("−", "-")
    .replaceAll("’", "'")
    .trim()
    .replace(/\s+/g, " ")
    .replace(/\.$/, "");

/** @type {(answer: string, options: string[]) => Reading} */
const parseOption = (answer, options) => {
  const text = fold(answer),
    named = options.map(fold).indexOf(text);
  if (named >= 0) return { value: named };
  const [, first, rest] = /^(?:(?:option|answer|choice|letter):? )?\(?([a-z])(?:[.): –—-]+(.*))?$/.exec(text) ?? [];
  const value = first ? first.charCodeAt(0) - 97 : options.length;
  if (value < options.length && ["", fold(options[value]), `(${fold(options[value])})`].includes(rest ?? ""))
    return { value };
  return { problem: `it is not one of the options: give one letter from A to ${letter(options.length - 1)}` };
};

/** These words change what a number means, unlike the name of what is counted. */
const measure =
  /%|\b(percent|m?s|h|k|(milli)?sec(ond)?s?|(min|minute|hour|day|megabyte|third|dozen|hundred|thousand|[mb]illion)s?)\b/;
/** These make it a guess, a fraction or a difference. */
const hedge =
  /[^a-z ]|\b(or|and|to|than|not|maybe|fewer|less|minus|plus|negative|few|many|much|twice|half|halves|(quarter|fourth|fifth|tenth)s?)\b|\b(low|high|short|long|small|larg|bigg|great)er$/;

const ones = `zero one two three four five six seven eight nine ten
  eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen`.split(/\s+/);
const tens = "twenty thirty forty fifty sixty seventy eighty ninety".split(" ");
const numberWord = new RegExp(
  `\\b(?:(${tens.join("|")})(?:[ -](${ones.slice(1, 10).join("|")}))?|(${ones.join("|")}))\\b`,
  "g",
);

/** @param {string} text has its words for 0 to 99 replaced, if it has no digits */
const inDigits = (text) =>
  /\d/.test(text)
    ? text
    : text.replace(numberWord, (_, ten, one, alone) =>
        String((ten ? 20 + 10 * tens.indexOf(ten) : 0) + ones.indexOf(one ?? alone ?? "zero")),
      );

/** @type {(words: string, units: string[]) => boolean} Reports whether the words may follow a number. */
const fitsUnit = (words, units) => {
  if (!words || units.includes(words)) return true;
  if (measure.test(units[0])) return words === "mins" && units[0] === "minutes";
  return !measure.test(words) && !hedge.test(words);
};

/** @type {(answer: string, units: string[]) => Reading} */
const parseNumber = (answer, units) => {
  const [, sign, digits, unit] =
    /^(?:about |[~≈] ?)?([+-]?) ?([\d.,' ]*\d)[.,]? ?(?:more\b ?)?(.*)$/.exec(inDigits(fold(answer))) ?? [];
  if (!digits || /\d/.test(unit))
    return { problem: "it is not a number: type one number in digits, such as 12 or 1.5" };
  if (!fitsUnit(unit, units))
    return { problem: `it has an unexpected unit or word: give the answer in ${units[0]}, or type only the number` };
  if (/^(\d*|[1-9]\d{0,2}([.' ]\d{3})+),\d+$/.test(digits))
    return { value: Number(sign + digits.replace(/[.' ]/g, "").replace(",", ".")) };
  if (/^(\d*|[1-9]\d{0,2}([,' ]\d{3})+)(\.\d+)?$/.test(digits))
    return { value: Number(sign + digits.replace(/[,' ]/g, "")) };
  return { problem: "it is ambiguous: type a single number, without spaces or separators for thousands" };
};

/** @type {(answer: string, field: Pick<Field, "options" | "units">) => Reading} */
export const read = (answer, { options, units = [] }) =>
  options ? parseOption(answer, options) : parseNumber(answer, units);

/** @type {(value: number, key: NonNullable<Field["key"]>) => boolean} */
export const isRight = (value, key) => Math.abs(value - key.value) <= key.tolerance + 1e-9;
