// The cluster viewer. It plays a recording that Go has made (pkg/internal/viewer/cluster) and
// sends the reader's moves back. A recording may come from a notebook that nobody
// trusts, so its values are only ever shown as text.

import { html, set } from "../../dom.js";
import { showPicture } from "../picture/picture.js";
import { Actions } from "./actions.js";
import { Again } from "./again.js";
import { Header, Narration, Transport } from "./bars.js";
import { Code } from "./code.js";
import { Diagram } from "./diagram.js";
import { forkTree } from "./forks.js";
import { Overview } from "./overview.js";
import { Player, reducedMotion } from "./player.js";
import { Run } from "./run.js";
import { Session, ask } from "./session.js";
import { Picture, Tabs } from "./side.js";
import { Stage } from "./stage.js";
import { Story } from "./story.js";

/** @import { Reveal } from "../../host.js" */
/** @import { Move, Program, Output, Part, Recording } from "./types.js" */

/** @type {(recording: Recording) => boolean} Reports whether playing would take a move or a failure out of the reader's sight. */
const needsReader = ({ goal, controls, failure, story }) =>
  Boolean((goal && controls) || controls?.hold || failure || story);

class Viewer {
  request = 0; // of the next animation frame
  previous = 0; // its predecessor's time, while the run plays
  onScreen = true;
  overdue = ""; // what the waiting clients say
  /** @type {AbortController | undefined} ends the listeners outside the viewer */ attached;

  /**
   * @param {Recording} recording
   * @param {Program | undefined} host
   * @param {Reveal} [reveal]
   * @param {boolean} [started] says that the reader has asked for the run to play
   */
  constructor(recording, host, reveal, started) {
    const player = (this.player = new Player(new Run(recording), () => this.schedule(), reveal));
    const session = (this.session = new Session(player, host));
    const header = (this.header = new Header(player, host?.progress)),
      narration = new Narration(player, session, () => this.transport.toggle()),
      stage = (this.stage = new Stage(player, () => this.focusMoves())),
      overview = new Overview(player, stage),
      actions = (this.movesBar = new Actions(player, session));
    const picture = new Picture(player, session),
      tabs = (this.tabs = new Tabs(player, session));
    this.transport = new Transport(player, session, () => this.toggleFullScreen());
    this.diagram = new Diagram(player);
    const again = new Again(player, session),
      code = (this.code = new Code(player)),
      debugs = Boolean(recording.failure && recording.code && !recording.pictures); // then the code matters more than the diagram
    const story = (this.story = recording.story && new Story(player, stage.scenery));
    /** @type {Part[]} */
    this.parts = [
      again,
      code,
      header,
      this.transport,
      stage,
      overview,
      narration,
      actions,
      picture,
      tabs,
      this.diagram,
      ...(story ? [story] : []),
    ];
    const scene = html("div", { class: "fc-scene" }, overview.element, stage.scenery, narration.element),
      side = html("div", { class: "fc-side" }, picture.element, tabs.element),
      history = html("div", { class: "fc-history" }, this.diagram.element);
    if (story) scene.prepend(this.transport.element);
    const body = story
      ? [
          html(
            "div",
            { class: "fc-with-story", "data-without-code": !recording.code },
            story.element,
            scene,
            code.element,
            history,
            side,
          ),
          narration.legend,
        ]
      : [
          html("div", { class: "fc-main" }, scene, side, ...(debugs ? [code.element] : []), history),
          narration.legend,
          ...(debugs ? [] : [code.element]),
        ];
    this.element = html(
      "div",
      { class: "faultline-cluster", role: "group", "aria-label": recording.title || "Cluster", tabindex: -1 },
      html(
        "div",
        { class: "fc-top", "data-goal": Boolean(recording.goal) },
        header.element,
        ...(recording.failure?.forks ? [forkTree(recording.failure.forks)] : []),
        ...(story ? [] : [again.element, this.transport.element, actions.element]),
      ),
      ...body,
    );
    Object.assign(this.element, { viewer: this }); // for tests
    this.element.addEventListener("keydown", (event) => this.press(event));
    player.goTo(recording.open);
    if ((recording.openAt ?? 0) > player.time) player.seek(player.run.xAt(recording.openAt ?? 0));
    player.inspected =
      recording.failure && recording.failure.process >= 0
        ? recording.failure.process
        : recording.open > 0 && !host
          ? player.inspected
          : 0;
    const plays = !recording.paused || (started && !needsReader(recording));
    if (plays && !reducedMotion()) player.play(true);
    else if (!recording.failure && !story) player.wait();
  }

