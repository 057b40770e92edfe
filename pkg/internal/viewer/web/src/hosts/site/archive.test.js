import assert from "node:assert/strict";
import process from "node:process";
import test from "node:test";
import { fieldKey } from "../../components/quiz/answer.js";
import { isPlaced, timeAfter, withdrawn } from "../../components/scene/record.js";
import { sceneType } from "../../outputs.js";

const exercise = "exercises/02a-detector.ipynb",
  lesson = "notebooks/03-networks.ipynb",
  questions = ["A?", "B?", "C?"],
  field = { question: "q", version: "1" };
const code = (id, source, outputs = []) => ({ id, cell_type: "code", source, metadata: {}, outputs });
const originals = {
  [exercise]: { cells: [code("answer", "")] },
  [lesson]: { cells: questions.map((question) => code(question, "", [{ data: { [sceneType]: { question } } }])) },
};

// The modules read the site when they are loaded, and the storage of whichever browser is in use.
globalThis.fetch = async ({ pathname }) => {
  const files = Object.fromEntries(Object.keys(originals).map((path) => [`files/${path}`, ""]));
  return { json: async () => originals[pathname.split("/files/")[1]] ?? { version: "test", exercises: [], files } };
};
globalThis.BroadcastChannel = class {
  postMessage() {}
  close() {}
};
const use = (browser) =>
  Object.defineProperty(globalThis, "localStorage", { value: browser.storage, configurable: true });

class Browser {
  files = new Map();
  storage = Object.create({
    getItem(key) {
      return Object.hasOwn(this, key) ? this[key] : null;
    },
    setItem(key, text) {
      this[key] = text;
    },
  });
  paths = async () => [...this.files.keys()].sort();
  current = async (path) => this.files.get(path) ?? null;
  all = async () => (await this.paths()).map((path) => this.files.get(path));
  put = async (file) => void this.files.set(file.path, structuredClone(file));
  saveOpen = async () => {};

  /** Changes the first cell of a notebook, and saves it. */
  change(path, change) {
    const content = structuredClone(this.files.get(path)?.content ?? originals[path]);
    change(content.cells[0]);
    const last_modified = new Date(++clock * 1000).toISOString();
    this.files.set(path, { path, type: "notebook", format: "json", content, last_modified });
  }

  textOf = (path) => this.files.get(path)?.content.cells[0].source ?? "";
  /** Returns the lines of all notebooks, including the backups. */
  lines = () => [...this.files.values()].flatMap(({ content }) => content?.cells[0].source.split("\n") ?? []);
}

let clock = 0;
use(new Browser());
const { loadWork, pack } = await import("./archive.js");
const { answers, progress } = await import("./record.js");
const { betsOf } = await import("./recorded.js");

const save = async (browser) => JSON.parse(JSON.stringify(await pack(browser)));
const neverAsked = () => assert.fail("the student was asked");

/** Returns a function that draws a whole number below its argument. */
const generator = (seed) => (limit) => {
  seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
  return Math.floor((seed / 2 ** 32) * limit);
};

