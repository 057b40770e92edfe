/** The site's address. The scripts of the web version are in page/VERSION/ below it. */
export const root = new URL("../..", import.meta.url);
