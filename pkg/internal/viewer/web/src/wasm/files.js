// Files in memory, with those calls of Node's "fs" that Go's package syscall makes.

const flags = { O_WRONLY: 1, O_RDWR: 2, O_CREAT: 64, O_EXCL: 128, O_TRUNC: 512, O_APPEND: 1024, O_DIRECTORY: 65536 };

/** @type {(code: string) => never} */
const fail = (code) => {
  throw Object.assign(new Error(code), { code });
};

/** @param {string} path */
const absolute = (path) =>
  "/" +
  path
    .split("/")
    .filter((part) => part && part !== ".")
    .join("/");

/**
 * Gives a file another length, with room to grow.
 * @param {Bytes} data
 * @param {number} length
 */
const resized = (data, length) => {
  if (length <= data.buffer.byteLength) return new Uint8Array(data.buffer, 0, length).fill(0, data.length);
  const larger = new Uint8Array(new ArrayBuffer(Math.max(length, 2 * data.length)), 0, length);
  larger.set(data);
  return larger;
};

/**
 * Gives Go programs of this worker their file system. Call it after wasm_exec.js
 * is loaded: its calls stay for what is not supported.
 * @param {Map<string, Bytes>} files by absolute path; programs change it
 * @param {(fd: number, data: Bytes) => void} print takes stdout and stderr, and must copy what it keeps
 */
export const mount = (files, print) => {
  const folders = new Set(["/", "/tmp"]);
  /** @type {Map<number, {path: string, at: number}>} */
  const opened = new Map();
  let next = 10;
  const handle = (/** @type {number} */ fd) => opened.get(fd) ?? fail("EBADF");
  const content = (/** @type {string} */ path) => files.get(absolute(path)) ?? fail("ENOENT");
  const stat = (/** @type {string} */ path) => {
    const folder = folders.has(absolute(path));
    return {
      isDirectory: () => folder,
      size: folder ? 0 : content(path).length,
      mode: folder ? 0o40755 : 0o100644,
      dev: 0,
      ino: 0,
      nlink: 1,
      uid: 0,
      gid: 0,
      rdev: 0,
      blksize: 4096,
      blocks: 0,
      atimeMs: 0,
      mtimeMs: 0,
      ctimeMs: 0,
    };
  };
  /** @typedef {(fd: number, buffer: Bytes, offset: number, length: number, position: number | null) => number} Transfer */
  /** @type {Record<string, (...args: any[]) => unknown>} */
  const calls = {
    stat,
    lstat: stat,
    fstat: (fd) => stat(handle(fd).path),
    close: (fd) => opened.delete(fd),
    mkdir: (path) => folders.add(absolute(path)),
    unlink: (path) => files.delete(absolute(path)) || fail("ENOENT"),
    rename: (from, to) => files.set(absolute(to), content(from)).delete(absolute(from)),
    ftruncate: (fd, length) => files.set(handle(fd).path, resized(content(handle(fd).path), length)),
    readdir: (path) =>
      [...files.keys(), ...folders]
        .filter((name) => name !== "/" && absolute(name.replace(/[^/]*$/, "")) === absolute(path))
        .map((name) => name.split("/").pop()),
    open: (name, how) => {
      const path = absolute(name);
      if (how & (files.has(path) ? flags.O_TRUNC : flags.O_CREAT)) files.set(path, new Uint8Array());
      const { size } = stat(path);
      opened.set(next, { path, at: how & flags.O_APPEND ? size : 0 });
      return next++;
    },
    /** @type {Transfer} */
    read: (fd, buffer, offset, length, position) => {
      if (fd === 0) return 0;
      const file = handle(fd),
        from = position ?? file.at,
        part = content(file.path).subarray(from, from + length);
      buffer.set(part, offset);
      if (position === null) file.at += part.length;
      return part.length;
    },
    /** @type {Transfer} */
    write: (fd, buffer, offset, length, position) => {
      const part = length === buffer.length ? buffer : buffer.subarray(offset, offset + length);
      if (fd <= 2) {
        print(fd, part);
        return length;
      }
      const file = handle(fd),
        from = position ?? file.at,
        old = content(file.path);
      const data = resized(old, Math.max(old.length, from + length));
      data.set(part, from);
      files.set(file.path, data);
      if (position === null) file.at += length;
      return length;
    },
  };
  const { fs, process } = /** @type {any} */ (globalThis);
  Object.assign(fs, { constants: flags, writeSync: print });
  process.cwd = () => "/";
  for (const [name, call] of Object.entries(calls)) fs[name] = withCallback(call);
};

/** @type {(call: (...args: any[]) => unknown) => (...args: any[]) => void} */
const withCallback =
  (call) =>
  (...args) => {
    const done = args.pop();
    let result;
    try {
      result = call(...args);
    } catch (error) {
      return done(error);
    }
    done(null, result);
  };
