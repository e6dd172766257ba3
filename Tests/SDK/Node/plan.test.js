"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { seeded } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { ConnectionPlan } = load("./connection/plan");
const { parseTopology } = load("./connection/topology");

const URLS = ["http://mx", "http://co", "http://ar"];
const TOPOLOGY = { nodes: URLS.map((url, id) => ({ id, region: url.slice(-2), health: "healthy", web_url: url })) };
const TIMEOUT = 3000;

/** Runs a plan in simulated time. A node without a round trip does not answer. */
class Simulation {
  now = 0;
  roundTrips = new Map(URLS.map((url) => [url, 1]));
  actions = [];
  pending = [];

  constructor(settings, seed = 1) {
    this.settings = { urls: [URLS[0]], region: "", discover: true, homeStableFor: 5000, ...settings };
    this.plan = new ConnectionPlan(this.settings, seeded(seed));
  }

  get url() {
    return this.plan.current?.url;
  }

  kill(url) {
    this.roundTrips.delete(url);
    if (url === this.url) this.plan.failed(url, this.now);
  }

  run(duration) {
    for (const end = this.now + duration; this.now < end;) {
      const action = this.plan.next(this.now);
      if (action.type !== "wait") {
        this.actions.push({ ...action, at: this.now, beside: this.pending.length });
        this.pending.push({ ...action, due: this.now + (this.roundTrips.get(action.url) ?? TIMEOUT) });
        continue;
      }
      assert.ok(action.until > this.now, "the plan spins");
      this.pending.sort((one, other) => one.due - other.due);
      this.now = Math.min(action.until, end, this.pending[0]?.due ?? end);
      if (this.pending[0]?.due === this.now) this.#complete(this.pending.shift());
    }
    return this;
  }

  #complete({ type, url }) {
    const roundTrip = this.roundTrips.get(url);
    if (type === "probe") {
      if (roundTrip) this.plan.learned(parseTopology(TOPOLOGY, url, this.settings));
      this.plan.probed(url, roundTrip, this.now);
    } else if (roundTrip) {
      this.plan.connected(url, this.now);
      this.pending = this.pending.filter((other) => other.type === "probe");
    } else {
      this.plan.failed(url, this.now);
    }
  }
}

test("a client goes home at once, but returns only when home has been stable", () => {
  const simulation = new Simulation({ region: "CO" }).run(10);
  assert.equal(simulation.url, "http://co");
  simulation.kill("http://co");
  assert.equal(simulation.run(10).url, "http://mx");
  simulation.run(20_000).roundTrips.set("http://co", 1);
  assert.equal(simulation.run(4999).url, "http://mx");
  assert.equal(simulation.run(6000).url, "http://co");
});

test("probes of a dead home back off", () => {
  const simulation = new Simulation({ region: "MX" }).run(10);
  simulation.kill(URLS[0]);
  simulation.actions = [];
  const probes = simulation.run(60_000).actions.filter(({ url }) => url === URLS[0]).length;
  assert.ok(probes >= 10 && probes <= 16, `${probes} probes`);
  simulation.roundTrips.set(URLS[0], 1);
  assert.equal(simulation.run(13_000).url, URLS[0]);
});

test("a standby has a lead until it fails, and the quiet time begins with its dial", () => {
  const { plan } = new Simulation({ urls: URLS });
  assert.deepEqual(plan.next(0, URLS[2]), { type: "dial", url: URLS[2] });
  const { quietUntil } = plan;
  assert.ok(quietUntil >= 5000 && quietUntil <= 20_000);
  assert.deepEqual(plan.next(0), { type: "wait", until: 3000 });
  plan.failed(URLS[2], 1);
  assert.deepEqual(plan.next(1), { type: "dial", url: URLS[0] });
  plan.connected(URLS[0], 2);
  assert.deepEqual(plan.next(2), { type: "wait", until: quietUntil });
});

test("a second node is dialed when the first is slow", () => {
  const simulation = new Simulation({ urls: URLS });
  simulation.kill(URLS[0]);
  assert.equal(simulation.run(249).url, undefined);
  assert.equal(simulation.run(10).url, URLS[1]);
});

test("a client moves once to a node that is clearly nearer, and then seldom measures", () => {
  for (const [roundTrips, expected] of [[[100, 50, 20], 2], [[100, 92, 95], 0], [[9, 1, 1], 0]]) {
    const simulation = new Simulation();
    simulation.roundTrips = new Map(URLS.map((url, index) => [url, roundTrips[index]]));
    assert.equal(simulation.run(10_000).url, URLS[expected]);
    assert.equal(simulation.actions.filter(({ type }) => type === "dial").length, expected ? 2 : 1);
    const count = simulation.actions.length;
    assert.ok(simulation.run(600_000).actions.length - count <= 25);
  }
});

test("a client leaves a node that is cut off, but keeps it until another answers", () => {
  const simulation = new Simulation().run(10);
  simulation.roundTrips = new Map([[URLS[0], 1]]);
  simulation.plan.isCutOff = true;
  assert.equal(simulation.run(10_000).url, URLS[0]);
  simulation.roundTrips.set(URLS[2], 1);
  assert.equal(simulation.run(10_000).url, URLS[2]);
});

test("races with unreachable nodes have gaps, in which the process can exit", () => {
  const simulation = new Simulation({ urls: URLS });
  simulation.roundTrips.clear();
  const [, , , fourth] = simulation.run(10_000).actions;
  assert.ok(fourth.beside === 0 && fourth.at > TIMEOUT + 500);
});

test("after any failures, a client is connected if it can be, and in the end at home", () => {
  for (let seed = 1; seed <= 50; seed++) {
    const random = seeded(seed);
    const simulation = new Simulation({ urls: URLS, region: "ar" }, seed);
    for (let step = 0; step < 30; step++) {
      const url = URLS[Math.floor(random() * URLS.length)];
      if (random() < 0.5) simulation.kill(url);
      else simulation.roundTrips.set(url, 1 + random() * 200);
      const duration = random() * 20_000;
      simulation.run(duration);
      if (duration > 12_000) assert.equal(simulation.url !== undefined, simulation.roundTrips.size > 0, `seed ${seed}`);
    }
    simulation.roundTrips.set("http://ar", 300);
    assert.equal(simulation.run(30_000).url, "http://ar", `seed ${seed}`);
  }
});

test("the topology maps regions, and offers no address that the client must not use", () => {
  const json = { nodes: [...TOPOLOGY.nodes, null, { id: 9, web_url: "file:///" }] };
  json.region_map = [{ region: "pe", served_by: "CO" }];
  const parse = (source, discover) => parseTopology(json, source, { region: "PE", discover });
  const urls = (source, discover) => parse(source, discover).nodes.flatMap(({ url }) => url ?? []);
  assert.equal(parse("http://mx", true).home, "CO");
  assert.deepEqual([urls("http://mx", true), urls("https://mx", true), urls("http://mx", false)], [URLS, [], []]);
});