  /** Starts to follow the size, the theme and the visibility. */
  attach() {
    this.detach();
    const { signal } = (this.attached = new AbortController());
    const diagramSize = () => `${this.diagram.element.clientWidth} ${this.diagram.element.clientHeight}`;
    let measured = "";
    const measure = () => {
      measured = diagramSize();
      this.diagram.measure();
      this.stage.measure();
      this.header.measured = "";
      if (this.story) this.story.revealed = -1;
      this.code.shown = undefined; // it can scroll to a line only once it has a size
      this.player.stale = true;
      this.draw();
    };
    // An observer also reports the size that it finds at first, for which everything has been drawn already.
    const size = new ResizeObserver(() => measured === diagramSize() || measure());
    // JupyterLab hides the page while it changes the theme. A new observation waits until there is a size again.
    const theme = new MutationObserver(() => {
      measured = "";
      size.disconnect();
      size.observe(this.diagram.element);
    });
    const visibility = new IntersectionObserver((entries) => {
      this.onScreen = entries[entries.length - 1].isIntersecting;
      this.schedule();
    });
    size.observe(this.diagram.element);
    theme.observe(document.body, { attributeFilter: ["data-jp-theme-light"] });
    visibility.observe(this.element);
    signal.addEventListener("abort", () => [size, theme, visibility].forEach((observer) => observer.disconnect()));
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", measure, { signal });
    // JupyterLab's shortcuts are off inside the viewer, except those with a modifier, such as Shift+Enter.
    addEventListener(
      "keydown",
      (event) => {
        set(this.element, {
          "data-lm-suppress-shortcuts":
            !(event.ctrlKey || event.metaKey || (event.shiftKey && event.key === "Enter")) && "true",
        });
      },
      { signal, capture: true },
    );
    measure();
    this.schedule();
  }

  detach() {
    this.attached?.abort();
    this.attached = undefined;
    cancelAnimationFrame(this.request);
    this.request = this.previous = 0;
  }

  schedule() {
    if (this.attached) this.request ||= requestAnimationFrame((now) => this.tick(now));
  }

  /** @param {number} now */
  tick(now) {
    const { player, session } = this,
      running = player.playing && this.onScreen && !session.busy;
    if (running && this.previous) player.advance(Math.min(now - this.previous, 100) / 1000);
    if (running && player.resumes && player.atEnd && player.run.recording.short) this.transport.toggle();
    this.previous = running ? now : 0;
    this.draw();
    this.request = 0;
    if (running) this.schedule();
  }

  draw() {
    const { player, session } = this,
      { branch } = session;
    if (!session.busy) branch.seen = Math.max(branch.seen, player.time);
    const { run, frame, time } = player,
      overdue = run.processes.map((_, id) => run.overdue(id, frame, time)).join();
    player.stale ||= overdue !== this.overdue; // it changes between events
    this.overdue = overdue;
    if (player.stale) {
      set(this.element, {
        "aria-busy": session.busy > 0 && "true",
        "data-picture": Boolean(player.run.recording.pictures),
      });
      this.element.style.setProperty("--fc-lanes", String(player.run.processes.length));
    }
    for (const part of this.parts) part.update();
    set(this.element, { "data-folded": !this.tabs.current }); // a selection may just have opened a tab
    player.stale = false;
  }

  /** Gives the keyboard to the selection's moves, which stand before all processes in the order of Tab. */
  focusMoves() {
    this.draw();
    this.movesBar.choices.querySelector("button")?.focus();
  }

  /** Ends the selection. The keyboard returns from its moves to its process. */
  deselect() {
    const process = this.stage.processes.querySelector('[aria-pressed="true"]');
    if (process instanceof SVGElement && this.movesBar.element.matches(":focus-within")) process.focus();
    this.player.select(undefined);
  }

