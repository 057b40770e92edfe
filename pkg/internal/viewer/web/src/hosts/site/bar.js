// Gets the page ready while the student reads, and says in JupyterLab's status
// bar how far that is.

import { html } from "../../dom.js";
import { executeOnce, idle, news } from "./session.js";

// A cell that needs what most cells need. To build it downloads those packages,
// and lets the browser optimise the compiler and the linker.
const usualCell = `type Node struct{ got []int }

func (n *Node) Start(env sim.Env) { env.Send(1-env.ID(), len(n.got)) }
func (n *Node) Timer(sim.Env, string) {}
func (n *Node) Receive(env sim.Env, from sim.ID, message any) {
	for i := range message.(int) {
		n.got = append(n.got, slices.Max(n.got)+i)
	}
}

%%
if len(os.Args) > 1 {
	world, _ := sim.New(sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return &Node{} })
	world.Run(time.Second)
	nb.Show(chart.SpaceTime(world.Trace(), chart.View{Title: fmt.Sprint(world.Now())}))
}`;

let failed = false; // after a failure, only a cell that was built proves that Go works

/**
 * Builds a cell when the student's own are done, and gives way to the next of those.
 * @param {string} code
 */
const warmUp = async (code) => {
  await idle();
  const giveWay = new AbortController(),
    reply = executeOnce({ code }, () => {}, giveWay.signal);
  news.addEventListener("request", () => giveWay.abort(), { once: true });
  return (await reply).status === "ok" || (giveWay.signal.aborted && !failed);
};

const progress = html("progress"),
  words = html("span");
export const bar = html(
  "button",
  {
    class: "faultline-bar jp-StatusBar-TextItem",
    title: "Where your work is kept, and what differs from an installed Faultline",
  },
  progress,
  words,
);

let state = "Starting Go's compiler",
  ready = false,
  loading = { done: 0, total: 0 };

const draw = () => {
  const { done, total } = loading,
    busy = done < total;
  progress.hidden = ready && !busy;
  if (busy) progress.value = done / total;
  else progress.removeAttribute("value");
  const what = ready ? "packages" : "Go's compiler and packages";
  words.textContent = `${busy ? `Loading ${what}: ${(done / 1e6).toFixed(1)} of ${(total / 1e6).toFixed(1)} MB` : state} · About this page`;
};

/** @param {string} text */
const say = (text) => {
  state = text;
  draw();
};

/** Resolves when it is worth trying to load Go again. */
const nextChance = () =>
  new Promise((resolve) => {
    addEventListener("online", resolve, { once: true });
    news.addEventListener("request", resolve, { once: true }); // the student runs a cell
    setTimeout(resolve, 60_000);
  });

/**
 * @param {Promise<unknown>} shown resolves when the student has something to read
 * @param {() => void} warm is called when the compiler has reached its speed
 */
export const prepare = async (shown, warm) => {
  news.addEventListener("loading", (event) => {
    loading = /** @type {CustomEvent} */ (event).detail;
    draw();
  });
  draw();
  await warmUp("var show = nb.Show"); // starts the kernel, but leaves the processor to JupyterLab
  await shown;
  await new Promise((resolve) => setTimeout(resolve, 1500)); // the notebook is being drawn
  while (!(await warmUp(usualCell))) {
    ready = failed = true;
    loading = { done: 0, total: 0 };
    say("Go could not be loaded: check the network");
    await nextChance();
  }
  ready = true;
  say("Go is ready");
  for (let i = 0; i < 2; i++) await warmUp(`${usualCell}\n_ = ${i}`); // each is quicker than the last
  performance.mark("faultline-warm");
  warm();
};
