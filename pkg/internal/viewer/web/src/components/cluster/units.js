// Formats and limits values for the viewer.

/** @type {(text: string, length: number) => string} */
export const shorten = (text, length) => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** @type {[number, string][]} */
const units = [
  [86400e9, "d"],
  [3600e9, "h"],
  [60e9, "min"],
  [1e9, "s"],
  [1e6, "ms"],
  [1e3, "µs"],
];

/** @type {(nanoseconds: number) => string} Writes a length of time with three significant digits. */
export const duration = (nanoseconds) => {
  const [unit, name] = units.find(([size]) => nanoseconds >= size) ?? [1, "ns"];
  return nanoseconds === 0 ? "0 s" : `${Number((nanoseconds / unit).toPrecision(3))} ${name}`;
};

/**
 * Writes a moment as "0.455 s" or "1 h 54 min 1.7 s". Without a number of decimal places, it is exact,
 * and leaves out the parts that are zero.
 * @type {(nanoseconds: number, decimals?: number) => string}
 */
export const moment = (nanoseconds, decimals) => {
  const exact = decimals === undefined;
  if (exact && nanoseconds > 0 && nanoseconds < 1e9)
    return nanoseconds < 1e6 ? `${nanoseconds / 1e3} µs` : `${nanoseconds / 1e6} ms`;
  const step = 10 ** (9 - (decimals ?? 9));
  let rest = Math.round(nanoseconds / step) * step; // before it is divided, so that no part becomes 60
  const parts = [];
  for (const [size, name] of units.filter(([unit]) => unit > 1e9)) {
    if (rest >= size || (!exact && parts.length > 0)) parts.push(`${Math.floor(rest / size)} ${name}`);
    rest %= size;
  }
  if (!exact) parts.push(`${(rest / 1e9).toFixed(decimals)} s`);
  else if (rest > 0 || parts.length === 0) parts.push(`${rest / 1e9} s`);
  return parts.join(" ");
};

/** The distances between round times, in nanoseconds, the longest first. */
export const roundTimes = [
  ...[50, 20, 10, 5, 2, 1].map((days) => days * 86400e9),
  ...[12, 6, 2, 1].map((hours) => hours * 3600e9),
  ...[60e9, 1e9].flatMap((unit) => [30, 10, 5, 2, 1].map((count) => count * unit)),
  ...Array.from({ length: 9 }, (_, i) => [5, 2, 1].map((digit) => digit * 10 ** (8 - i))).flat(),
];

/** @type {(value: number, low: number, high: number) => number} */
export const clamp = (value, low, high) => Math.min(Math.max(value, low), high);
