import type {
  Context, ErrorCode, FlagDefinition, FlagKey, Flags, JSONValue, Options, Reason, SegmentDefinition, State,
} from "./index.js";

/** The users whose fields and attributes all have the given value, or one of the given values. Objects can nest. */
export type Audience = { readonly [attribute: string]: Wanted | readonly Wanted[] | Audience };
type Wanted = string | number | bigint | boolean | { toJSON(): unknown };

/** An evaluation that a client would have counted, or that of an unknown flag. */
export interface RecordedEvaluation {
  flagKey: string;
  context: Context;
  value?: JSONValue;
  variant?: string;
  reason: Reason;
  errorCode?: ErrorCode;
}

/** A call of `track`. */
export interface RecordedEvent {
  event: string;
  context: Context;
  flagKey?: string;
  variant?: string;
  value?: number;
  metadata?: object;
}

export interface InMemoryFlags extends Flags {}

/** A replacement for `Client` in tests. It has the same evaluator, and needs no cluster. */
export class InMemoryFlags {
  /** @throws {BanderaError} If `flagFile` is invalid. */
  constructor(options?: Pick<Options, "flagFile" | "environment" | "defaultContext" | "logger">);

  /** The evaluations so far. */
  readonly evaluations: RecordedEvaluation[];
  /** The events so far. */
  readonly events: RecordedEvent[];
  /** The time at which the dates of flags are evaluated. The default is the current time. */
  time: Date | undefined;

  /**
   * Gives everybody a value, or adds a first rule that gives it to an audience.
   *
   * If the flag is new, users outside the audience get the default of a typed flag, or `false` of a Boolean one.
   *
   * @throws {BanderaError} If those users would have no value.
   */
  set(flag: FlagKey, value: JSONValue, audience?: Audience): this;
  /**
   * Defines a flag as the cluster has it.
   *
   * @throws {BanderaError} If the definition is invalid.
   */
  define(flag: FlagDefinition): this;
  /**
   * Defines a segment as the cluster has it.
   *
   * @throws {BanderaError} If the definition is invalid.
   */
  defineSegment(segment: SegmentDefinition): this;
  /** Removes a flag, so that evaluations give `FLAG_NOT_FOUND`. */
  remove(flag: FlagKey): this;
  /** Simulates a client without flags, with cached ones or with stale ones. The state at the start is `live`. */
  setState(state: State): this;
  /** Empties `evaluations` and `events`. */
  clearRecords(): void;
}
