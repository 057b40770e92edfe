// Where a lesson's plain page is. See pageName in pkg/internal/site/reader.

/** @type {(path: string) => string | undefined} */
const fileOf = (path) => {
  const lesson = path.match(/^\.?\/*notebooks\/(.+)\.ipynb$/)?.[1];
  return lesson && `${lesson.replaceAll("/", "-")}.html`;
};

/**
 * Returns the last part of the address of a lesson's plain page, even if the site has no such page.
 * @param {string} path of a notebook, such as notebooks/01-distributed-systems.ipynb
 */
export const pageNameOf = (path) => {
  const file = fileOf(path);
  return file && new URL(`file:///${file.replace(/[%#?]/g, encodeURIComponent)}`).pathname.slice(1);
};

/**
 * Returns the address of a lesson's plain page, or undefined if the site has none.
 * @param {string} path of a notebook
 * @param {Manifest["files"]} files the site's files
 * @param {URL} root the site's address
 */
export const plainPageAmong = (path, files, root) =>
  Object.hasOwn(files, `read/${fileOf(path)}`) ? new URL(`read/${pageNameOf(path)}`, root).href : undefined;
