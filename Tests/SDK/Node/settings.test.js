"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { load } = require("./support/sdk");

const { bypassesProxy, parseProxyURL } = load("./connection/urls");
const { checkOptions, withVariables } = load("./options");
const { clusterSettings } = load("./settings");

const VARIABLES = {
  BANDERA_WEB: "http://127.0.0.1:1/, http://127.0.0.1:2/flags/",
  BANDERA_ENVIRONMENT: "acme/production",
  BANDERA_SDK_TOKEN: "secret",
};

function settingsOf(options, variables) {
  const merged = withVariables(options, { ...VARIABLES, ...variables });
  checkOptions(merged);
  return clusterSettings(merged);
}

test("options have priority over variables, and http needs neither the CA nor the proxy", () => {
  const unused = { BANDERA_CA: "missing.pem", HTTPS_PROXY: "socks5://proxy", BANDERA_SDK_TOKEN_FILE: "missing" };
  const options = { region: "CO", token: "mine", environment: undefined };
  const settings = settingsOf(options, { BANDERA_REGION: "MX", ...unused });
  assert.deepEqual(settings.urls, ["http://127.0.0.1:1", "http://127.0.0.1:2/flags"]);
  assert.deepEqual([settings.region, settings.token, settings.environment], ["CO", "mine", "acme/production"]);
});

test("BANDERA_NODE_URLS applies only to one of its nodes", () => {
  const urls = (BANDERA_WEB, options = {}) =>
    settingsOf(options, { BANDERA_WEB, BANDERA_NODE_URLS: "http://a, http://b,http://c," }).urls;
  assert.deepEqual(urls("http://b"), ["http://b", "http://a", "http://c"]);
  assert.deepEqual(urls("http://relay"), ["http://relay"]);
  assert.deepEqual(urls("http://a,http://b"), ["http://a", "http://b"]);
  assert.deepEqual(urls("http://b", { urls: "http://a" }), ["http://a"]);
  assert.throws(() => urls(""), /BANDERA_WEB/);
});

test("the error of an invalid setting names it, and quotes no secret", () => {
  const https = { BANDERA_WEB: "https://127.0.0.1:1" };
  const cases = [
    [{}, { BANDERA_WEB: "" }, "BANDERA_WEB"],
    [{}, { BANDERA_WEB: "localhost:7201" }, "BANDERA_WEB"],
    [{}, { BANDERA_WEB: "http://user:secret@localhost" }, "BANDERA_WEB"],
    [{}, { BANDERA_ENVIRONMENT: "production" }, "BANDERA_ENVIRONMENT"],
    [{}, { BANDERA_ENVIRONMENT: "../.." }, "BANDERA_ENVIRONMENT"],
    [{}, { BANDERA_SDK_TOKEN: "" }, "BANDERA_SDK_TOKEN"],
    [{}, { BANDERA_SDK_TOKEN: "Bearer secret" }, "BANDERA_SDK_TOKEN"],
    [{}, { BANDERA_SDK_TOKEN_FILE: "missing" }, "BANDERA_SDK_TOKEN_FILE"],
    [{}, { ...https, BANDERA_CA: "missing.pem" }, "BANDERA_CA"],
    [{}, { ...https, https_proxy: "socks5://user:secret@proxy" }, "HTTPS_PROXY"],
    [{ url: "http://127.0.0.1:1" }, {}, "url is not one of"],
    [{ staleAfter: "15s" }, {}, "staleAfter"],
  ];
  for (const [options, variables, name] of cases) {
    assert.throws(() => settingsOf(options, variables), ({ code, message }) =>
      code === "invalidConfiguration" && message.includes(name) && !message.includes("secret"));
  }
});

test("proxy settings have the usual forms", () => {
  assert.deepEqual(parseProxyURL("shop:p%40ss@[::1]:3128"), { host: "::1", port: 3128, credentials: "shop:p@ss" });
  const hosts = ["acme.example", "mx.acme.example", "notacme.example", "::1"];
  const bypasses = (host, list) => bypassesProxy({ host, port: 443 }, list);
  assert.deepEqual(hosts.map((host) => bypasses(host, ".ACME.example, [::1],")), [true, true, false, true]);
  assert.deepEqual(["*", "", "a:443", "a:80"].map((list) => bypasses("a", list)), [true, false, true, false]);
  const addresses = ["10.1.2.3", "11.0.0.1", "fd00::1", "a"];
  assert.deepEqual(addresses.map((host) => bypasses(host, "10.0.0.0/8,fd00::/8")), [true, false, true, false]);
});
