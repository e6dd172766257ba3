"use strict";

const { BanderaError } = require("../errors");
const { EdgeClient } = require("./client");

module.exports = { BanderaError, EdgeClient };
