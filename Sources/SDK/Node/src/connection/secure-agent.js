"use strict";

const { http, https, tls } = require("../builtins");
const { messageOf } = require("../errors");
const { after } = require("../timers");
const { bypassesProxy } = require("./urls");

/** @typedef {import("../settings").ClusterSettings} ClusterSettings */

/** Shorter than the timeout of a stream, whose error would blame the node. */
const TUNNEL_TIMEOUT = 2500;

/** An agent that trusts the client's authorities, and tunnels through the proxy. */
class SecureAgent extends https.Agent {
  #settings;
  #authorities;

  /**
   * @param {import("node:http").AgentOptions} options
   * @param {ClusterSettings} settings
   * @param {import("./authorities").Authorities} authorities
   */
  constructor(options, settings, authorities) {
    super(options);
    this.#settings = settings;
    this.#authorities = authorities;
  }

  /**
   * @param {{ host: string, port: number }} options
   * @param {(error: unknown, socket?: import("node:net").Socket) => void} callback
   */
  createConnection(options, callback) {
    this.#connect(options).then((socket) => callback(null, socket), callback);
  }

  /** @param {{ host: string, port: number }} options */
  async #connect(options) {
    const { proxy, noProxy } = this.#settings;
    const secureContext = this.#authorities.context();
    const socket = proxy && !bypassesProxy(options, noProxy) ? await tunnel(proxy, options) : undefined;
    return tls.connect({ ...options, secureContext, socket }).setNoDelay().unref();
  }
}

/**
 * @param {NonNullable<ClusterSettings["proxy"]>} proxy
 * @param {{ host: string, port: number }} node
 * @returns {Promise<import("node:net").Socket>}
 */
function tunnel({ host, port, credentials }, node) {
  const path = `${node.host.includes(":") ? `[${node.host}]` : node.host}:${node.port}`;
  /** @type {Record<string, string>} */
  const headers = { host: path };
  if (credentials) headers["proxy-authorization"] = `Basic ${Buffer.from(credentials).toString("base64")}`;
  const name = `the proxy ${host}:${port} (HTTPS_PROXY)`;
  return new Promise((resolve, reject) => {
    const request = http.request({ method: "CONNECT", host, port, path, headers, agent: false });
    const timer = after(TUNNEL_TIMEOUT, () => request.destroy(new Error("no answer")));
    request.on("socket", (socket) => socket.unref());
    request.on("error", (error) => reject(new Error(`${name} failed: ${messageOf(error)}`)));
    request.on("connect", ({ statusCode }, socket) => {
      clearTimeout(timer);
      if (statusCode === 200) return resolve(socket);
      socket.destroy();
      reject(new Error(`${name} answered ${statusCode}`));
    });
    request.end();
  });
}

module.exports = { SecureAgent };
