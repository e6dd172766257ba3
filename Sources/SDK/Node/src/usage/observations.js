"use strict";

/** @typedef {import("../evaluation/phase").Phase} Phase */
/** @typedef {{ unit: string, arm?: number, bypass?: string, event?: string }} Kind Has one of the optional members. */
/** @typedef {Kind & { flag: string, phase: number, time: number, count: number, sum?: number }} ObservationRow */
/** @typedef {{ flag: string, phase: number, dropped: number }} LossRow */
/** @typedef {{ units: Map<string, ObservationRow[]>, loss: LossRow }} PhaseRows A unit's latest row of each kind. */

const ROWS_MAX = 200_000;
const COUNT_MAX = 2 ** 32 - 1;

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
  add(phase, { unit, arm, bypass, event }, time, sum = 0) {
    const { units } = this.#of(phase);
    const latest = units.get(unit);
    const index = latest?.findIndex((row) => row.arm === arm && row.event === event && row.bypass === bypass) ?? -1;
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
    const { flag, id } = phase;
    const added = { flag, phase: id, unit, arm, bypass, event, time, count: 1, sum: sum || undefined };
    this.rows.push(added);
    if (!latest) units.set(unit, [added]);
    else latest[index < 0 ? latest.length : index] = added;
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

module.exports = { Observations };
