// The key of the practice quiz of release d25d40fa, whose questions are retired. It is kept
// only to grade answers that browsers still store. See pkg/internal/quiz/retired.go.

/** @import { Field } from "./answer.js" */

/** @type {[question: string, version: string, value: number, tolerance: number][]} */
const rows = [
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

/** @type {Field[]} the retired questions, without their options and units */
export const retiredFields = rows.map(([question, version, value, tolerance], i) => ({
  question,
  number: i + 1,
  version,
  key: { value, tolerance, solution: "", explanation: "" },
}));
