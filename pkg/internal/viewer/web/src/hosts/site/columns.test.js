import assert from "node:assert/strict";
import test from "node:test";
import { byRows } from "./columns.js";

// TestTablesAreStoredByColumns in pkg/internal/site has the same bytes.
test("a table is restored, and what surrounds it is kept", () => {
  const list = new TextEncoder().encode(`[{"Start":1,"Rows":3,"Width":2}]\n`);
  assert.deepEqual([...byRows(Uint8Array.of(...list, 10, 1, 1, 1, 200, 0, 61, 7))], [10, 1, 200, 2, 200, 3, 5, 7]);
});
