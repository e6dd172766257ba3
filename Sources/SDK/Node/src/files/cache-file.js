"use strict";

const { randomUUID } = require("../builtins").crypto;
const { statSync } = require("../builtins").fs;
const { open, realpath, rename, rm, stat, writeFile } = require("../builtins").fsPromises;
const { resolve } = require("../builtins").path;
const { parseNodeURL } = require("../connection/urls");
const { BanderaError, messageOf } = require("../errors");
const { after } = require("../timers");
const { HEAD_BYTES, decode, encode, findOtherOwner } = require("./cache-format");
const { readBounded } = require("./read");

const SAVE_DELAY = 1000;

/** The last-known-good file. Several processes can share it: each writes a draft of its own, and renames that. */
class CacheFile {
  /** @type {string[]} The sorted addresses of the discovered nodes. */
  nodes = [];
  #path;
  #settings;
  #store;
  /** @type {NodeJS.Timeout | undefined} Set while the store has changes that no write has begun with. */
  #timer;
  #writing = Promise.resolve();

  /**
   * @param {string} path
   * @param {import("../settings").ClusterSettings} settings
   * @param {import("../store").Store} store
   */
  constructor(path, settings, store) {
    this.#path = resolve(path);
    this.#settings = settings;
    this.#store = store;
  }

  get isOutdated() {
    return this.#timer !== undefined;
  }

  /** Publishes the file's flags, if it has valid ones. It blocks, so that the first evaluation has them. */
  load() {
    try {
      const bytes = readBounded(this.#path);
      this.#checkOwner(bytes);
      const content = decode(bytes);
      if (!content) {
        this.#store.notifier.fail(this.#error("it is damaged, and will be replaced"));
        return;
      }
      this.#store.replace(content.ruleset);
      this.#store.setState("cached");
      this.nodes = this.#usableNodes(content);
    } catch (error) {
      if (!isMissing(error)) this.#complain(error);
    }
  }

  /** @param {string[]} urls All addresses that the client knows. */
  remember(urls) {
    const nodes = urls.filter((url) => !this.#settings.urls.includes(url)).sort();
    if (nodes.join() === this.nodes.join()) return;
    this.nodes = nodes;
    if (this.#store.hasFlags) this.saveSoon();
  }

  saveSoon() {
    this.#timer ??= after(SAVE_DELAY, () => this.save());
  }

  /** Writes the changes that are waiting. Never rejects. */
  save() {
    if (this.#timer) {
      clearTimeout(this.#timer);
      this.#timer = undefined;
      this.#writing = this.#writing.then(() => this.#write()).catch((error) => this.#complain(error));
    }
    return this.#writing;
  }

  async #write() {
    const head = await readHead(this.#path);
    if (head) this.#checkOwner(head);
    const path = await realpath(this.#path).catch(() => this.#path);
    const draft = `${path}.${randomUUID()}.tmp`;
    try {
      const file = await open(draft, "wx", 0o600);
      try {
        const { environment, urls } = this.#settings;
        await writeFile(file, encode(this.#store.ruleset, environment, { urls, nodes: this.nodes }));
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(draft, path);
    } finally {
      await rm(draft, { force: true });
    }
    this.#store.notifier.end("cache file");
  }

  /**
   * These nodes get the token, so the file must be private, and of a client with the same addresses.
   *
   * @param {import("./cache-format").Addresses} saved
   */
  #usableNodes(saved) {
    const { urls, discover } = this.#settings;
    const isPrivate = process.platform === "win32" || (statSync(this.#path).mode & 0o077) === 0;
    if (!discover || !isPrivate || parseAll(saved.urls).join() !== parseAll(urls).join()) return [];
    const needsTLS = urls.some((url) => url.startsWith("https:"));
    return parseAll(saved.nodes).filter((url) => !needsTLS || url.startsWith("https:"));
  }

  /** @param {Buffer} bytes */
  #checkOwner(bytes) {
    const reason = findOtherOwner(bytes, this.#settings.environment);
    if (reason) throw new Error(`${reason}; choose another path`);
  }

  /** @param {unknown} error */
  #complain(error) {
    this.#store.notifier.begin("cache file", () => this.#error(messageOf(error)));
  }

  /** @param {string} reason */
  #error(reason) {
    return new BanderaError("badFile", `cannot use the last-known-good file ${this.#path}: ${reason}`);
  }
}

/** @type {(urls: string[]) => string[]} Returns the valid ones, sorted and each once. */
function parseAll(urls) {
  const parsed = new Set();
  for (const url of urls) {
    try {
      parsed.add(parseNodeURL(url));
    } catch {
      // The SDK of another language accepts more.
    }
  }
  return [...parsed].sort();
}

/** @param {string} path */
async function readHead(path) {
  try {
    if (!(await stat(path)).isFile()) throw new Error("it is not a regular file");
    const file = await open(path, "r");
    const buffer = Buffer.alloc(HEAD_BYTES);
    const { bytesRead } = await file.read(buffer, 0, HEAD_BYTES, 0).finally(() => file.close());
    return buffer.subarray(0, bytesRead);
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

/** @param {any} error */
function isMissing(error) {
  return error?.code === "ENOENT";
}

module.exports = { CacheFile };
