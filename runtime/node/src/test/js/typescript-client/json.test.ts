import assert from "node:assert/strict";
import { test } from "node:test";
import { Exact, write } from "./kontor-client/json.js";

const { SEED = "1" } = process.env;

test(`random texts and numbers are read as they were written, with the seed ${SEED}`, () => {
  let state = BigInt(SEED);
  const next = () => (state = BigInt.asIntN(64, state * 6364136223846793005n + 1442695040888963407n));
  const pieces = ['"', "\\", "1e5", "-", ".", "\n", "😀", ":", "__proto__", "$inc", "constructor"];
  const below = (bound: number) => Number(BigInt.asUintN(16, next() >> 40n)) % bound;
  const text = () => Array.from({ length: below(4) }, () => pieces[below(pieces.length)]).join("");
  const shape = { long: "long", prices: { "*": "decimal" } };
  for (let i = 0; i < 2000; i++) {
    const value = { texts: [text(), text()], long: next(), prices: Object.fromEntries([[text(), `${next()}.${below(99)}0`]]), plain: below(99) / 8 };
    assert.deepEqual(Exact.parse(write(value, shape)).as(shape), value);
    assert.equal(typeof Object.values(JSON.parse(write(value, shape)).prices)[0], "number");
  }
});
