"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { runInNewContext } = require("node:vm");
const { flag, flagWith, next } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { InMemoryFlags } = load("@bandera/node/testing");

const ANA = { targetingKey: "ana" };

test("a getter returns its default for a value of another type", () => {
  const values = { yes: true, text: "a", whole: 2, half: 0.5, object: { a: 1 }, list: [1] };
  const accepted = {
    boolean: ["yes"], string: ["text"], integer: ["whole"], number: ["whole", "half"], object: ["object", "list"],
  };
  const flags = new InMemoryFlags();
  for (const [key, value] of Object.entries(values)) {
    flags.set(key, value);
    assert.deepEqual(flags.details(key).value, value);
    assert.equal(flags.isEnabled(key), key === "yes");
    for (const [type, keys] of Object.entries(accepted)) {
      const fits = keys.includes(key);
      assert.deepEqual(flags[`${type}Value`](key, "mine"), fits ? value : "mine");
      assert.equal(flags[`${type}Details`](key, "mine").errorCode, fits ? undefined : "TYPE_MISMATCH");
    }
  }
});

test("the default of a typed flag selects its type", () => {
  const flags = new InMemoryFlags().set("seats", 7);
  assert.equal(flags.value({ key: "seats", default: 5 }), 7);
  assert.equal(flags.value({ key: "seats", default: null }), 7);
  assert.equal(flags.value({ key: "seats", default: "five" }), "five");
  assert.equal(flags.details("seats", ANA, { default: false }).errorCode, "TYPE_MISMATCH");
  assert.equal(flags.details({ key: "gone", default: 5 }).value, 5);
  assert.equal(flags.integerValue({ key: "seats", default: 5 }, 1), 7);
});

test("details have the metadata, and a reason that follows the state", () => {
  const flags = new InMemoryFlags().define(flag("a", { owner: "", tags: ["x", "y"], revision: 9 }));
  const flagMetadata = { tags: "x,y", revision: 9 };
  const details = { flagKey: "a", value: true, variant: "on", reason: "STATIC", flagMetadata, revision: 1 };
  assert.deepEqual(flags.details("a"), details);
  assert.equal(flags.setState("cached").details("a").reason, "CACHED");
  assert.equal(flags.setState("stale").details("a").reason, "STALE");
  assert.equal(flags.details("b").reason, "ERROR");
  assert.equal(flags.setState("not_ready").details("a").errorCode, "PROVIDER_NOT_READY");
  assert.equal(flags.bootstrap(ANA), undefined);
});

test("a caller cannot change the value of a flag", () => {
  const flags = new InMemoryFlags().set("limits", { regions: ["MX"] });
  assert.throws(() => flags.objectValue("limits", {}).regions.push("CO"), TypeError);
});

test("names of Object.prototype are ordinary text", () => {
  for (const name of ["__proto__", "constructor", "toString", "hasOwnProperty"]) {
    const flags = new InMemoryFlags();
    assert.equal(flags.details(name).errorCode, "FLAG_NOT_FOUND");
    flags.define(flagWith(name, { attribute: name, operator: "exists" }));
    flags.define(flagWith("nested", { attribute: `/a/${name}`, operator: "in", values: [name] }));
    flags.define(flagWith("operator", { operator: "segment", values: [name], negate: true }));
    const own = JSON.parse(`{"${name}": "${name}"}`);
    assert.deepEqual([{}, own].map((context) => flags.isEnabled(name, context)), [false, true]);
    assert.deepEqual([{}, own].map((a) => flags.isEnabled("nested", { a })), [false, true]);
    assert.equal(flags.isEnabled("operator", ANA), false);
  }
  const flags = new InMemoryFlags().set("a", true, { plan: "PREMIUM" });
  assert.equal(flags.isEnabled("a", Object.create({ plan: "PREMIUM" })), false);
  assert.equal(flags.isEnabled("a", Object.assign(Object.create(null), { plan: "PREMIUM" })), true);
});

