import assert from "node:assert/strict";
import { test } from "node:test";
import { colourOf, kindOf, Palette } from "./cast.js";

const palette = new Palette();

test("a character is a person in its own colour, whatever it does or says", () => {
  for (const [name, colour] of Object.entries({ Alice: "ochre", Bob: "blue", Carol: "magenta", Dave: "purple" }))
    for (const kind of [undefined, "person", "miner", "phone", "bank"]) {
      const actor = { name, kind, by: "Dave", says: "Carol pays Bob", highlight: true };
      assert.deepEqual([kindOf(actor), colourOf(actor, palette)], ["person", colour]);
    }
});

test("a stranger does not take the colour of a character, but a computer shows whom it believes", () => {
  assert.equal(colourOf({ name: "Eve", kind: "person", says: "Bob is honest" }, palette), "");
  assert.equal(colourOf({ name: "Tokyo", says: "Bob's coin" }, palette), "blue");
  assert.equal(kindOf({ name: "Bob", kind: "clock" }), "clock");
});
