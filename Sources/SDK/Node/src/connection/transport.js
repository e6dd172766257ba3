"use strict";

const http = require("node:http");
const https = require("node:https");
const { version } = require("../../package.json");
const { BanderaError, messageOf } = require("../errors");
const { LEVEL } = require("../evaluation/outcome");
const { after, unlessAborted } = require("../timers");
const { SecureAgent } = require("./secure-agent");
const { TokenSource } = require("./token");

/** @typedef {{ status: number, json: any, roundTrip: number, token: string, retryAfter: number }} Answer */

const CALL_TIMEOUT = 5000;
const RETRY_AFTER_MAX = 30_000;
const ANSWER_BYTES_MAX = 2 ** 20;
/** Nodes close idle connections after 75 seconds. */
const AGENT_OPTIONS = { keepAlive: true, timeout: 20_000 };
const UNTRUSTED = /CERT|SELF_SIGNED|UNABLE_TO_VERIFY/;

/** An answer after which the same request can succeed later. */
class Busy extends BanderaError {
  /** @param {string} message @param {number} retryAfter The milliseconds that the node has asked to wait, or 0. */
  constructor(message, retryAfter) {
    super("unavailable", message);
    this.retryAfter = retryAfter;
  }
}

/** The HTTP requests of a client. They follow no redirects, and do not keep the process alive. */
class Transport {
  #plain = new http.Agent(AGENT_OPTIONS);
  #secure;
  #isClosed = false;
  /** Lists the nodes, and the relays of the client's region. */
  #topologyPath = "/api/v1/cluster/topology";

  /** @param {import("../settings").ClusterSettings} settings */
  constructor(settings) {
    this.environment = settings.environment;
    const [environment, region] = [settings.environment, settings.region ?? ""].map(encodeURIComponent);
    if (region) this.#topologyPath += `?environment=${environment}&region=${region}`;
    this.tokens = new TokenSource(settings);
    this.#secure = new SecureAgent(AGENT_OPTIONS, settings);
  }

  /**
   * Resolves with a response whose body has server-sent events.
   *
   * @param {string} url
   * @param {{ token: string, eventId?: string, signal: AbortSignal }} options
   */
  async openEvents(url, { token, eventId, signal }) {
    /** @type {Record<string, string>} */
    const headers = { "accept": "text/event-stream", "accept-encoding": "gzip", "bandera-edits": "1" };
    if (eventId !== undefined) headers["last-event-id"] = eventId;
    const { response } = await this.#request(this.#inEnvironment(url, "events"), { token, headers, signal });
    const status = response.statusCode ?? 0;
    if (status !== 200) {
      const json = await readJSON(response).catch(() => undefined);
      throw errorOf({ status, json, token, retryAfter: retryAfterOf(response) });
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
   * @param {{ headers: Record<string, string>, body?: string, token?: string }} options
   * @returns {Promise<Answer>}
   */
  async #call(url, { headers, body, token }) {
    const abort = new AbortController();
    const { signal } = abort;
    const timer = after(CALL_TIMEOUT, () => abort.abort(new Error(`no answer within ${CALL_TIMEOUT} ms`)));
    try {
      token ??= await this.tokens.current(signal);
      const { response, roundTrip } = await this.#request(url, { token, headers, body, signal });
      const status = response.statusCode ?? 0;
      const answer = { status, roundTrip, token, retryAfter: retryAfterOf(response) };
      if (status === 401) this.tokens.forget();
      if (status !== 421) return { ...answer, json: await readJSON(response) };
      // A load balancer may choose another node for a new connection.
      response.destroy();
      return { ...answer, json: undefined };
    } finally {
      clearTimeout(timer);
    }
  }

  /**
   * @param {string} url
   * @param {{ token: string, headers: Record<string, string>, body?: string, signal: AbortSignal }} options
   * @returns {Promise<{ response: http.IncomingMessage, roundTrip: number }>} The round trip has no handshake in it.
   */
  #request(url, { token, headers, body, signal }) {
    return unlessAborted(signal, new Promise((resolve, reject) => {
      if (this.#isClosed || signal.aborted) throw new BanderaError("shutDown", "the client is closed");
      const isSecure = url.startsWith("https:");
      const request = (isSecure ? https : http).request(url, {
        method: body === undefined ? "GET" : "POST",
        agent: isSecure ? this.#secure : this.#plain,
        headers: {
          ...headers,
          "authorization": `Bearer ${token}`,
          "bandera-level": LEVEL,
          "bandera-sdk": `node/${version}`,
        },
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
 * Resolves with `undefined` if the body is not JSON.
 *
 * @param {http.IncomingMessage} response
 */
async function readJSON(response) {
  const chunks = [];
  let size = 0;
  for await (const chunk of response) {
    if ((size += chunk.length) > ANSWER_BYTES_MAX) return undefined;
    chunks.push(chunk);
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch {
    return undefined;
  }
}

/** @param {http.IncomingMessage} response */
function retryAfterOf({ headers }) {
  const seconds = String(headers["retry-after"]);
  return /^[0-9]+$/.test(seconds) ? Math.min(Number(seconds) * 1000, RETRY_AFTER_MAX) : 0;
}

/**
 * Describes an answer that is no success.
 *
 * @param {Pick<Answer, "status" | "json" | "token" | "retryAfter">} answer
 */
function errorOf({ status, json, token, retryAfter }) {
  const detail = typeof json?.detail === "string" ? `: ${json.detail.replaceAll(token, "…").slice(0, 500)}` : "";
  const message = `status ${status}${detail}`;
  if (status === 401 || status === 403) return new BanderaError("unauthorized", message);
  if (status === 404) return new BanderaError("notFound", message);
  if (status >= 500 || [408, 409, 429].includes(status)) return new Busy(message, retryAfter);
  return new BanderaError("refused", message);
}

/**
 * Describes anything that a request has thrown.
 *
 * @param {any} error
 */
function toBanderaError(error) {
  if (error instanceof BanderaError) return error;
  const code = String(error?.code);
  if (UNTRUSTED.test(code)) {
    return new BanderaError("unauthorized", `cannot trust the node's certificate: ${messageOf(error)}`);
  }
  return new BanderaError(code.startsWith("Z_") ? "protocolViolation" : "unavailable", messageOf(error));
}

module.exports = { Busy, Transport, errorOf, toBanderaError };
