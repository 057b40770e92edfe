// The keys of the practice quizzes of earlier releases, whose questions are retired. They are
// kept only to grade answers that browsers still store. See pkg/internal/course/quiz/retired.go.

/** @import { Field } from "./answer.js" */

/** @typedef {[question: string, version: string, value: number, tolerance: number]} Row */

/** @type {Row[]} of d25d40fa */
const first = [
  ["definition", "221843604ca3", 2, 0],
  ["silence", "31950a3e842e", 0, 0],
  ["timeouts", "3cb5c5573c54", 2, 0],
  ["loss", "8fbf79565a98", 39, 1],
  ["retries", "4aaf068187c5", 230, 0],
  ["drift", "fac6a5370822", 1.44, 0.1],
  ["causality", "ea55ad4b479c", 0, 0],
  ["vector", "10348913869c", 3, 0],
  ["faults", "7d8f683fa8c1", 3, 0],
  ["cap", "5298c437a5c7", 2, 0],
  ["history", "cd6191c3f8ad", 2, 0],
  ["majority", "12d4dea40e8c", 0, 0],
  ["generals", "631e8450214a", 2, 0],
  ["byzantine", "6ed512450fed", 55, 0],
  ["algorithms", "e931220ea093", 1, 0],
  ["latency", "54cdda0e36b5", 170, 0],
  ["replication", "571bb1480efc", 1, 0],
  ["order", "e1ebb9cb1636", 250, 0],
  ["timing", "900092098850", 0, 0],
  ["database", "412f861d92c2", 3, 0],
  ["third", "2d728568cefb", 3, 0],
  ["forks", "24c71d0571b1", 0, 0],
  ["partition", "4f07e698eae4", 7, 0],
  ["risk", "d36230c1d31c", 3, 0],
  ["eventual", "3e2e558eb5d0", 2, 0],
];

/** @type {Row[]} of 7caf8003 */
const second = [
  ["definition", "c10e97116eaf", 1, 0],
  ["silence", "f7dabbd52ff2", 3, 0],
  ["timeouts", "e124d7e79d65", 590, 1],
  ["loss", "f472971cac30", 2, 0],
  ["retries", "e042059b4238", 270, 0],
  ["drift", "41b60df0a47e", 1.73, 0.1],
  ["links", "ddc1523b0996", 5, 0],
  ["stake", "000e7c89117c", 7, 0],
  ["faults", "09cd74274e3f", 0, 0],
  ["cap", "6b2e38a840da", 1, 0],
  ["slashing", "6b6196a51102", 145, 0],
  ["majority", "d12d7e7ac9f5", 6, 0],
  ["generals", "c0b1411f79fb", 3, 0],
  ["byzantine", "36c5c8cc1179", 55, 0],
  ["algorithms", "a3b1da0014de", 2, 0],
  ["latency", "f2c9355660ba", 75, 7.5],
  ["replication", "921f729232b9", 3, 0],
  ["order", "1c8ec82144cf", 0, 0],
  ["timing", "e001f3b63c3f", 1, 0],
  ["database", "124d3ea9727f", 0, 0],
  ["third", "4de90d8253b4", 0, 0],
  ["forks", "8fed59c72fae", 0, 0],
  ["partition", "352a76f6621a", 420, 0],
  ["risk", "4b01bcf9bdd1", 60, 0],
  ["eventual", "7093d366e73d", 2, 0],
];

/** @type {Field[][]} the questions of each retired quiz, without their options and units, from the oldest on */
export const retiredQuizzes = [first, second].map((rows) =>
  rows.map(([question, version, value, tolerance], i) => ({
    question,
    number: i + 1,
    version,
    key: { value, tolerance, solution: "", explanation: "" },
  })),
);