test("a bigint keeps its digits", () => {
  const flags = new InMemoryFlags().set("a", true, { targetingKey: ["9007199254740993", "7"] });
  flags.set("b", true, { seats: 7 });
  const keys = [9007199254740993n, 9007199254740992n, 7n];
  assert.deepEqual(keys.map((targetingKey) => flags.isEnabled("a", { targetingKey })), [true, false, true]);
  assert.ok(flags.isEnabled("b", { seats: [1n, 7n] }));
  assert.equal(flags.bootstrap({ targetingKey: 7n }).user, "[7,null]");
});

test("a date is its time, also one of another realm", () => {
  const flags = new InMemoryFlags();
  flags.define(flagWith("a", { attribute: "at", operator: "after", values: ["2024-01-01"] }));
  const dates = [new Date("2025-01-01"), runInNewContext("new Date('2025-01-01')"), new Date(0), new Date(NaN)];
  assert.deepEqual(dates.map((at) => flags.isEnabled("a", { at })), [true, true, false, false]);
});

test("no context makes a method throw, and a kind of invalid one is logged once", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  const flags = new InMemoryFlags().set("a", true, { tags: "x" });
  const errors = [];
  flags.on("error", ({ code }) => errors.push(code));
  const cycle = { tags: [] };
  cycle.tags.push(cycle.tags, cycle, Symbol(), () => {}, "x");
  cycle.company = cycle;
  const throwing = Object.defineProperty({}, "targetingKey", { get: assert.fail });
  assert.ok(flags.isEnabled("a", cycle));
  assert.equal(flags.details("a", null).reason, "STATIC");
  assert.equal(flags.bootstrap(cycle).flags.length, 1);
  for (const context of ["ana", 7, [], throwing, { tags: ["\udc00"] }]) {
    assert.equal(flags.details("a", context).errorCode, "INVALID_CONTEXT");
    flags.track("click", context, { flag: "a" });
    flags.bootstrap(context);
  }
  for (const key of [undefined, null, 7, Symbol()]) assert.equal(flags.details(key).errorCode, "FLAG_NOT_FOUND");
  await flags.flush();
  const lines = warn.mock.calls.filter((call) => call.arguments[0].includes("INVALID_CONTEXT"));
  assert.deepEqual([errors, lines.length], [[], 2]);
});

test("the default context fills in what a call lacks", () => {
  const flags = new InMemoryFlags({ defaultContext: { region: "MX", version: 2 } });
  flags.set("a", true, { region: "MX", version: 2 });
  const contexts = [undefined, { region: "", version: undefined }, { region: "CO" }, { version: 1 }];
  assert.deepEqual(contexts.map((context) => flags.isEnabled("a", context)), [true, true, false, false]);
});

test("allValues hides what a page must not see, is safe in a script, and counts nothing", () => {
  const flags = new InMemoryFlags().set("text", "</script>\u2028").define(flag("half", { rollout_percentage: 50 }));
  flags.define(flag("secret", { client_side: false })).define({ key: "draft" });
  const { json } = flags.allValues();
  assert.doesNotMatch(json, /[<\u2028]/);
  assert.deepEqual(JSON.parse(json).flags, [
    { key: "half", errorCode: "TARGETING_KEY_MISSING" },
    { key: "text", value: "</script>\u2028", reason: "STATIC", variant: "value" },
  ]);
  assert.deepEqual(flags.evaluations, []);
});

test("a change names the flags that it affects through segments and prerequisites", async () => {
  const naming = (key) => ({ operator: "segment", values: [key] });
  const flags = new InMemoryFlags().set("other", true).define(flagWith("a", naming("outer")));
  flags.defineSegment({ key: "outer", rules: [{ clauses: [naming("inner"), naming("outer")] }] });
  flags.define(flag("b", { prerequisites: [{ flag: "a", variations: ["on"] }] }));
  await flags.flush();
  assert.deepEqual((await next(flags.defineSegment({ key: "inner" }), "changed")).flags, ["a", "b"]);
  assert.deepEqual((await next(flags.set("b", true), "changed")).flags, ["b"]);
  assert.deepEqual((await next(flags.set("b", true).remove("a"), "changed")).flags, ["a"]);
});

