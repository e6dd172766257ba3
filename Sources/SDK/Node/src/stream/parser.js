"use strict";

const { BanderaError } = require("../errors");

/** @typedef {{ name: string, data: string, id?: string }} ServerEvent */

const EVENT_LENGTH_MAX = 64 * 2 ** 20;
/** The memory that a line takes beside its text. */
const LINE_OVERHEAD = 32;

/** Parses server-sent events from bytes that can be cut anywhere. Performs no I/O. */
class EventParser {
  #decoder = new TextDecoder("utf-8", { fatal: true });
  #line = "";
  #endsWithReturn = false;
  #name = "";
  /** @type {string[]} */
  #data = [];
  /** @type {string | undefined} */
  #id;
  #length = 0;
  #lengthMax;

  constructor(lengthMax = EVENT_LENGTH_MAX) {
    this.#lengthMax = lengthMax;
  }

  /**
   * Yields the events that these bytes complete.
   *
   * @param {Uint8Array} bytes
   * @returns {Generator<ServerEvent>}
   */
  *parse(bytes) {
    const text = this.#decode(bytes);
    if (text === "") return;
    const lines = (this.#endsWithReturn && text.startsWith("\n") ? text.slice(1) : text).split(/\r\n?|\n/);
    this.#endsWithReturn = text.endsWith("\r");
    for (const [index, piece] of lines.entries()) {
      this.#line += piece;
      if (this.#length + this.#line.length > this.#lengthMax) {
        throw new BanderaError("protocolViolation", "an event is larger than 64 MiB");
      }
      if (index === lines.length - 1) return;
      const event = this.#endLine();
      if (event) yield event;
    }
  }

  /** @param {Uint8Array} bytes */
  #decode(bytes) {
    try {
      return this.#decoder.decode(bytes, { stream: true });
    } catch {
      throw new BanderaError("protocolViolation", "the stream is not UTF-8");
    }
  }

  #endLine() {
    const line = this.#line;
    this.#line = "";
    if (line === "") return this.#endEvent();
    const colon = line.includes(":") ? line.indexOf(":") : line.length;
    const field = line.slice(0, colon);
    const value = line.slice(line[colon + 1] === " " ? colon + 2 : colon + 1);
    if (field === "event") this.#name = value;
    if (field === "id") this.#id = value || undefined;
    if (field === "data") {
      this.#data.push(value);
      this.#length += value.length + LINE_OVERHEAD;
    }
    return undefined;
  }

  #endEvent() {
    const event = this.#data.length > 0 ? { name: this.#name, data: this.#data.join("\n"), id: this.#id } : undefined;
    this.#name = "";
    this.#data = [];
    this.#id = undefined;
    this.#length = 0;
    return event;
  }
}

module.exports = { EventParser };
