"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { flag, seeded } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { Acknowledger } = load("./stream/acknowledger");
const { EventParser } = load("./stream/parser");
const { Receiver } = load("./stream/receiver");

const VIOLATION = { code: "protocolViolation" };

function event(name, data, id) {
  return { name, data: JSON.stringify(data), id };
}

test("the parser finds the same events wherever the bytes are cut", () => {
  for (let seed = 1; seed <= 200; seed++) {
    const random = seeded(seed);
    const pick = (list) => list[Math.floor(random() * list.length)];
    const events = Array.from({ length: 5 }, () =>
      ({ name: pick(["a", "b:c"]), data: pick(["", "é😀", " x\n\ny", ":"]), id: pick([undefined, "1-01"]) }));
    const lines = events.flatMap(({ name, data, id }) => [
      ": comment", id ? `id:${id}` : "retry", `event: ${name}`, ...data.split("\n").map((line) => `data: ${line}`), "",
    ]);
    const bytes = Buffer.from(`\ufeff${[...lines, "data: half"].join(pick(["\n", "\r", "\r\n"]))}`);
    const parser = new EventParser();
    const parsed = [];
    for (let start = 0; start < bytes.length;) {
      parsed.push(...parser.parse(bytes.subarray(start, (start += Math.floor(random() * 9)))));
    }
    assert.deepEqual(parsed, events, `seed ${seed}`);
  }
});

test("the parser refuses invalid text and endless events, but not endless comments", () => {
  const parse = (text) => [...new EventParser(1000).parse(Buffer.from(text, "latin1"))];
  for (const text of ["data: \xff", "x".repeat(1001), "data\n".repeat(100)]) {
    assert.throws(() => parse(text), VIOLATION);
  }
  assert.deepEqual(parse(":\n".repeat(1000)), []);
});

test("the receiver releases exactly the events since the last ID, first part or resync", () => {
  for (let seed = 1; seed <= 200; seed++) {
    const random = seeded(seed);
    const receiver = new Receiver("acme/production", true);
    let held = [];
    let hasSnapshot = false;
    for (let revision = 1; revision <= 30; revision++) {
      const key = `flag-${revision}`;
      const id = random() < 0.3 ? `${revision}-01` : undefined;
      const name = ["change", "change", "snapshot", "resync", "future"][Math.floor(random() * 5)];
      if (name === "snapshot" || name === "resync") [held, hasSnapshot] = [[], name === "snapshot"];
      const hasFlag = name === "snapshot" || name === "change";
      if (hasFlag) held.push(key);
      const data = { revision, first: true, last: true, flag: flag(key), flags: [flag(key)] };
      const update = receiver.receive(event(name, data, id));
      assert.equal(update?.id, hasFlag ? id : undefined, `seed ${seed}`);
      if (!update) continue;
      const keys = hasSnapshot ? [...update.snapshot.flags.keys()] : update.changes.map((change) => change.key);
      assert.deepEqual(keys, held, `seed ${seed}`);
      [held, hasSnapshot] = [[], false];
    }
  }
});

test("the receiver refuses events that would leave the ruleset incomplete", () => {
  const whole = { revision: 1, first: true, last: true };
  const events = [
    event("change", { revision: 1, flag: flag("a") }, "1"),
    event("snapshot", { ...whole, first: false }, "1"),
    event("snapshot", { ...whole, last: false }, "1"),
    event("snapshot", { ...whole, environment: "acme/staging" }, "1"),
    event("snapshot", { ...whole, flags: [{ key: "a", rules: 7 }] }, "1"),
    event("snapshot", { ...whole, revision: "1" }, "1"),
    event("snapshot", whole, "\u0007"),
  ];
  for (const one of events) assert.throws(() => new Receiver("acme/production", false).receive(one), VIOLATION);
});

test("an edit becomes the whole segment, leaves its base alone, and is skipped if repeated", () => {
  const base = { key: "beta", revision: 3, name: "old", included: ["luis", "eva"], excluded: ["ben"] };
  const receiver = new Receiver("acme/production", true, new Map([["beta", { definition: base }]]));
  const edit = event("segment_edit", {
    revision: 5,
    segment: { key: "beta", revision: 5 },
    base: 3,
    included: { added: ["ana"], removed: ["luis"] },
    urgent: true,
  }, "5-01");
  const { changes: [{ segment }], isUrgent } = receiver.receive(edit);
  assert.deepEqual(segment.definition, { key: "beta", revision: 5, included: ["eva", "ana"], excluded: ["ben"] });
  assert.deepEqual([isUrgent, base.included], [true, ["luis", "eva"]]);
  assert.deepEqual(receiver.receive(edit).changes, []);
});

test("held edits count with the size of their segments", () => {
  const definition = { key: "beta", revision: 1, included: ["x".repeat(2 ** 24)] };
  const receiver = new Receiver("acme/production", true, new Map([["beta", { definition }]]));
  assert.throws(() => {
    for (let revision = 2; revision < 20; revision++) {
      receiver.receive(event("segment_edit", { revision, segment: { key: "beta", revision }, base: revision - 1 }));
    }
  }, /too many events/);
});

test("a failed acknowledgement is repeated on a new connection, with the latest revision", async () => {
  const statuses = [421, 503, 429, 204];
  const sent = [];
  const keepAlive = setInterval(() => {}, 1000);
  await new Promise((resolve) => {
    const acknowledger = new Acknowledger(async ({ revision }, followsFailure) => {
      sent.push([revision, followsFailure]);
      if (sent.length === 1) for (const revision of [2, 3]) acknowledger.applied({ revision, changes: [{}] });
      if (sent.length === 4) resolve();
      return { status: statuses.shift() };
    });
    acknowledger.applied({ revision: 1, changes: [] });
  });
  clearInterval(keepAlive);
  assert.deepEqual(sent, [[1, false], [3, true], [3, true], [3, true]]);
});