/** Plays one random history. Each edit adds a line, so a text is later than another if it has all its lines. */
const play = async (seed) => {
  const draw = generator(seed),
    browsers = [new Browser(), new Browser()],
    archives = [],
    written = [],
    guesses = new Map(),
    goals = new Map(questions.map((question) => [question, new Set()]));
  const isLater = (text, other) => other.split("\n").every((line) => text.split("\n").includes(line));
  let hasAsked = false;
  const load = async (browser, archive) => {
    use(browser);
    const before = browser.textOf(exercise),
      theirs = archive.files.find(({ path }) => path === exercise)?.content.cells[0].source ?? "";
    let choice;
    await loadWork(browser, structuredClone(archive), "work.json", async ({ title }) => {
      const takesTheirs = draw(2) === 0;
      if (title.includes("02a")) choice = takesTheirs ? theirs : before;
      return takesTheirs;
    });
    const later = isLater(before, theirs) ? before : isLater(theirs, before) ? theirs : undefined;
    // After a question, the chosen version counts as later than the other one, whatever its lines.
    if (!hasAsked) assert.equal(choice === undefined, later !== undefined, "the student is asked if both have changed");
    if (!hasAsked || choice !== undefined) assert.equal(browser.textOf(exercise), choice ?? later);
    hasAsked ||= choice !== undefined;
  };
  const bet = (guess) => {
    const question = questions[draw(3)],
      bets = betsOf(lesson),
      goal = `goal ${draw(4)}`;
    now++;
    bets.set(question, { guess, goals: [goal], placedAt: timeAfter(bets.get(question)) });
    goals.get(question).add(goal);
    if (guess) guesses.set(question, guess);
  };
  const actions = [
    (browser) => {
      written.push(`line ${written.length}`);
      browser.change([exercise, lesson][draw(2)], (cell) => (cell.source += `\n${written.at(-1)}`));
    },
    (browser) => browser.change(exercise, (cell) => cell.outputs.push({ text: "a run" })),
    () => bet(`guess ${draw(1000)}`),
    () => bet(undefined),
    () => {
      const question = questions[draw(3)],
        bets = betsOf(lesson);
      if (isPlaced(bets.get(question))) bets.set(question, withdrawn(bets.get(question)));
    },
    async (browser) => archives.push(await save(browser)),
    (browser) => archives.length > 0 && load(browser, archives[draw(archives.length)]),
  ];
  for (let step = 0; step < 40; step++) {
    const browser = browsers[draw(2)];
    now += 10;
    use(browser);
    await actions[draw(actions.length)](browser);
  }
  for (const [from, to] of [browsers, browsers.toReversed()]) {
    use(from);
    await load(to, await save(from));
  }
  const records = browsers.map((browser) => {
    use(browser);
    for (const line of written) assert.ok(browser.lines().includes(line), `${line} is lost`);
    return questions.map((question) => {
      const kept = betsOf(lesson).get(question);
      assert.equal(kept?.guess, guesses.get(question), "the latest guess stays");
      assert.deepEqual(new Set(kept?.goals), goals.get(question));
      return isPlaced(kept);
    });
  });
  assert.deepEqual(records[0], records[1]);
  assert.equal(browsers[0].textOf(exercise), browsers[1].textOf(exercise));
};

let now = 1e12;

test("two browsers edit, run, bet, save and load in any order, and lose nothing", async (t) => {
  t.mock.method(Date, "now", () => now);
  const first = Number(process.env.FAULTLINE_SEED ?? 1);
  for (let seed = first; seed < first + 100; seed++)
    await play(seed * 7919).catch((cause) => Promise.reject(new Error(`seed ${seed} fails`, { cause })));
});

test("an archive of an earlier release is taken in whole", async () => {
  const file = (path, cell) => ({
    path,
    type: "notebook",
    format: "json",
    content: { cells: [cell] },
    last_modified: "2026-10-01T10:00:00.000Z",
  });
  const betting = (question) => ({
    ...code("a", "old"),
    metadata: { faultline_scenes: { [question]: { guess: "x" } } },
  });
  const files = [
    file(lesson, betting("A?")),
    file("notebooks/03-networks-backup-20261001100000000.ipynb", betting("B?")),
    file("exercises/00a-quiz.ipynb", { cell_type: "markdown", source: "B", metadata: { [fieldKey]: field } }),
  ];
  const browser = new Browser();
  use(browser);
  const archive = { faultline_work: 1, files, progress: { "02a-detector": { share: 0.5, hints: 2 } } };
  await loadWork(browser, archive, "work.json", neverAsked);
  assert.deepEqual(Object.keys(betsOf(lesson).all()), ["A?", "B?"]);
  assert.equal(answers.get(field).text, "B");
  assert.equal(progress({ name: "02a-detector" }).share, 0.5);
  assert.ok(browser.files.has("backups/03-networks-backup-20261001100000000.ipynb"));
});
