"use strict";

const { isObject } = require("../evaluation/values");
const { parseNodeURL } = require("./urls");

/**
 * @typedef {object} Neighbour
 * @property {number} id
 * @property {string} region
 * @property {string} [url] Missing if the client must not connect to the address that the node advertises.
 * @property {string} health
 * @property {boolean} isRelay
 * @property {number} estimate The round trip from the home region, as the nodes measured it.
 */
/** @typedef {{ source: string, home: string, nodes: Neighbour[] }} Topology */

/**
 * Reads the topology that a node has answered with.
 *
 * @param {any} json
 * @param {string} source The URL of that node.
 * @param {{ region: string, discover: boolean }} settings
 * @returns {Topology | undefined}
 */
function parseTopology(json, source, { region, discover }) {
  if (!Array.isArray(json?.nodes)) return undefined;
  const mapping = objects(json.region_map).find((entry) => isSameRegion(entry.region, region));
  const home = typeof mapping?.served_by === "string" ? mapping.served_by : region;
  const nodes = objects(json.nodes).filter((node) => typeof node.id === "number");
  const homes = new Set(nodes.filter((node) => isSameRegion(node.region, home)).map((node) => node.id));
  const estimates = new Map();
  for (const { from, to, microseconds } of objects(json.round_trips)) {
    if (homes.has(from)) estimates.set(to, Math.min(microseconds / 1000 || 0, estimates.get(to) ?? Infinity));
  }
  return {
    source,
    home,
    nodes: nodes.map(({ id, region, health, relay, web_url: url }) => ({
      id,
      region: typeof region === "string" ? region : "",
      url: discover ? usableURL(url, source) : undefined,
      health,
      isRelay: relay === true,
      estimate: estimates.get(id) ?? Infinity,
    })),
  };
}

/**
 * A token that has travelled in TLS must not travel without it.
 *
 * @param {string} text
 * @param {string} source
 */
function usableURL(text, source) {
  try {
    const url = parseNodeURL(text);
    return source.startsWith("https:") && !url.startsWith("https:") ? undefined : url;
  } catch {
    return undefined;
  }
}

/** @param {unknown} one @param {string} other */
function isSameRegion(one, other) {
  return typeof one === "string" && one !== "" && one.toLowerCase() === other.toLowerCase();
}

/** @type {(list: unknown) => Record<string, any>[]} */
function objects(list) {
  return Array.isArray(list) ? list.filter(isObject) : [];
}

module.exports = { isSameRegion, parseTopology };
