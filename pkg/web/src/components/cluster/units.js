// Formats and limits values for the viewer.

/** @type {(text: string, length: number) => string} */
export const shorten = (text, length) => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** @type {(nanoseconds: number) => string} Writes a length of time with three significant digits. */
export const duration = (nanoseconds) => {
  /** @type {[number, string][]} */
  const units = [
    [3600e9, "h"],
    [60e9, "min"],
    [1e9, "s"],
    [1e6, "ms"],
    [1e3, "µs"],
  ];
  const [unit, name] = units.find(([size]) => nanoseconds >= size) ?? [1, "ns"];
  return nanoseconds === 0 ? "0 s" : `${Number((nanoseconds / unit).toPrecision(3))} ${name}`;
};

/** @type {(value: number, low: number, high: number) => number} */
export const clamp = (value, low, high) => Math.min(Math.max(value, low), high);
