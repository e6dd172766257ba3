"use strict";

const { readFileSync } = require("node:fs");
const http = require("node:http");
const https = require("node:https");
const tls = require("node:tls");
const { messageOf } = require("../errors");
const { after } = require("../timers");
const { bypassesProxy } = require("./urls");

/** @typedef {import("../settings").ClusterSettings} ClusterSettings */

const TUNNEL_TIMEOUT = 3000;

/** An agent that trusts the current content of the CA file, and tunnels through the proxy. */
class SecureAgent extends https.Agent {
  #settings;

  /**
   * @param {https.AgentOptions} options
   * @param {ClusterSettings} settings
   */
  constructor(options, settings) {
    super(options);
    this.#settings = settings;
  }

  /**
   * @param {{ host: string, port: number }} options
   * @param {(error: unknown, socket?: tls.TLSSocket) => void} callback
   */
  createConnection(options, callback) {
    this.#connect(options).then((socket) => callback(null, socket), callback);
  }

  /** @param {{ host: string, port: number }} options */
  async #connect(options) {
    const { caFile, proxy, noProxy } = this.#settings;
    const ca = caFile === undefined ? undefined : readFileSync(caFile);
    const socket = proxy && !bypassesProxy(options, noProxy) ? await tunnel(proxy, options) : undefined;
    return tls.connect({ ...options, ca, socket }).setNoDelay().unref();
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
  return new Promise((resolve, reject) => {
    const request = http.request({ method: "CONNECT", host, port, path, headers, agent: false });
    const timer = after(TUNNEL_TIMEOUT, () => request.destroy(new Error("no answer")));
    request.on("socket", (socket) => socket.unref());
    request.on("error", (error) => reject(new Error(`the proxy failed: ${messageOf(error)}`)));
    request.on("connect", ({ statusCode }, socket) => {
      clearTimeout(timer);
      if (statusCode === 200) return resolve(socket);
      socket.destroy();
      reject(new Error(`the proxy answered ${statusCode}`));
    });
    request.end();
  });
}

module.exports = { SecureAgent };
