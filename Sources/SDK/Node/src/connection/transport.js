"use strict";

const { randomBytes } = require("../builtins").crypto;
const { http, https } = require("../builtins");
const { hostname } = require("../builtins").os;
const { BanderaError, closed } = require("../errors");
const { NAME_BYTES_MAX } = require("../options");
const { after, unlessAborted } = require("../timers");
const { truncate } = require("../utf8");
const { Authorities } = require("./authorities");
const { commonHeaders, errorOf, readJSON, retryAfterOf } = require("./protocol");
const { SecureAgent } = require("./secure-agent");
const { TokenSource } = require("./token");

/** @typedef {import("node:http").Agent} Agent */
/** @typedef {import("node:http").IncomingMessage} Response */
/** @typedef {import("./protocol").Answer & { roundTrip: number, headers: Response["headers"] }} Answer */
/** @typedef {{ headers: Record<string, string>, body?: string, token?: string, agent?: Agent }} Call */

const CALL_TIMEOUT = 5000;
/** Nodes close idle connections after 75 seconds. Acknowledgements come at least every 30. */
const AGENT_OPTIONS = { keepAlive: true, timeout: 40_000 };

/** The HTTP requests of a client. They follow no redirects, and do not keep the process alive. */
class Transport {
  #plain = new http.Agent(AGENT_OPTIONS);
  #secure;
  #settings;
  #authorities;
  #names;
  #isClosed = false;
  /** Lists the nodes, and the relays of the client's region. */
  #topologyPath = "/api/v1/cluster/topology";

  /** @param {import("../settings").ClusterSettings} settings */
  constructor(settings) {
    this.environment = settings.environment;
    const [environment, region] = [settings.environment, settings.region ?? ""].map(encodeURIComponent);
    if (region) this.#topologyPath += `?environment=${environment}&region=${region}`;
    this.tokens = new TokenSource(settings.token);
    this.#settings = settings;
    this.#names = namesOf(settings);
    this.#authorities = new Authorities(settings);
    this.#secure = new SecureAgent(AGENT_OPTIONS, settings, this.#authorities);
  }

  /**
   * Resolves with a response whose body has server-sent events.
   *
   * @param {string} url
   * @param {{ token: string, eventId?: string, signal: AbortSignal, agent?: Agent }} options
   */
  async openEvents(url, { token, eventId, signal, agent }) {
    /** @type {Record<string, string>} */
    const headers = { ...this.#names, "accept": "text/event-stream", "accept-encoding": "gzip", "bandera-edits": "1" };
    if (eventId !== undefined) headers["last-event-id"] = eventId;
    const { response } = await this.#request(this.#inEnvironment(url, "events"), { token, headers, signal, agent });
    const status = response.statusCode ?? 0;
    if (status !== 200) {
      const json = await readJSON(response).catch(() => undefined);
      throw errorOf({ status, json, token, retryAfter: retryAfterOf(response.headers["retry-after"]) });
    }
    if (!response.headers["content-type"]?.startsWith("text/event-stream")) {
      throw new BanderaError("protocolViolation", "the answer is not a stream of events");
    }
    return response;
  }

  /**
   * @param {string} url
   * @param {string} [stream] The ID of the client's stream on that node, which then answers even if it is cut off.
   */
  topology(url, stream) {
    return this.#call(url + this.#topologyPath, { headers: stream ? { "bandera-stream": stream } : {} });
  }

  /**
   * @param {string} url
   * @param {"acknowledgements" | "reports"} resource
   * @param {string} body
   * @param {string} [token]
   */
  post(url, resource, body, token) {
    const headers = { "content-type": "application/json" };
    return this.#call(this.#inEnvironment(url, resource), { headers, body, token });
  }

  /**
   * Creates an agent outside the pool, whose idle connection stays open. The caller destroys it.
   *
   * @param {string} url
   */
  createAgent(url) {
    const options = { keepAlive: true };
    return url.startsWith("https:")
      ? new SecureAgent(options, this.#settings, this.#authorities)
      : new http.Agent(options);
  }

  /**
   * Asks a node to leave the agent's connection open. Resolves with the seconds that it grants, or 0.
   *
   * @param {string} url @param {Agent} agent
   */
  async standBy(url, agent) {
    const { headers } = await this.#call(url + this.#topologyPath, { headers: { "bandera-standby": "1" }, agent });
    return Number(headers["bandera-standby"]) || 0;
  }

  /** Makes the next request open a new connection. */
  closeIdleConnections() {
    for (const socket of [this.#plain, this.#secure].flatMap(idleSocketsOf)) socket.destroy();
  }

  close() {
    this.#isClosed = true;
    this.#plain.destroy();
    this.#secure.destroy();
  }

  /** @param {string} url @param {string} resource */
  #inEnvironment(url, resource) {
    return `${url}/api/v1/environments/${this.environment}/${resource}`;
  }

  /**
   * @param {string} url
   * @param {Call} options
   * @returns {Promise<Answer>}
   */
  async #call(url, { token, ...call }) {
    const abort = new AbortController();
    const { signal } = abort;
    const timer = after(CALL_TIMEOUT, () => abort.abort(new Error(`no answer within ${CALL_TIMEOUT} ms`)));
    try {
      token ??= await this.tokens.current(signal);
      const { response, roundTrip } = await this.#request(url, { ...call, token, signal });
      const status = response.statusCode ?? 0;
      const { headers } = response;
      if (status === 401) this.tokens.forget();
      const json = await readJSON(response);
      return { status, headers, json, roundTrip, token, retryAfter: retryAfterOf(headers["retry-after"]) };
    } finally {
      clearTimeout(timer);
    }
  }

  /**
   * @param {string} url
   * @param {Call & { token: string, signal: AbortSignal }} options
   * @returns {Promise<{ response: Response, roundTrip: number }>} The round trip has no handshake in it.
   */
  #request(url, { token, headers, body, signal, agent }) {
    return unlessAborted(signal, new Promise((resolve, reject) => {
      if (this.#isClosed || signal.aborted) throw closed();
      const isSecure = url.startsWith("https:");
      const request = (isSecure ? https : http).request(url, {
        method: body === undefined ? "GET" : "POST",
        agent: agent ?? (isSecure ? this.#secure : this.#plain),
        headers: { ...headers, ...commonHeaders("node", token) },
      });
      let sentAt = performance.now();
      signal.addEventListener("abort", () => request.destroy(), { once: true });
      request.on("socket", (socket) => socket.unref());
      request.on("finish", () => (sentAt = performance.now()));
      request.on("error", reject);
      request.on("response", (response) => {
        // The reader of the body notices a broken connection by its end.
        response.on("error", () => {});
        resolve({ response, roundTrip: performance.now() - sentAt });
      });
      request.end(body);
    }));
  }
}

/**
 * Returns the headers that name a new subscriber.
 *
 * @param {import("../settings").ClusterSettings} settings
 */
function namesOf({ application, region }) {
  const id = randomBytes(8);
  id[0] ||= 1; // Nodes read 0 as no ID.
  /** @type {Record<string, string>} */
  const headers = { "bandera-subscriber": id.toString("hex") };
  for (const [name, text] of Object.entries({ application, host: hostname(), region })) {
    if (text) headers[`bandera-${name}`] = encodeURIComponent(truncate(text, NAME_BYTES_MAX));
  }
  return headers;
}

/** @param {Agent} agent */
function idleSocketsOf(agent) {
  return Object.values(agent.freeSockets).flat();
}

module.exports = { Transport, idleSocketsOf };
