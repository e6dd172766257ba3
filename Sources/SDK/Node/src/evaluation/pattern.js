"use strict";

/** @typedef {import("../../types").Program} Program */

const CLASS = 0;
const SPLIT = 1;
const JUMP = 2;
const ASSERT = 3;
const MATCH = 4;
const OPCODES = ["class", "split", "jump", "assert", "match"];

/** @type {ReadonlyMap<unknown, (text: string, at: number) => boolean>} */
const ASSERTIONS = new Map([
  ["text_start", (_, at) => at === 0],
  ["text_end", (text, at) => at === text.length],
  ["last_line_end", (text, at) => at === text.length || (at === text.length - 1 && text[at] === "\n")],
  ["line_start", (text, at) => at === 0 || (at < text.length && text[at - 1] === "\n")],
  ["line_end", (text, at) => at === text.length || text[at] === "\n"],
  ["word_boundary", (text, at) => isWord(text, at - 1) !== isWord(text, at)],
  ["not_word_boundary", (text, at) => isWord(text, at - 1) === isWord(text, at)],
]);

/** A regular expression that a node has compiled. It matches in linear time, by Thompson's algorithm. */
class Pattern {
  #code;
  /** The position in the text at which each instruction was last visited. */
  #visited;
  /** The instructions still to visit at this position. Each visit adds at most two. */
  #pending;
  /** The `class` instructions that wait for the code point at this position. */
  #waiting;

  /**
   * @param {Program} program
   * @throws If the program is malformed.
   */
  constructor(program) {
    this.size = program.code.length;
    this.#code = program.code.map((instruction) => decode(instruction, program));
    if (this.size === 0 || [CLASS, ASSERT].includes(this.#code[this.size - 1].opcode)) {
      throw new RangeError("the program has no end");
    }
    this.#visited = new Int32Array(this.size);
    this.#pending = new Int32Array(3 * this.size + 1);
    this.#waiting = new Int32Array(this.size);
  }

  /** @param {string} text */
  matches(text) {
    const code = this.#code;
    const visited = this.#visited.fill(-1);
    const pending = this.#pending;
    const waiting = this.#waiting;
    for (let at = 0, pendingCount = 0; ;) {
      let waitingCount = 0;
      pending[pendingCount++] = 0;
      while (pendingCount > 0) {
        const index = pending[--pendingCount];
        if (visited[index] === at) continue;
        visited[index] = at;
        const { opcode, first, second, assertion } = code[index];
        if (opcode === MATCH) return true;
        if (opcode === CLASS) waiting[waitingCount++] = index;
        if (opcode === SPLIT) pending[pendingCount++] = second;
        if (opcode === SPLIT || opcode === JUMP) pending[pendingCount++] = first;
        if (opcode === ASSERT && assertion?.(text, at)) pending[pendingCount++] = index + 1;
      }
      const point = text.codePointAt(at);
      if (point === undefined) return false;
      at += point > 0xffff ? 2 : 1;
      while (waitingCount > 0) {
        const index = waiting[--waitingCount];
        if (isInRanges(point, code[index].ranges)) pending[pendingCount++] = index + 1;
      }
    }
  }
}

/**
 * @param {Program["code"][number]} instruction
 * @param {Program} program
 */
function decode([name, ...operands], { classes, code }) {
  const opcode = OPCODES.indexOf(name);
  const [first = 0, second = 0] = operands.map((operand) => Number(operand) | 0);
  const assertion = ASSERTIONS.get(operands[0]);
  const ranges = opcode === CLASS ? classes?.[first] : [];
  const leaves = (opcode === SPLIT || opcode === JUMP) && !(first in code && second in code);
  if (opcode < 0 || !Array.isArray(ranges) || leaves || (opcode === ASSERT && !assertion)) {
    throw new RangeError("the program has an invalid instruction");
  }
  return { opcode, first, second, assertion, ranges };
}

/**
 * @param {number} point
 * @param {number[]} ranges Sorted pairs of a first and a last code point.
 */
function isInRanges(point, ranges) {
  for (let low = 0, high = ranges.length >>> 1; low < high;) {
    const middle = (low + high) >>> 1;
    if (point < ranges[2 * middle]) high = middle;
    else if (point > ranges[2 * middle + 1]) low = middle + 1;
    else return true;
  }
  return false;
}

/** @param {string} text @param {number} at */
function isWord(text, at) {
  return /\w/.test(text.charAt(at));
}

module.exports = { Pattern };
