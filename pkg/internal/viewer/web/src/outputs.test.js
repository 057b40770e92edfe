import assert from "node:assert/strict";
import test from "node:test";
import { narrowIn, pictureType } from "./outputs.js";

test("a picture's mark may hold a layout for phones, as an object or as its JSON", () => {
  for (const mark of [{ narrow: "<svg/>" }, '{"narrow":"<svg/>"}'])
    assert.equal(narrowIn({ [pictureType]: mark }), "<svg/>");
});

test("any other mark has no such layout", () => {
  for (const mark of ["no JSON", "", "null", undefined, { a: [] }, { narrow: true }])
    assert.equal(narrowIn({ [pictureType]: mark }), undefined);
});
