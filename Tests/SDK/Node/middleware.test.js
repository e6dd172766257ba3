"use strict";

const assert = require("node:assert/strict");
const { EventEmitter, once } = require("node:events");
const http = require("node:http");
const { pipeline, Readable } = require("node:stream");
const { test } = require("node:test");
const { setImmediate, setTimeout } = require("node:timers/promises");
const express = require("express");
const { FakeNode } = require("./support/fake-node");
const { PATIENCE, flag, next } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { BanderaProvider } = load("@bandera/node/openfeature");
const { InMemoryFlags } = load("@bandera/node/testing");

const LATENCY = ["latency"];
const FAILURE = ["latency", "error"];

const userOf = (request) => ({ targetingKey: request.headers.user, company: "globex" });

/** Runs a test with a server on a free port, which `get` calls. */
async function serving(listener, body) {
  const server = http.createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const get = (path, options) => {
    const target = { host: "127.0.0.1", port: server.address().port, path, headers: { user: "ana" }, ...options };
    return http.request(target, (response) => response.on("error", () => {})).on("error", () => {}).end(options?.body);
  };
  try {
    await body(get);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

async function textOf(request) {
  const [response] = await once(request, "response");
  let text = "";
  for await (const chunk of response) text += chunk;
  return `${response.statusCode} ${text}`;
}

/** Waits for a report, and takes the names of the events. */
async function reported(flags) {
  for (const start = Date.now(); flags.events.length === 0 && Date.now() - start < PATIENCE;) await setTimeout(1);
  return flags.events.splice(0).map(({ event }) => event);
}

/** Runs a test with Express. Each request reads the flag `a`; `held()` resolves with the next response to `/held`. */
function withExpress(options, body) {
  const flags = new InMemoryFlags().set("a", true);
  const arrivals = new EventEmitter();
  const app = express().set("env", "test").use(flags.middleware(userOf, options));
  app.use((_request, _response, proceed) => proceed(flags.isEnabled("a") ? undefined : "route"));
  app.get("/held", (_, response) => arrivals.emit("response", response));
  const held = async () => (await once(arrivals, "response"))[0];
  return serving(app, (get) => body({ flags, app, get, held }));
}

test("a status from 500 on, an exception and a broken stream are errors", () => {
  return withExpress({}, async ({ flags, app, get }) => {
    app.get("/status/:status", (request, response) => response.status(Number(request.params.status)).send("text"));
    app.get("/throws", () => assert.fail());
    app.get("/late", (_, response, proceed) => response.write("a", () => proceed(new Error())));
    app.get("/piped", (_, response) => pipeline(Readable.from([Promise.reject(new Error())]), response, () => {}));
    for (const [status, events] of [[200, LATENCY], [499, LATENCY], [500, FAILURE]]) {
      assert.equal(await textOf(get(`/status/${status}`)), `${status} text`);
      assert.deepEqual(await reported(flags), events);
    }
    for (const path of ["/throws", "/late", "/piped"]) {
      get(path);
      assert.deepEqual(await reported(flags), FAILURE, path);
    }
  });
});

test("the application can say what an error is", () => {
  const isError = ({ status }, request) => (request.query.broken ? assert.fail("no") : status === 404);
  return withExpress({ isError }, async ({ flags, app, get }) => {
    app.get("/busy", (_, response) => response.sendStatus(503));
    for (const [path, events] of [["/unknown", FAILURE], ["/busy", LATENCY], ["/busy?broken=1", FAILURE]]) {
      await textOf(get(path));
      assert.deepEqual(await reported(flags), events, path);
    }
  });
});

test("a hanging request is an error once, also if its client has left", () => {
  return withExpress({ timeout: 20 }, async ({ flags, get, held }) => {
    const [request, response] = [get("/held"), await held()];
    assert.deepEqual(await reported(flags), FAILURE);
    await Promise.all([once(response.send("late"), "close"), textOf(request)]);
    assert.deepEqual(flags.events, []);

    const [leaving] = [get("/held"), await held()];
    leaving.destroy();
    assert.deepEqual(await reported(flags), FAILURE);
  });
});

test("an async handler that throws in Express 4 hangs, and its rejection stays unhandled", () => {
  return withExpress({ timeout: 20 }, async ({ flags, app, get }) => {
    app.get("/", async () => assert.fail("broken"));
    // The test runner's own listener would fail the test.
    const listeners = process.listeners("unhandledRejection");
    process.removeAllListeners("unhandledRejection");
    try {
      const request = get("/");
      const [error] = await once(process, "unhandledRejection", { signal: AbortSignal.timeout(PATIENCE) });
      assert.deepEqual([error.message, await reported(flags), request.res], ["broken", FAILURE, null]);
    } finally {
      for (const listener of listeners) process.on("unhandledRejection", listener);
    }
  });
});

test("after its client has left, an exception is no error, and the status is 499", async () => {
  const flags = new InMemoryFlags().set("a", true);
  const results = [];
  const measure = flags.middleware(userOf, { isError: (result) => results.push(result) === 0 });
  let leaving;
  const listener = (request, response) => measure(request, response, async () => {
    flags.isEnabled("a");
    leaving.destroy();
    await once(response, "close");
    assert.fail();
  }).catch(() => {});
  await serving(listener, async (get) => {
    leaving = get("/");
    assert.deepEqual([await reported(flags), results], [LATENCY, [{ status: 499, threw: false }]]);
  });
});

test("after its client has left, the handler's status is no error", () => {
  return withExpress({ timeout: Infinity }, async ({ flags, get, held }) => {
    for (const [status, leave] of [[200, "destroy"], [200, "resetAndDestroy"], [500, "destroy"]]) {
      const [request, response] = [get("/held"), await held()];
      request.socket[leave]();
      await once(response, "close");
      assert.deepEqual(flags.events, []);
      if (leave === "destroy") response.sendStatus(status);
      else pipeline(Readable.from(["text"]), response, () => {});
      assert.deepEqual(await reported(flags), LATENCY);
    }
  });
});

test("streams and WebSockets outlast the timeout and their client", () => {
  return withExpress({ timeout: 1 }, async ({ flags, app, get }) => {
    app.get("/stream", (_, response) => response.write("data"));
    app.get("/socket", ({ socket }) => socket.write("HTTP/1.1 200 OK\r\n\r\n"));
    for (const [path, headers] of [["/stream", {}], ["/socket", { upgrade: "websocket" }]]) {
      const request = get(path, { headers });
      await once(request, "response");
      await setTimeout(5);
      assert.deepEqual(flags.events, []);
      request.destroy();
      assert.deepEqual(await reported(flags), LATENCY);
    }
  });
});

test("with node:http, exceptions and rejections are errors and pass through", async () => {
  const flags = new InMemoryFlags().set("a", true);
  const measure = flags.middleware(userOf);
  const fail = () => assert.fail(`thrown for ${flags.isEnabled("a")}`);
  const handlers = { "/sync": fail, "/async": () => setImmediate().then(fail) };
  const listener = async (request, response) => {
    try {
      await measure(request, response, handlers[request.url]);
    } catch (error) {
      response.end(error.message);
    }
  };
  await serving(listener, async (get) => {
    for (const path of Object.keys(handlers)) {
      assert.equal(await textOf(get(path)), "200 thrown for true");
      assert.deepEqual(await reported(flags), FAILURE);
    }
  });
});

test("concurrent requests keep their contexts, also in the events of a body and in OpenFeature", async () => {
  const flags = new InMemoryFlags().set("a", true, { targetingKey: "ana" });
  const provider = new BanderaProvider(flags);
  const measure = flags.middleware(userOf);
  const users = ["ana", "luis", "eva"];
  const gate = new EventEmitter();
  const listener = (request, response) => measure(request, response, () => request.resume().on("end", async () => {
    const opened = once(gate, "open");
    if (gate.listenerCount("open") === users.length) gate.emit("open");
    await opened;
    const { value } = await provider.resolveBooleanEvaluation("a", false, {});
    provider.track("order", { region: "MX" });
    response.end(`${value} ${flags.isEnabled("a")} ${JSON.parse(flags.bootstrap().user)[0]}`);
  }));
  await serving(listener, async (get) => {
    const texts = users.map((user) => textOf(get("/", { method: "POST", headers: { user }, body: "body" })));
    assert.deepEqual(await Promise.all(texts), ["200 true true ana", "200 false false luis", "200 false false eva"]);
  });
  const orders = flags.events.filter(({ event }) => event === "order").map(({ context }) => Object.values(context));
  assert.deepEqual(orders.sort(), users.sort().map((user) => [user, "globex", "MX"]));
  assert.deepEqual([flags.evaluations.length, flags.isEnabled("a")], [3, false]);
});

test("a request counts each user once, up to a limit, and shares nothing with another user", () => {
  return withExpress({}, async ({ flags, app, get }) => {
    app.get("/", (_, response) => {
      flags.isEnabled("unknown");
      for (const targetingKey of [0, ...Array(1001).keys()]) flags.isEnabled("a", { targetingKey });
      response.end();
    });
    await textOf(get("/"));
    assert.equal((await reported(flags)).length, 1000);
    assert.deepEqual([flags.evaluations.length, flags.evaluations[2].context], [1003, { targetingKey: 0 }]);
  });
});

test("events keep the variant, the unit and the phase that the request had before a rollback", () => {
  return FakeNode.run(async (node) => {
    const phase = { id: 1, experiment: 1, events: ["latency", "error", "$eligible_error"] };
    node.flags = [flag("a", { release: 1, phase, bucket_by: "team" })];
    const flags = node.client();
    await flags.waitUntilReady(PATIENCE);
    const context = { targetingKey: "ana", team: "red" };
    const app = express().use(flags.middleware(() => context), async (_, response) => {
      for (const team of ["red", "red", "blue"]) flags.isEnabled("a", Object.assign(context, { team }));
      node.send("change", { revision: 2, flag: flag("a", { enabled: false }) });
      await flags.waitForRevision(2, PATIENCE);
      flags.track("click", undefined, { flag: "a" });
      response.sendStatus(500);
    });
    await serving(app, (get) => textOf(get("/")));
    await flags.flush(PATIENCE);
    const reports = node.distinctReports;
    const usage = reports.flatMap((report) => report.usage);
    const total = (name) => usage.reduce((sum, { counts }) => sum + (counts[name] ?? 0), 0);
    assert.ok(usage.every(({ variant }) => variant === "on"));
    assert.deepEqual(["evaluations", "latencies", "errors", "clicks"].map(total), [2, 2, 2, 1]);
    const rows = reports.flatMap((report) => report.observations).map((row) => `${row.unit} ${row.event}`);
    const expected = ["red", "blue"].flatMap((unit) => [undefined, ...phase.events].map((event) => `${unit} ${event}`));
    assert.deepEqual(rows.sort(), expected.sort());
  });
});

test("a failure counts once per request, also after a correct read", () => FakeNode.run(async (node) => {
  node.flags = [flag("a"), flag("half", { rollout_percentage: 50 })];
  const flags = node.client();
  await flags.waitUntilReady(PATIENCE);
  const app = express().use(flags.middleware(() => ({})), (_, response) => {
    for (const key of ["a", "half"]) {
      flags.isEnabled(key);
      flags.stringValue(key, "");
      flags.numberDetails(key, 0);
    }
    response.end();
  });
  await serving(app, (get) => Promise.all([get("/"), get("/")].map(textOf)));
  await flags.flush(PATIENCE);
  const totals = {};
  for (const { code, count } of node.distinctReports.flatMap(({ failures }) => failures ?? [])) {
    totals[code] = (totals[code] ?? 0) + count;
  }
  assert.deepEqual(totals, { TYPE_MISMATCH: 2, TARGETING_KEY_MISSING: 2 });
}));

test("a context function that fails is logged, and the request goes on", async () => {
  for (const contextOf of [() => assert.fail("no session"), async () => assert.fail("no session")]) {
    await FakeNode.run(async (node) => {
      const flags = node.client();
      const problem = next(flags, "error");
      const app = express().use(flags.middleware(contextOf), (_, response) => response.send(flags.isEnabled("a")));
      await serving(app, async (get) => assert.equal(await textOf(get("/")), "200 false"));
      assert.match((await problem).message, /context function failed: (no session|it must not be async)/);
    });
  }
});

test("invalid settings throw at once", () => {
  for (const settings of [[], [userOf, { timeout: 0 }], [userOf, { isError: 500 }], [userOf, { timeOut: 1 }]]) {
    assert.throws(() => new InMemoryFlags().middleware(...settings), { code: "invalidConfiguration" });
  }
});