  toggleFullScreen() {
    if (!document.fullscreenEnabled) return;
    (document.fullscreenElement ? document.exitFullscreen() : this.element.requestFullscreen()).catch(() => {}); // the browser may refuse
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    const { player, transport, story } = this,
      { target } = event;
    const hasOwnKeys =
      target instanceof Element &&
      target !== transport.timeline &&
      target.matches(event.key === " " ? "button, summary, input, select, textarea" : "input, select, textarea");
    if (hasOwnKeys || event.ctrlKey || event.metaKey || event.altKey) return;
    /** @type {Record<string, () => void>} */
    const keys = {
      " ": () => transport.toggle(),
      ArrowLeft: () => player.step(-1, event.shiftKey),
      ArrowRight: () => transport.forward(event.shiftKey),
      Home: () => player.goTo(0),
      End: () => player.goTo(Infinity),
      Escape: () => this.deselect(),
      u: () => this.session.undo(),
      f: () => this.toggleFullScreen(),
    };
    // The panes that scroll need these keys themselves.
    if (story && !(target instanceof Element && target.closest(".fc-listing, .fc-panel")))
      Object.assign(keys, { ArrowUp: () => story.move(-1), ArrowDown: () => story.move(1) });
    if (!Object.hasOwn(keys, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    keys[event.key]();
  }
}

/** @type {(place: Element, view: HTMLElement) => void} Shows a view, which takes over the focus from the one before. */
const replaceView = (place, view) => {
  const hadFocus = place.matches(":focus-within");
  place.replaceChildren(view);
  if (hadFocus) view.focus({ preventScroll: true });
};

/**
 * Shows the still picture below a message, and returns its frame.
 * @type {(place: Element, output: Output, message: string, ...more: Node[]) => HTMLElement}
 */
const showStill = (place, { svg, text = "" }, message, ...more) => {
  const picture = html("div");
  try {
    showPicture(picture, svg ?? "");
  } catch {
    picture.append(text);
  }
  const still = html(
    "div",
    { class: "faultline-cluster fc-still", tabindex: -1 },
    html("div", { class: "fc-buttons" }, ...more, html("span", { role: "status" }, message)),
    picture,
  );
  replaceView(place, still);
  return still;
};

/**
 * Shows the still picture. A click anywhere on it, or Enter, runs the cell.
 * @type {(place: Element, output: Output, host: Program, message?: string) => void}
 */
const offerToRun = (place, output, host, message = "This is a still picture. Click it to play.") => {
  const run = async () => {
    showStill(place, output, "Starting…");
    try {
      await host.activate();
    } catch (error) {
      offerToRun(place, output, host, /** @type {Error} */ (error).message);
    }
  };
  const offer = html("button", { type: "button", "data-tone": "play" }, host.offer?.() ?? "Run this cell"),
    still = showStill(place, output, message, offer);
  set(still, { "data-runs": true });
  still.addEventListener("click", run);
  still.addEventListener("keydown", ({ key, target, shiftKey, ctrlKey, metaKey, altKey }) => {
    if (key === "Enter" && target !== offer && !(shiftKey || ctrlKey || metaKey || altKey)) run();
  });
};

/**
 * Shows the run that some moves give, stopped at a time.
 * @type {(place: Element, host: Program, moves: Move[], time: number) => Promise<{dispose(): void}>}
 */
export const showRun = async (place, host, moves, time) => {
  const { recording } = await ask(host, { moves, at: moves.at(-1)?.at });
  if (!recording) throw new Error("The cell's program has sent no recording. Run the cell again.");
  const viewer = new Viewer(recording, host),
    { player, session } = viewer;
  if (moves.length > 0) session.branches.push((session.branch = { moves, name: "your moves", time, seen: time }));
  player.goTo(player.run.frameAtTime(time));
  player.seek(Math.max(player.run.xAt(time), player.x));
  player.wait();
  place.replaceChildren(viewer.element);
  viewer.attach();
  return { dispose: () => viewer.detach() };
};

/** @type {WeakMap<Element, { viewer?: Viewer, calls: number }>} */
const places = new WeakMap();

/**
 * Shows a cluster in place. If the place shows one already, because a control of the
 * cell has moved, the reader stays at the same moment of the new run.
 * @param {Element} place
 * @param {Output} output
 * @param {Program} [host] without it, the output must hold a recording
 * @param {Reveal} [reveal] without it, lines are shown but are no links
 * @returns {{ dispose(): void }}
 */
export function showCluster(place, output, host, reveal) {
  const state = places.get(place) ?? { calls: 0 },
    call = ++state.calls,
    { recording } = output.data;
  places.set(place, state);
  const open = (/** @type {Recording} */ shown, /** @type {Program | undefined} */ from) => {
    state.viewer = new Viewer(shown, from, reveal, output.started);
    replaceView(place, state.viewer.element);
    state.viewer.attach();
  };
  const failed = (/** @type {unknown} */ error) => {
    state.viewer?.detach();
    state.viewer = undefined;
    const message = `The cluster cannot be shown: ${/** @type {Error} */ (error).message}`;
    if (host && !recording) offerToRun(place, output, host, message);
    else showStill(place, output, message);
  };
  if (!recording && host?.live() && state.viewer?.session.host) {
    if (!place.contains(state.viewer.element)) place.replaceChildren(state.viewer.element);
    state.viewer.attach();
    state.viewer.session.reload(host);
  } else {
    state.viewer?.detach();
    state.viewer = undefined;
    if (recording) {
      try {
        open(recording, undefined);
      } catch (error) {
        failed(error);
      }
    } else if (!host) {
      showStill(place, output, "This is a still picture. Run the cell in Faultline's lab to play it.");
    } else if (!host.live()) {
      offerToRun(place, output, host);
    } else {
      showStill(place, output, "Starting…");
      ask(host, {})
        .then((answer) => call === state.calls && answer.recording && open(answer.recording, host))
        .catch((error) => call === state.calls && failed(error));
    }
  }
  return {
    dispose() {
      if (call !== state.calls) return;
      state.calls++;
      state.viewer?.detach();
    },
  };
}
