// The part of a Course that VS Code needs. It runs the faultline command, so it needs no kernel.

import { execFile } from "node:child_process";
import { env } from "node:process";
import { Uri, workspace } from "vscode";
import { hintCommand } from "../../components/exercise/verdict.js";

/**
 * Returns what the command prints about a notebook. No shell sees the arguments.
 * @type {(args: string[], path: string, signal?: AbortSignal) => Promise<string>}
 */
const run = (args, path, signal) =>
  new Promise((resolve, reject) => {
    const program = workspace.getConfiguration("faultline").get("program", "faultline"),
      cwd = Uri.joinPath(Uri.file(path), "..").fsPath, // from which the command finds the course
      options = { cwd, env: { ...env, FAULTLINE_PAGE: "1" }, maxBuffer: 256 << 20, signal };
    execFile(program, [...args, "--", path], options, (error, out, err) => {
      if (!error || (error.code === 1 && out)) return resolve(out); // 1 means that a check has failed
      const problem =
        error.code === "ENOENT"
          ? `The program ${program} is missing. Run “faultline kernel install --user”, and install the extension again.`
          : err.trim().replace(/^faultline: /, "") || error.message;
      reject(new Error(problem));
    });
  });

/** @type {Pick<import("../../host.js").Course, "grade" | "hint">} */
export const course = {
  grade: async (path, signal) =>
    (await run(["grade"], path, signal))
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line)),
  hint: async (path, stuck, signal) => JSON.parse(await run(hintCommand(stuck), path, signal)),
};
