// The speaker's notes, in a window that the audience does not see.

const { Reveal } = /** @type {any} */ (globalThis);

/** @type {Window | null} */
let speaker = null;

const showNotes = () => {
  if (!speaker || speaker.closed) return;
  const notes = [...Reveal.getCurrentSlide().querySelectorAll(".notes")].map((aside) => aside.cloneNode(true));
  speaker.document.title = "Speaker notes";
  speaker.document.body.style.font = "20px/1.5 system-ui, sans-serif";
  speaker.document.body.replaceChildren(...(notes.length > 0 ? notes : ["This slide has no notes."]));
  speaker.onkeydown = ({ key }) => {
    if (key === "ArrowRight" || key === "PageDown") Reveal.next();
    if (key === "ArrowLeft" || key === "PageUp") Reveal.prev();
  };
};

export const openNotes = () => {
  speaker = open("", "faultline-notes", "popup,width=560,height=720");
  showNotes();
};

/** Makes the notes follow the slides. Call it before reveal.js starts. */
export const startNotes = () => {
  const button = /** @type {HTMLElement} */ (document.querySelector(".tools button"));
  button.addEventListener("click", () => {
    button.blur(); // Space must go on turning the slides
    openNotes();
  });
  Reveal.on("slidechanged", showNotes);
  // Reloaded slides could not update the window, because a file gets a new origin each time.
  addEventListener("pagehide", () => speaker?.close());
};
