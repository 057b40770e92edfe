// Gets the page ready while the student reads, and says in JupyterLab's status
// bar how far that is.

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

/**
 * Builds a cell when the student's own are done, and gives way to the next of those.
 * @param {string} code
 */
const warmUp = async (code) => {
  await idle();
  const giveWay = new AbortController(), reply = executeOnce({ code }, () => {}, giveWay.signal);
  news.addEventListener("request", () => giveWay.abort(), { once: true });
  return (await reply).status === "ok" || giveWay.signal.aborted;
};

export const bar = document.createElement("button");
const progress = document.createElement("progress"), words = document.createElement("span");
bar.className = "faultline-bar jp-StatusBar-TextItem";
bar.style.cssText = "border: 0; background: none; cursor: pointer; display: flex; gap: 8px; align-items: center";
bar.title = "Where your work is kept, and what differs from an installed Faultline";
bar.append(progress, words);

let state = "Starting Go's compiler", ready = false, loading = { done: 0, total: 0 };

const draw = () => {
  const { done, total } = loading, busy = done < total;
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

/** Resolves when the browser has the whole site. */
const keepOffline = async () => {
  const address = new URL("../offline.js", import.meta.url).href;
  if (navigator.serviceWorker.controller?.scriptURL === address) return; // the browser looks for a newer one by itself
  const { installing } = await navigator.serviceWorker.register(address);
  if (!installing) return;
  await new Promise((resolve, reject) => installing.addEventListener("statechange", () => {
    if (installing.state === "activated") resolve(undefined);
    if (installing.state === "redundant") reject(new Error("the site could not be stored"));
  }));
};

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
  const works = await warmUp(usualCell);
  ready = true;
  if (!works) return say("Go could not be loaded: check the network, and reload the page");
  say("Go is ready");
  for (const more of ["", "\nexperiment.All()", ""]) await warmUp(usualCell + more); // each is quicker than the last
  warm();
  if (!isSecureContext) return say("Go is ready; offline use needs an https address");
  say("Go is ready; storing the course for offline use");
  say(await keepOffline().then(() => "Go is ready, and works offline", () => "Go is ready; the course could not be stored for offline use"));
};
