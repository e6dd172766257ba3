"use strict";

const { EventEmitter, once } = require("node:events");
const http = require("node:http");
const https = require("node:https");
const { load } = require("./sdk");

const { Client } = load("@bandera/node");

const TOKEN = "secret-token";

/** A node on a free port that answers each stream with a snapshot. It emits its requests by their last path segment. */
class FakeNode extends EventEmitter {
  flags = [];
  hello = {};
  topology = { nodes: [] };
  /** A status, or `undefined` to never answer. */
  reportStatus = 200;
  /** The status for reports with raw events. */
  rawStatus = 200;
  receipt = {};
  reports = [];
  acknowledgements = [];
  /** The headers of a topology. */
  headers = {};
  #clients = [];

  /** Runs a test with a node, and closes the node and its clients afterwards. */
  static async run(body, tls) {
    const node = new FakeNode();
    const handle = (request, response) => node.#handle(request, response);
    const server = tls ? https.createServer(tls, handle) : http.createServer(handle);
    await once(server.listen(0, "127.0.0.1"), "listening");
    node.url = `${tls ? "https" : "http"}://127.0.0.1:${server.address().port}`;
    node.options = { urls: node.url, environment: "acme/production", token: TOKEN };
    try {
      await body(node);
    } finally {
      await Promise.all(node.#clients.map((client) => client.close()));
      server.close();
      server.closeAllConnections();
    }
  }

  /** A flush repeats the periodic reports, and a cluster counts each ID once. */
  get distinctReports() {
    return [...new Map(this.reports.map((report) => [report.id, report])).values()];
  }

  client(options) {
    const client = new Client({ ...this.options, logger: { warn() {} }, ...options });
    this.#clients.push(client);
    return client;
  }

  send(name, data) {
    const id = data.revision === undefined ? "" : `id: ${data.revision}-01\n`;
    this.stream.write(`${id}event: ${name}\ndata: ${JSON.stringify(data)}\n\n`);
  }

  /** Answers a request for events. A test can replace it. */
  greet() {
    this.send("hello", { stream: "s", node: 1, region: "MX", time_ms: Date.now(), ...this.hello });
    this.send("snapshot", { revision: 1, first: true, last: true, flags: this.flags });
  }

  async #handle(request, response) {
    let text = "";
    for await (const chunk of request) text += chunk;
    const resource = request.url.split("/").at(-1);
    const body = text && JSON.parse(text);
    if (resource === "events") {
      this.stream = response.writeHead(200, { "content-type": "text/event-stream" });
      this.greet(request);
    } else if (resource === "reports") {
      this.reports.push(body);
      const status = body.events ? this.rawStatus : this.reportStatus;
      if (status) response.writeHead(status).end(JSON.stringify(this.receipt));
    } else {
      if (resource === "acknowledgements") this.acknowledgements.push(body);
      response.writeHead(200, this.headers).end(JSON.stringify(this.topology));
    }
    this.emit(resource, body, request.headers, request.socket);
  }
}

module.exports = { FakeNode, TOKEN };
