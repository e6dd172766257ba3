"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { flagWith } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { InMemoryFlags } = load("@bandera/node/testing");
const { RequestScope } = load("./request-scope");

const PRO = { plan: "PRO", seats: 7 };

class Model {
  #values = PRO;

  get plan() {
    return this.#values.plan;
  }

  get seats() {
    return this.#values.seats;
  }

  get relation() {
    throw new Error("it is not loaded");
  }
}

/** Resolves with the lines that two equal calls log. The flag `a` is on for `PRO`. */
async function logOf(call) {
  const lines = [];
  const flags = new InMemoryFlags({ logger: { warn: (line) => lines.push(line) } }).set("a", true, PRO);
  call(flags);
  call(flags);
  await flags.flush();
  return lines;
}

test("models and maps are read: alone, nested, in a request, and as the default context", async () => {
  for (const context of [new Model(), { toJSON: () => PRO }, new Map(Object.entries(PRO))]) {
    assert.deepEqual(await logOf((flags) => {
      assert.ok(flags.isEnabled("a", context));
      assert.ok(flags.set("b", true, { account: PRO }).isEnabled("b", { account: context }));
      assert.ok(flags.isEnabled("a", new RequestScope(context).complete({ page: "/" })));
      assert.ok(flags.isEnabled("a", new RequestScope({ plan: "FREE" }).complete(context)));
    }), []);
    assert.ok(new InMemoryFlags({ defaultContext: context }).set("a", true, PRO).isEnabled("a"));
  }
});

test("a decimal type is a number, and a typed array is a list", () => {
  const flags = new InMemoryFlags().define(flagWith("a", { attribute: "x", operator: "number_greater", values: [10] }));
  const values = [{ toJSON: () => "10.5" }, Int32Array.of(1, 11), { toJSON: () => "9.5" }, "10.5"];
  assert.deepEqual(values.map((x) => flags.isEnabled("a", { x })), [true, true, false, false]);
});

test("a wrong call is logged once with its cure, and enables nothing", async () => {
  const calls = [
    [(flags) => flags.isEnabled("typo", PRO), /"typo".*check its key/],
    [(flags) => flags.stringValue("a", "", PRO), /TYPE_MISMATCH/],
    [(flags) => flags.isEnabled("a", Promise.resolve(PRO)), /await it/],
    [(flags) => flags.bootstrap(Promise.resolve(PRO)).flags[0].value, /await it/],
    [(flags) => flags.isEnabled("a", { toJSON: () => "65af" }), /pass an object/],
    [(flags) => flags.isEnabled("a", true, PRO), /pass an object/],
    [(flags) => flags.booleanValue("a", PRO, false), /then the context/],
    [(flags) => flags.booleanDetails("a", PRO, false).value, /then the context/],
    [(flags) => flags.booleanValue("a", PRO), /then the context/],
    [(flags) => flags.isEnabled("a", { ...PRO, seats: Promise.resolve(7) }), /'seats'/],
    [(flags) => flags.isEnabled("a", { ...PRO, plan: { name: "PRO" } }), /'plan'/],
  ];
  for (const [call, cure] of calls) {
    const lines = await logOf((flags) => assert.ok(!call(flags), String(call)));
    assert.deepEqual(lines.map((line) => cure.test(line)), [true], `${call}: ${lines}`);
  }
});

test("the log of wrong calls is bounded", async () => {
  const lines = await logOf((flags) => Array.from({ length: 500 }, (_, number) => flags.isEnabled(`f${number}`)));
  assert.equal(lines.length, 201);
});
