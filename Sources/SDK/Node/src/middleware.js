"use strict";

const { BanderaError, messageOf } = require("./errors");
const { checkMiddleware } = require("./options");
const { RequestScope } = require("./request-scope");
const { after } = require("./timers");

/** @typedef {import("node:http").IncomingMessage} Request */
/** @typedef {import("node:http").ServerResponse} Response */
/** @typedef {import("../types").RequestResult} RequestResult */
/**
 * The parts of a client that a middleware uses.
 *
 * @typedef {object} Parts
 * @property {import("node:async_hooks").AsyncLocalStorage<RequestScope>} scopes
 * @property {import("./flags").Recorder | undefined} recorder
 * @property {import("./notifier").Notifier} notifier
 */

/** Servers and proxies often end a request after 30 seconds, and a report can wait for 5. */
const TIMEOUT = 20_000;
const CLIENT_CLOSED_REQUEST = 499;

/**
 * `types/index.d.ts` documents the middleware.
 *
 * @param {Parts} parts
 * @param {(request: any, response: any) => import("../types").Context | undefined} contextOf
 * @param {import("../types").MiddlewareOptions<any>} options
 * @returns {import("../types").Middleware<any, any>}
 */
function createMiddleware({ scopes, recorder, notifier }, contextOf, options) {
  checkMiddleware(contextOf, options);
  const { timeout = TIMEOUT, isError = isServerError } = options;

  /** @type {<T>(name: string, call: () => T) => T | undefined} Keeps the application's mistakes from the request. */
  const attempt = (name, call) => {
    try {
      const result = call();
      if (!(result instanceof Promise)) return result;
      result.catch(() => {});
      throw new Error("it must not be async");
    } catch (error) {
      const message = `the middleware's ${name} failed: ${messageOf(error)}`;
      notifier.begin(`middleware's ${name}`, () => new BanderaError("invalidConfiguration", message, { cause: error }));
      return undefined;
    }
  };

  return (request, response, next) => {
    const start = performance.now();
    const scope = new RequestScope(attempt("context function", () => contextOf(request, response)), recorder);
    const timer = after(timeout, () => {
      if (!response.headersSent && !isWebSocket(request)) scope.report(performance.now() - start, true);
    });
    let hasEnded = false;
    let isAbandoned = false;
    const end = (/** @type {boolean} */ threw) => {
      if (hasEnded) return;
      hasEnded = true;
      clearTimeout(timer);
      const result = isAbandoned ? { status: CLIENT_CLOSED_REQUEST, threw: false }
        : { status: response.statusCode, threw };
      const hasFailed = attempt("isError", () => Boolean(isError(result, request))) ?? isServerError(result);
      scope.report(performance.now() - start, hasFailed);
      scope.end();
    };
    const fail = (/** @type {unknown} */ error) => {
      end(true);
      throw error;
    };
    whenEnded(request, response, end, () => {
      isAbandoned = true;
    });

    // The events of a body come from the connection, which is outside the scope.
    const { emit } = request;
    request.emit = (/** @type {unknown[]} */ ...event) => scopes.run(scope, () => emit.apply(request, event));
    try {
      const result = scopes.run(scope, next);
      return /** @type {any} */ (result instanceof Promise ? result.catch(fail) : result);
    } catch (error) {
      return fail(error);
    }
  };
}

/** @param {RequestResult} result */
function isServerError({ status, threw }) {
  return threw || status >= 500;
}

/** @param {Request} request Its handler writes to the socket, so the response never begins. */
function isWebSocket({ headers }) {
  return headers.upgrade?.toLowerCase() === "websocket";
}

/**
 * Calls `end` when the handler is done, as far as the response shows that.
 *
 * @param {Request} request @param {Response} response @param {(threw: boolean) => void} end
 * @param {() => void} abandon Called if the client leaves before the response has begun.
 */
function whenEnded(request, response, end, abandon) {
  const { socket } = request;
  const closed = () => {
    if (response.writableEnded || isWebSocket(request)) return end(false);
    // Express hides an exception after the headers, but it then cuts the connection.
    const hasClientLeft = request.httpVersionMajor > 1 || socket.readableEnded || socket.errored;
    if (response.errored || !hasClientLeft) return end(true);
    if (response.headersSent) return end(false);
    abandon();
    // The handler may still answer, fail or hang. A closed response does not emit `finish`.
    response.once("pipe", () => end(false));
    for (const name of /** @type {const} */ (["write", "end"])) {
      const method = response[name];
      response[name] = (...values) => {
        end(false);
        return method.apply(response, values);
      };
    }
  };
  if (response.destroyed) closed();
  else response.once("close", closed);
}

module.exports = { createMiddleware };
