"use strict";

const { OTHERS, shorten } = require("./counts");

/** @typedef {import("../evaluation/phase").Phase} Phase */
/** @typedef {import("../evaluation/phase").Exposure & { event?: string }} Kind Has `arm`, `bypass` or `event`. */
/** @typedef {{ flag: string, phase: number, time: number, count: number, sum?: number, [key: symbol]: number }} Sums */
/** @typedef {Kind & Sums} ObservationRow */
/** @typedef {{ flag: string, phase: number, dropped: number }} LossRow */
/** @typedef {{ units: Map<string, ObservationRow[]>, loss: LossRow }} PhaseRows A unit's latest row of each kind. */

const ROWS_MAX = 200_000;
const COUNT_MAX = 2 ** 32 - 1;
/** Bounds the search among a unit's rows. Further kinds get a row for each event. */
const KINDS_MAX = 1024;
/** The rounded value that a row's outcomes share, or 0. JSON omits a symbol. */
const ROUNDED = Symbol("rounded");

/**
 * The exposures and outcomes that wait for a report.
 *
 * When it fills, it first refuses bypasses, then new units of all arms alike. The last fifth is kept for the outcomes
 * of the units that it has, so that these do not seem to have had none.
 */
class Observations {
  /** @type {ObservationRow[]} */
  rows = [];
  /** @type {Map<string, Map<number, PhaseRows>>} By flag and phase. */
  #flags = new Map();
  #rowsMax;

  constructor(rowsMax = ROWS_MAX) {
    this.#rowsMax = rowsMax;
  }

  get isEmpty() {
    return this.#flags.size === 0;
  }

  /** The number of events that each phase has lost, from which a guardrail knows that its data is incomplete. */
  get losses() {
    const phases = [...this.#flags.values()].flatMap((byId) => [...byId.values()]);
    return phases.map(({ loss }) => loss).filter(({ dropped }) => dropped > 0);
  }

  /**
   * Adds one event. Returns `false` if there is no room for it.
   *
   * @param {Phase} phase @param {Kind} kind @param {number} time @param {number} [sum]
   */
  add(phase, kind, time, sum = 0) {
    const { unit, arm, bypass, event } = kind;
    const rounded = event !== undefined && phase.percentileEvents.has(event) ? roundUp(sum) : 0;
    const { units } = this.#of(phase);
    const latest = units.get(unit);
    const index = latest ? indexOf(latest, kind, rounded) : -1;
    const row = index < 0 ? undefined : latest?.[index];
    const isTimed = phase.hasWindow && arm === undefined;
    if (row && (!isTimed || row.time === time) && row.count < COUNT_MAX && Number.isSafeInteger((row.sum ?? 0) + sum)) {
      row.count++;
      row.time = Math.min(row.time, time);
      if (sum !== 0) row.sum = (row.sum ?? 0) + sum;
      return true;
    }

    const share = bypass !== undefined ? 0.5 : latest ? 1 : 0.8;
    if (this.rows.length >= this.#rowsMax * share) return false;
    const added = {
      flag: phase.flag, phase: phase.id, unit, arm, bypass, event,
      variant: shorten(kind.variant), company: shorten(kind.company),
      plan: shorten(kind.plan), region: shorten(kind.region),
      time, count: 1, sum: sum || undefined, [ROUNDED]: rounded,
    };
    this.rows.push(added);
    if (!latest) units.set(unit, [added]);
    else if (index >= 0) latest[index] = added;
    else if (latest.length < KINDS_MAX) latest.push(added);
    return true;
  }

  /** @param {Phase} phase */
  drop(phase) {
    const { loss } = this.#of(phase);
    loss.dropped = Math.min(loss.dropped + 1, COUNT_MAX);
  }

  /** @param {Phase} phase */
  #of({ flag, id }) {
    const known = this.#flags.get(flag)?.get(id);
    if (known !== undefined) return known;
    /** @type {PhaseRows} */
    const rows = { units: new Map(), loss: { flag, phase: id, dropped: 0 } };
    this.#flags.set(flag, (this.#flags.get(flag) ?? new Map()).set(id, rows));
    return rows;
  }
}

/** @param {ObservationRow[]} rows @param {Kind} kind @param {number} rounded */
function indexOf(rows, { arm, bypass, event, variant, company, plan, region }, rounded) {
  for (let index = 0; index < rows.length; index++) {
    const row = rows[index];
    if (row[ROUNDED] !== rounded || row.arm !== arm || row.event !== event || row.bypass !== bypass) continue;
    const isSameSlice = isLabel(row.company, company) && isLabel(row.plan, plan) && isLabel(row.region, region);
    if (isSameSlice && isLabel(row.variant, variant)) return index;
  }
  return -1;
}

/** @param {string | undefined} label @param {string | undefined} text */
function isLabel(label, text) {
  return label === text || (label === OTHERS && shorten(text) === OTHERS);
}

/**
 * Rounds away from zero to two significant digits.
 *
 * @param {number} thousandths
 */
function roundUp(thousandths) {
  let digits = Math.abs(thousandths);
  let scale = Math.sign(thousandths);
  for (; digits > 100; scale *= 10) digits = Math.ceil(digits / 10);
  return digits * scale;
}

module.exports = { Observations };
