"use strict";

// The headers of requests and the meaning of responses, for `node:http` and for `fetch`.

const { version } = require("../../package.json");
const { BanderaError, messageOf } = require("../errors");
const { LEVEL } = require("../evaluation/outcome");

/** @typedef {{ status: number, json: any, token: string, retryAfter: number }} Answer */

const RETRY_AFTER_MAX = 30_000;
const ANSWER_BYTES_MAX = 2 ** 20;
const UNTRUSTED = /CERT|SELF_SIGNED|UNABLE_TO_VERIFY/;

/** An answer after which the same request can succeed later. */
class Busy extends BanderaError {
  /**
   * @param {string} message
   * @param {number} retryAfter The milliseconds that the node has asked to wait, or 0.
   * @param {number} status
   */
  constructor(message, retryAfter, status) {
    super("unavailable", message);
    this.retryAfter = retryAfter;
    this.status = status;
  }
}

/** The status 401 or 403. */
class TokenRefused extends BanderaError {
  /** @param {string} message */
  constructor(message) {
    super("unauthorized", message);
  }
}

/** @param {"node" | "edge"} sdk @param {string} token */
function commonHeaders(sdk, token) {
  return { "authorization": `Bearer ${token}`, "bandera-level": String(LEVEL), "bandera-sdk": `${sdk}/${version}` };
}

/**
 * Resolves with `undefined` if the body is not JSON.
 *
 * @param {AsyncIterable<Uint8Array>} response
 */
async function readJSON(response) {
  const decoder = new TextDecoder();
  let text = "";
  let size = 0;
  for await (const chunk of response) {
    if ((size += chunk.length) > ANSWER_BYTES_MAX) return undefined;
    text += decoder.decode(chunk, { stream: true });
  }
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** @param {unknown} header */
function retryAfterOf(header) {
  const seconds = String(header);
  return /^[0-9]+$/.test(seconds) ? Math.min(Number(seconds) * 1000, RETRY_AFTER_MAX) : 0;
}

/**
 * Describes an answer that is no success.
 *
 * @param {Answer} answer
 */
function errorOf({ status, json, token, retryAfter }) {
  const detail = typeof json?.detail === "string" ? `: ${json.detail.replaceAll(token, "…").slice(0, 500)}` : "";
  const message = `status ${status}${detail}`;
  if (status === 401 || status === 403) return new TokenRefused(message);
  if (status === 404) return new BanderaError("notFound", message);
  if (status >= 500 || [408, 409, 429].includes(status)) return new Busy(message, retryAfter, status);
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
    const cure = "check the address, and the authority in BANDERA_CA or in caFile, which replaces all others";
    return new BanderaError("unauthorized", `cannot trust the node's certificate: ${messageOf(error)}; ${cure}`);
  }
  return new BanderaError(code.startsWith("Z_") ? "protocolViolation" : "unavailable", messageOf(error));
}

/** @param {number} status Whether a report with this response is sent again. */
function isTransient(status) {
  return status === 401 || status === 408 || status === 429 || status >= 500;
}

module.exports = { Busy, TokenRefused, commonHeaders, errorOf, isTransient, readJSON, retryAfterOf, toBanderaError };
