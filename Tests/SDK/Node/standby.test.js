"use strict";

const assert = require("node:assert/strict");
const { once } = require("node:events");
const { test } = require("node:test");
const { FakeNode } = require("./support/fake-node");
const { load } = require("./support/sdk");

const { Standby } = load("./connection/standby");
const { Transport } = load("./connection/transport");
const { clusterSettings } = load("./settings");

test("a standby is renewed on its connection, and replaced if declined or lost", () => FakeNode.run(async (node) => {
  const transport = new Transport(clusterSettings(node.options));
  const standby = new Standby(transport, () => node.url, { first: [0, 0], replacement: [0, 0] });
  const nextSocket = async () => (await once(node, "topology"))[2];
  standby.start();
  try {
    const declined = await nextSocket();
    node.headers = { "bandera-standby": "1" };
    let [previous, socket] = [declined, await nextSocket()];
    assert.notEqual(socket, declined);
    while (socket !== previous) [previous, socket] = [socket, await nextSocket()];
    node.headers = { "bandera-standby": "3600" };
    (await nextSocket()).end();
    await nextSocket();
  } finally {
    standby.stop();
  }
}));
