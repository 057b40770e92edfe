/**
 * Returns a number with a noun whose plural only adds an s, such as "1 day" or "2 days".
 * @type {(count: number, noun: string) => string}
 */
export const plural = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
