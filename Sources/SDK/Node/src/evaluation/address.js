"use strict";

/** @typedef {number[]} Address Groups of 16 bits: two for IPv4, eight for IPv6. */
/** @typedef {{ address: Address, bits: number }} Network */

const LENGTH_MAX = 45;
const IPV4 = /^(0|[1-9]\d{0,2})\.(0|[1-9]\d{0,2})\.(0|[1-9]\d{0,2})\.(0|[1-9]\d{0,2})$/;
const GROUP = /^[\dA-Fa-f]{1,4}$/;
const NETWORK = /^([^/]+)(?:\/(\d{1,3}))?$/;
/** The groups in front of an IPv4 address that is written as IPv6. */
const MAPPED = [0, 0, 0, 0, 0, 0xffff];

/**
 * @param {unknown} value
 * @returns {Address | undefined}
 */
function toAddress(value) {
  if (typeof value !== "string" || value.length > LENGTH_MAX) return undefined;
  if (!value.includes(":")) return parseIPv4(value);
  const address = parseIPv6(value);
  return address && MAPPED.every((group, index) => address[index] === group) ? address.slice(MAPPED.length) : address;
}

/**
 * @param {unknown} value
 * @returns {Network | undefined}
 */
function toNetwork(value) {
  const match = typeof value === "string" && NETWORK.exec(value);
  const address = match && toAddress(match[1]);
  if (!match || !address) return undefined;
  const written = match[1].includes(":") ? 128 : 32;
  const hostBits = written - Number(match[2] ?? written);
  const bits = address.length * 16 - hostBits;
  return hostBits >= 0 && bits >= 0 ? { address, bits } : undefined;
}

/** @param {Address} address @param {Network} network */
function isInNetwork(address, network) {
  if (address.length !== network.address.length) return false;
  for (let index = 0, bits = network.bits; bits > 0; index++, bits -= 16) {
    if ((address[index] ^ network.address[index]) >>> Math.max(16 - bits, 0) !== 0) return false;
  }
  return true;
}

/** @param {string} text */
function parseIPv4(text) {
  const bytes = IPV4.exec(text)?.slice(1).map(Number);
  return bytes?.every((byte) => byte <= 0xff) ? [(bytes[0] << 8) | bytes[1], (bytes[2] << 8) | bytes[3]] : undefined;
}

/** @param {string} text */
function parseIPv6(text) {
  const lastGroup = text.lastIndexOf(":") + 1;
  const embedded = parseIPv4(text.slice(lastGroup))?.map((group) => group.toString(16)).join(":");
  const hexadecimal = embedded ? text.slice(0, lastGroup) + embedded : text;
  const halves = hexadecimal.split("::").map((half) => (half === "" ? [] : half.split(":")));
  const [head, tail = []] = halves;
  const omitted = 8 - head.length - tail.length;
  if (halves.length === 1 ? omitted !== 0 : halves.length > 2 || omitted < 1) return undefined;
  const groups = [...head, ...Array(omitted).fill("0"), ...tail];
  return groups.every((group) => GROUP.test(group)) ? groups.map((group) => parseInt(group, 16)) : undefined;
}

module.exports = { isInNetwork, toAddress, toNetwork };
