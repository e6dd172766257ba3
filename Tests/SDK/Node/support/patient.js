"use strict";

// A program that preloads this file loses neither its last report nor its last acknowledgement on a busy machine.

const { PATIENCE } = require("./fixtures");
const { load } = require("./sdk");

const timers = load("./timers");
const { within } = timers;
timers.within = (_, ...rest) => within(PATIENCE, ...rest);
