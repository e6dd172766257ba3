/** The value of a flag. */
export type Value = boolean | number | string | null | Value[] | { [name: string]: Value };

/** The type that a default value selects: `false` selects `boolean`, `null` any value. */
export type ValueOf<T> = T extends boolean
  ? boolean
  : T extends number
  ? number
  : T extends string
  ? string
  : T extends null
  ? Value
  : T;

/** The user that flags are evaluated for. A `Set` is a list, a `Map` is an object, and a `bigint` keeps its digits. */
export interface Context {
  /** A number becomes its text. */
  targetingKey?: string | number | bigint;
  [attribute: string]: unknown;
}

/** A flag as a node evaluated it. */
export interface Evaluation {
  key: string;
  value: Value;
  variant: string | null;
  reason: string;
  error_code: string | null;
}

/** The values of one user, as plain JSON. `fetchFlags` returns them. */
export interface Bootstrap {
  /** Whom the values are for. A client for another user or company ignores them. */
  user?: string;
  /** The revision at which a node evaluated them. */
  revision?: number;
  flags: Evaluation[];
}

export interface Options {
  /** The HTTP address of a node or a load balancer, or several in order of preference. */
  url: string | string[];
  /** For example `acme/production`. */
  environment: string;
  /** A token of the role `client_sdk`. */
  token: string;
  context?: Context | null;
  /** The signature of `context`, if the token requires one. */
  signature?: string;
  /** Values of `context` to use until a node answers. */
  bootstrap?: Bootstrap;
  /** `false` keeps nothing in `localStorage`. */
  storage?: boolean;
  /** `false` reports no usage. */
  usage?: boolean;
  /** Milliseconds to wait for the first answer of each node. The default is 3,000. */
  timeout?: number;
  /** Whether `createClient` calls `start()`. The default is `true` in a page, `false` elsewhere. */
  start?: boolean;
}

/**
 * - `loading`: there are no values for this user yet.
 * - `ready`: the values are current.
 * - `stale`: there is no connection. The values are the last known ones, if any.
 * - `error`: the cluster rejects the token or the context.
 */
export type Status = "loading" | "ready" | "stale" | "error";

/** An immutable snapshot. The client replaces it only when something in it changes. */
export interface State {
  readonly status: Status;
  /** An entry keeps its identity for as long as its content does not change. */
  readonly flags: ReadonlyMap<string, Evaluation>;
  /** Why the last attempt to connect failed. */
  readonly error?: string;
}

export interface Details<T> {
  value: T;
  variant?: string;
  /** For example `TARGETING_MATCH`, `SPLIT`, `DISABLED`, `DEFAULT` or `ERROR`. */
  reason: string;
  /** For example `PROVIDER_NOT_READY`, `FLAG_NOT_FOUND` or `TYPE_MISMATCH`. */
  errorCode?: string;
  /** Whether the status is other than `ready`. */
  stale: boolean;
}

export type UsageEvent = "view" | "click" | "error" | "conversion" | "latency" | "feedback";

/** The flags of one user. The methods do not use `this`. */
export interface Client {
  readonly state: State;
  readonly status: Status;
  /** Whether the value is `true`. Counts an evaluation. */
  isEnabled(key: string): boolean;
  /** The value, or `fallback` if there is none of that type. Counts an evaluation. */
  value<T>(key: string, fallback: T): ValueOf<T>;
  /** The value with its variant and reason. Counts an evaluation. */
  details<T>(key: string, fallback: T): Details<ValueOf<T>>;
  /** Calls `listener` when `state` changes. Returns a function that unsubscribes. */
  subscribe(listener: (state: State, changedKeys: string[]) => void): () => void;
  /** Resolves when a node has answered, all nodes have failed, or the client is not running. Never rejects. */
  ready(): Promise<Status>;
  /**
   * Changes the context. Another user's values are discarded at once; those of the same user stay until new ones
   * arrive. An equal context changes nothing.
   */
  identify(context: Context | null, options?: Pick<Options, "signature" | "bootstrap">): Promise<Status>;
  /**
   * Counts an event for the current variant. `latency` takes milliseconds, `feedback` a score from 0 to 5.
   * `metadata` is for an environment that keeps events. It is omitted if it exceeds 4 KiB as JSON, or 8 levels.
   */
  track(event: UsageEvent, key: string, amount?: number, metadata?: object): void;
  /** Reports an outcome with a name of your own, such as `order_value`, to the experiments that measure it, and as a raw event. */
  trackMetric(name: string, value?: number, metadata?: object): void;
  /** Sends the usage that was counted. Never rejects. */
  flush(): Promise<void>;
  /** Loads stored values and connects, unless the client is running. Also works after `close()`. */
  start(): void;
  /** Disconnects and sends the remaining usage. */
  close(): Promise<void>;
}

export function createClient(options: Options): Client;

/** Fetches the values once, for rendering on a server. Rejects if no node returns them. */
export function fetchFlags(options: Options): Promise<Bootstrap>;

/** Returns the JSON in which a context is sent, with sorted members. */
export function serialize(value: unknown): string;

/** Whether both contexts have a `targetingKey`, and the same one and the same `company`. */
export function isSameUser(one: Options["context"], other: Options["context"]): boolean;

/** Reads a flag from a snapshot without counting an evaluation. */
export function resolve<T>(state: State, key: string, fallback: T): Details<ValueOf<T>>;

/** @internal A message from the connection to the store and to other tabs. */
export interface Update {
  status: State["status"];
  flags?: Evaluation[];
  error?: string;
  id?: string;
  revision?: number;
  node?: number;
}

/** @internal A report of usage that no node has accepted yet. */
export interface Report<Session> {
  session: Session;
  id: number;
  start: Date;
  rows: Map<string, any>;
  events?: any[];
  node?: number;
  sending?: Promise<unknown>;
}
