import type { Evaluator, Options, State } from "./index.js";

export { BanderaError } from "./index.js";

/** The part of a `Response` that the client reads. */
export interface FetchResponse {
  status: number;
  body: { getReader(): { read(): Promise<{ value?: any }> } } | null;
}

/** A function like `fetch`. It must stream the response, and must not cache it. */
export type Fetch = (url: string, init: any) => Promise<FetchResponse>;

/** The settings of an edge client. It needs `urls`, which it tries in order, `environment` and `token`. */
export interface EdgeOptions
  extends Pick<Options, "urls" | "environment" | "token" | "defaultContext" | "usage" | "logger"> {
  /** The application's name in reports. */
  application?: string;
  /** The age in milliseconds from which `refresh` downloads the flags, up to `staleAfter`. The default is 5,000. */
  maxAge?: number;
  /** The age in milliseconds from which the flags are stale. The default is 15,000. */
  staleAfter?: number;
  /** The default is the global `fetch`. */
  fetch?: Fetch;
}

export interface EdgeClient extends Evaluator {}

/**
 * A client that needs only `fetch` and web globals, and does nothing between calls.
 *
 * It has no stream, so its flags are `cached` or `stale` but never `live`, and a rollback does not wait for it.
 */
export class EdgeClient {
  /** @throws {BanderaError} `invalidConfiguration`. */
  constructor(options: EdgeOptions);

  /** Milliseconds since the flags were requested from an up-to-date node, or `Infinity`. */
  readonly age: number;

  /**
   * Downloads the flags if they are older than `maxAge`. Call it at the start of each request.
   * It never rejects: a failure is an `error` event, and the client keeps its flags.
   *
   * @param timeout Milliseconds. The default is 3,000.
   */
  refresh(timeout?: number): Promise<State>;
  /**
   * Sends everything that was counted so far, and waits until the cluster has committed it.
   *
   * @param timeout Milliseconds. The default is 10,000.
   * @throws {BanderaError} The cluster's rejection, or a failure after which the next flush tries again.
   */
  flush(timeout?: number): Promise<void>;
}
