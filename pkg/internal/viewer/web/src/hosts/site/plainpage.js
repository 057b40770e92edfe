// Where a lesson's plain page is. See pageName in publish/reader.

/**
 * Returns the address of a lesson's plain page, or undefined if the site has none.
 * @param {string} path of a notebook, such as notebooks/01-distributed-systems.ipynb
 * @param {Manifest["files"]} files the site's files
 * @param {URL} root the site's address
 */
export const plainPageAmong = (path, files, root) => {
  const lesson = path.match(/^\.?\/*notebooks\/(.+)\.ipynb$/)?.[1];
  const page = `read/${lesson?.replaceAll("/", "-")}.html`;
  if (!lesson || !Object.hasOwn(files, page)) return undefined;
  return new URL(page.replace(/[%#?]/g, encodeURIComponent), root).href;
};
