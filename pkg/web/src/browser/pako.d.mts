// pako.mjs is an unchanged copy of the file that pkg/internal/publish/frontend/pako.json pins.

/** Returns the content of a gzip file, or throws if the file is cut short or fails its checksum. */
export function ungzip(file: Uint8Array): Uint8Array;
