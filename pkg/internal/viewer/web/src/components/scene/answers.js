// The order in which a reader sees the answers of a bet, so that a position says nothing about the right one.

const quantity =
  /\d|\b(none|nobody|neither|nothing|never|zero|one|two|three|four|five|six|seven|eight|nine|ten|half|some|few|fewer|less|more|most|too|exactly|both|all)\b/i;

/**
 * Reports whether answers have an order of their own: they are Yes and No, or a scale. On a
 * scale, at least two answers name a quantity, and at most one does not.
 * @param {string[]} answers
 */
const isOrdered = (answers) =>
  answers.join() === "Yes,No" ||
  answers.filter((answer) => quantity.test(answer)).length >= Math.max(2, answers.length - 1);

/** @param {string} text */
const hash = (text) => {
  let sum = 0;
  for (const character of text) {
    sum = Math.imul(sum ^ (character.codePointAt(0) ?? 0), 0x9e3779b1);
    sum ^= sum >>> 15;
  }
  return sum;
};

/**
 * Returns the answers in the order for one reader. It is the same each time that they see the question.
 * @type {(reader: string, question: string, answers: string[]) => string[]}
 */
export const orderFor = (reader, question, answers) => {
  const rank = (/** @type {string} */ answer) => hash(`${answer} ${reader} ${question}`);
  return isOrdered(answers) ? answers : [...answers].sort((a, b) => rank(a) - rank(b));
};

const readerKey = "faultline-reader";

/** @type {string | undefined} */
let reader;

/** Returns a random text that this browser keeps. Without storage, it lasts as long as the page. */
export const thisReader = () => {
  if (reader) return reader;
  reader = String(Math.random());
  try {
    reader = localStorage.getItem(readerKey) ?? reader;
    localStorage.setItem(readerKey, reader);
  } catch {
    // Storage is turned off or full.
  }
  return reader;
};
