import asyncHooks from "node:async_hooks";
import crypto from "node:crypto";
import fs from "node:fs";
import fsPromises from "node:fs/promises";
import http from "node:http";
import https from "node:https";
import os from "node:os";
import path from "node:path";
import stream from "node:stream";
import tls from "node:tls";
import zlib from "node:zlib";
import imported from "./imported.js";

imported.builtins = { asyncHooks, crypto, fs, fsPromises, http, https, os, path, stream, tls, zlib };