test("a listener that throws, rejects or never ends harms no other", async (t) => {
  const warnings = [];
  const warned = new Promise((resolve) => {
    t.mock.method(console, "warn", (line) => warnings.push(line) === 2 && resolve());
  });
  const flags = new InMemoryFlags();
  flags.on("changed", assert.fail).on("changed", async () => assert.fail()).on("changed", () => new Promise(() => {}));
  await next(flags.set("a", true), "changed");
  await warned;
  assert.throws(() => flags.on("change", () => {}), /no event 'change'/);
});

test("the double records calls, follows its time, and refuses slips", () => {
  const theme = { key: "theme", default: "light" };
  const flags = new InMemoryFlags().set(theme, "dark", ANA).define(flag("sale", { end_date: "2020-01-01T00:00:00Z" }));
  assert.deepEqual([flags.value(theme, ANA), flags.value(theme), flags.isEnabled("sale")], ["dark", "light", false]);
  flags.time = new Date("2019-06-01");
  flags.clearRecords();
  flags.isEnabled("sale", ANA);
  flags.track("latency", ANA, { flag: "sale", value: 4 });
  const common = { flagKey: "sale", context: ANA, variant: "on" };
  assert.deepEqual(flags.evaluations, [{ ...common, value: true, reason: "STATIC" }]);
  assert.deepEqual(flags.events, [{ ...common, event: "latency", value: 4 }]);
  assert.throws(() => flags.set("size", 3, ANA), /for everybody first/);
  assert.throws(() => flags.define(flag("a", { rollout_percentage: "50" })), /rollout_percentage must be a number/);
});

test("a typed flag without a value is enabled if its default says so", () => {
  const flags = new InMemoryFlags();
  assert.deepEqual([true, false].map((value) => flags.isEnabled({ key: "missing", default: value })), [true, false]);
});

test("a value means what its JSON form means", () => {
  const meets = (attribute, operator, value, context) =>
    new InMemoryFlags().define(flagWith("a", { attribute, operator, values: [value] })).isEnabled("a", context);
  const id = { toJSON: () => "65af" };
  const at = new Date("2026-01-01T01:00:00+01:00");
  assert.ok(meets("targetingKey", "in", "65af", { targetingKey: id }));
  assert.ok(meets("x", "in", "65af", { x: new Set([id]) }));
  assert.ok(meets("x", "in", "a", { x: Object("a") }));
  assert.ok(meets("x", "ends_with", "/shop", { x: new URL("https://example.com/shop") }));
  assert.ok(meets("/x/a/b", "in", 1, { x: new Map([["a", { toJSON: () => ({ b: 1 }) }]]) }));
  assert.ok(meets("x", "in", "2026-01-01T00:00:00.000Z", { x: at }));
  assert.ok(meets("/x/a", "after", "2025-01-01", { x: { a: [at] } }));
  assert.ok(!meets("x", "number_greater", 10, { x: at }));
  assert.ok(!meets("x", "exists", "", { x: new Date(NaN) }));
});

test("the double matches nested values, and refuses what cannot match", () => {
  const flags = new InMemoryFlags().set("a", true, { "o/rg": { tier: ["g", "h"] } });
  assert.deepEqual(["g", "x"].map((tier) => flags.isEnabled("a", { "o/rg": { tier, more: 1 } })), [true, false]);
  for (const plan of [null, "", [], {}, [{ a: 1 }], { a: 1 }]) {
    assert.throws(() => flags.set("a", true, { plan }), /no context can match 'plan'/);
  }
  const clause = { operator: "matches", values: ["^a"] };
  assert.throws(() => flags.define(flagWith("a", clause)), /--compiled/);
  assert.throws(() => flags.defineSegment({ key: "s", rules: [{ clauses: [clause] }] }), /--compiled/);
});
