/** The site's address. The lab's scripts are in page/VERSION/ below it, and the plain pages' in read/scripts/VERSION/. */
export const root = new URL(import.meta.url.replace(/(page|read\/scripts)\/[^/]+\/[^/]+$/, ""));
