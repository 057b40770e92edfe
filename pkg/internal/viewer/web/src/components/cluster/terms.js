// Terms and votes, read from the fields of nodes that elect a leader as Raft does.

/** @import { Run } from "./run.js" */

/** Red and green are left for outcomes. The logs beside the stage use the same list (pkg/game). */
const colours = ["blue", "orange", "purple", "teal", "pink", "gold"];

/** @type {(term: number) => string} */
export const termColour = (term) => (term > 0 ? colours[(term - 1) % colours.length] : "grey");

export class Terms {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    const elects = run.tracks.some((t) => t.status.values.some((s) => /^(follower|candidate|leader)$/.test(s)));
    /** @type {(name: RegExp) => number[]} Returns the first row of that name for each process, or -1. */
    const rowsNamed = (name) =>
      run.tracks.map(({ fields }) =>
        elects ? run.rows.findIndex((row, i) => name.test(row.name) && fields.has(i) && row.parent < 0) : -1,
      );
    this.termRows = rowsNamed(/^(current)?term$/i);
    this.voteRows = rowsNamed(/^votes$/i);
    this.voters = run.processes.filter((p) => !p.client).length;
  }

  /** Reports whether a process has a term. @param {number} id */
  has(id) {
    return this.termRows[id] >= 0;
  }

  /** Returns a process's term. One that has crashed keeps its last. @param {number} id @param {number} frame */
  term(id, frame) {
    const history = this.run.tracks[id].fields.get(this.termRows[id]),
      i = history?.indexAt(frame) ?? -1;
    return Number(history?.values[i] || history?.values[i - 1]) || 0;
  }

  /** Returns a candidate's votes and the number of voters, or undefined for any other process. @param {number} id @param {number} frame */
  votes(id, frame) {
    const { fields, status } = this.run.tracks[id],
      row = this.voteRows[id];
    if (row < 0 || !status.at(frame)?.includes("candidate")) return undefined;
    const text = fields.get(row)?.at(frame) ?? "",
      parts = [...fields].flatMap(([r, history]) => (this.run.rows[r].parent === row && history.at(frame)) || []);
    // A list of voters may name one twice, if the network has duplicated its vote.
    const named = this.run.processes.filter(({ name }) => [...parts, ...text.split(/[[\], ]+/)].includes(name));
    return [named.length || parseInt(text) || 0, this.voters];
  }
}
