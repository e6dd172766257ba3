"use strict";

// These errors never quote a URL, since it can contain a password.

const { isInNetwork, toAddress, toNetwork } = require("../evaluation/address");

const NODES_MAX = 256;

/**
 * Returns the base URL of a node, without a final slash.
 *
 * @param {string} text
 */
function parseNodeURL(text) {
  const url = parse(text);
  if (url?.protocol !== "http:" && url?.protocol !== "https:") {
    throw new Error("an address must start with http:// or https://");
  }
  if (url.username || url.password || url.search || url.hash) {
    throw new Error("an address must have no user, password, query or fragment");
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

/**
 * Parses `http://user:password@host:port`, where the scheme and the credentials are optional.
 *
 * @param {string} text
 */
function parseProxyURL(text) {
  const url = parse(text.includes("://") ? text : `http://${text}`);
  if (url?.protocol !== "http:") throw new Error("it must be like http://user:password@host:port");
  const credentials = url.username && `${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`;
  return { host: withoutBrackets(url.hostname), port: Number(url.port || 80), credentials };
}

/**
 * Whether `NO_PROXY` names a host: by `*`, its address or CIDR range, or its domain or a parent. A port is optional.
 *
 * @param {{ host: string, port: number }} node
 * @param {string} noProxy
 */
function bypassesProxy({ host, port }, noProxy) {
  const address = toAddress(host);
  return noProxy.toLowerCase().split(/[\s,]+/).some((entry) => {
    const network = toNetwork(entry);
    if (address && network) return isInNetwork(address, network);
    const name = withoutBrackets(entry.replace(/^\*?\.+/, "").replace(new RegExp(`:${port}$`), ""));
    return name === "*" || (name !== "" && (host === name || host.endsWith(`.${name}`)));
  });
}

/** @param {string} text */
function parse(text) {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}

/** @param {string} host */
function withoutBrackets(host) {
  return host.replace(/^\[(.*)\]$/, "$1");
}

module.exports = { NODES_MAX, bypassesProxy, parseNodeURL, parseProxyURL };
