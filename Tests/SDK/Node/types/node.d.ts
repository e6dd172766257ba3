// The part of Node.js 18 that the SDK uses. Only some packages of Node.js come with @types/node.

interface Buffer extends Uint8Array {
  subarray(start?: number, end?: number): Buffer;
  toString(encoding?: "utf8" | "base64" | "base64url" | "hex", start?: number, end?: number): string;
}
declare const Buffer: {
  alloc(size: number): Buffer;
  byteLength(text: string): number;
  from(text: string): Buffer;
};

declare namespace NodeJS {
  interface Timeout {
    unref(): this;
  }
}
declare function setTimeout(callback: () => void, delay: number): NodeJS.Timeout;
declare function setInterval(callback: () => void, delay: number): NodeJS.Timeout;
declare function clearTimeout(timer: NodeJS.Timeout | undefined): void;
declare function clearInterval(timer: NodeJS.Timeout | undefined): void;
declare function setImmediate(callback: () => void): unknown;
declare function queueMicrotask(callback: () => void): void;

declare const console: { warn(message: string): void };
declare const crypto: { randomUUID(): string };
declare const fetch: (url: string, init: object) => Promise<any>;
declare const performance: { now(): number };
declare const process: {
  env: Record<string, string | undefined>;
  platform: string;
  on(event: "beforeExit", listener: () => void): void;
  off(event: "beforeExit", listener: () => void): void;
};

interface AbortSignal {
  readonly aborted: boolean;
  readonly reason: any;
  addEventListener(type: "abort", listener: () => void, options: { once: boolean }): void;
}
declare class AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}
declare class TextEncoder {
  encode(text: string): Uint8Array;
}
declare class TextDecoder {
  constructor(encoding?: string, options?: { fatal: boolean });
  decode(bytes: Uint8Array, options?: { stream: boolean }): string;
}
declare const URL: new (text: string) => Record<
  "hash" | "hostname" | "origin" | "password" | "pathname" | "port" | "protocol" | "search" | "username",
  string
>;

declare module "node:async_hooks" {
  class AsyncLocalStorage<Store> {
    getStore(): Store | undefined;
    run<T>(store: Store, callback: () => T): T;
  }
}

declare module "node:crypto" {
  interface Hash {
    update(data: string | Uint8Array): this;
    digest(): Buffer;
    digest(encoding: "hex"): string;
  }
  function createHash(algorithm: string): Hash;
  function createPrivateKey(key: string | Uint8Array): { asymmetricKeyType: string };
  function sign(algorithm: null, data: Buffer, key: object): Buffer;
  function randomBytes(size: number): Buffer;
  function randomUUID(): string;
}

declare module "node:fs" {
  interface Stats extends Record<"ino" | "mode" | "size" | "ctimeMs" | "mtimeMs", number> {
    isFile(): boolean;
  }
  function existsSync(path: string): boolean;
  function readFileSync(path: string): Buffer;
  function readFileSync(path: string, encoding: "utf8"): string;
  function statSync(path: string): Stats;
}

declare module "node:fs/promises" {
  interface FileHandle {
    read(buffer: Buffer, offset: number, length: number, at: number): Promise<{ buffer: Buffer; bytesRead: number }>;
    sync(): Promise<void>;
    close(): Promise<void>;
  }
  function open(path: string, flags: string, mode?: number): Promise<FileHandle>;
  function realpath(path: string): Promise<string>;
  function rename(from: string, to: string): Promise<void>;
  function rm(path: string, options: { force: boolean }): Promise<void>;
  function stat(path: string): Promise<import("node:fs").Stats>;
  function writeFile(file: FileHandle, data: Iterable<string>): Promise<void>;
}

declare module "node:http" {
  import { Socket } from "node:net";
  import { Readable } from "node:stream";

  type IncomingHttpHeaders = Record<string, string | undefined>;
  interface AgentOptions {
    keepAlive?: boolean;
    timeout?: number;
  }
  class Agent {
    constructor(options: AgentOptions);
    freeSockets: Record<string, Socket[]>;
    destroy(): void;
  }
  interface IncomingMessage extends Readable {
    statusCode?: number;
    headers: IncomingHttpHeaders;
    httpVersionMajor: number;
    socket: Socket;
  }
  interface ServerResponse extends Record<"destroyed" | "headersSent" | "writableEnded", boolean> {
    errored: Error | null;
    end(...values: unknown[]): unknown;
    write(...values: unknown[]): unknown;
    once(event: "close" | "pipe", listener: () => void): this;
  }
  interface RequestOptions {
    method: string;
    host?: string;
    port?: number;
    path?: string;
    headers: Record<string, string | number>;
    agent: Agent | false;
  }
  interface ClientRequest {
    on(event: "connect", listener: (response: IncomingMessage, socket: Socket) => void): this;
    on(event: "error", listener: (error: Error) => void): this;
    on(event: "finish", listener: () => void): this;
    on(event: "response", listener: (response: IncomingMessage) => void): this;
    on(event: "socket", listener: (socket: Socket) => void): this;
    end(body?: string): this;
    destroy(error?: Error): this;
  }
  function request(options: RequestOptions): ClientRequest;
  function request(url: string, options: RequestOptions): ClientRequest;
}

declare module "node:https" {
  export { Agent, AgentOptions, request } from "node:http";
}

declare module "node:net" {
  interface Socket {
    errored: Error | null;
    readableEnded: boolean;
    once(event: "close", listener: () => void): this;
    setNoDelay(): this;
    unref(): this;
    destroy(): this;
  }
}

declare module "node:os" {
  function hostname(): string;
}

declare module "node:path" {
  function resolve(path: string): string;
}

declare module "node:stream" {
  class Readable {
    on(event: "close" | "data" | "error", listener: () => void): this;
    pipe(destination: PassThrough, options: { end: boolean }): PassThrough;
    destroy(error?: Error): this;
    [Symbol.asyncIterator](): AsyncIterableIterator<Buffer>;
  }
  class PassThrough extends Readable {
    end(): this;
  }
}

declare module "node:tls" {
  import { Socket } from "node:net";

  const rootCertificates: string[];
  const getCACertificates: (() => string[]) | undefined;
  function createSecureContext(options: { ca: string[] }): object;
  function connect(options: { host: string; port: number; secureContext?: object; socket?: Socket }): Socket;
}

declare module "node:zlib" {
  const constants: { Z_SYNC_FLUSH: number };
  function createGunzip(options: { finishFlush: number }): import("node:stream").PassThrough;
}
